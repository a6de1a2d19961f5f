//! The container of an Office file: parts with content types, and the relationships between them
//! (ECMA-376 part 2).

use render::svg::escape;

use super::zip;

const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006";

/// The relationships of one part.
#[derive(Default)]
pub(super) struct Relationships(Vec<String>);

impl Relationships {
    /// Those of these kinds and targets, with the ids `rId1`, `rId2` and so on.
    pub(super) fn of(targets: &[(&str, &str)]) -> Self {
        let mut all = Self::default();
        for (kind, target) in targets {
            all.add(kind, target);
        }
        all
    }

    /// Adds a relationship, and returns its id. Only a hyperlink leads out of the file.
    pub(super) fn add(&mut self, kind: &str, target: &str) -> String {
        let (id, target) = (format!("rId{}", self.0.len() + 1), escape(target));
        let family = if kind.starts_with("metadata/") { PACKAGE } else { OFFICE };
        let mode = if kind == "hyperlink" { " TargetMode=\"External\"" } else { "" };
        self.0.push(format!(
            "<Relationship Id=\"{id}\" Type=\"{family}/relationships/{kind}\" Target=\"{target}\"{mode}/>"
        ));
        id
    }
}

/// A file that is being written.
#[derive(Default)]
pub(super) struct Package<'a> {
    documents: Vec<(String, String)>,
    pngs: Vec<(String, &'a [u8])>,
    content_types: Vec<String>,
}

impl<'a> Package<'a> {
    /// Adds an XML part. `content_type` is what distinguishes its type from those of other parts.
    pub(super) fn add(&mut self, path: &str, content_type: &str, xml: String) {
        self.content_types.push(format!(
            "<Override PartName=\"/{path}\" \
             ContentType=\"application/vnd.openxmlformats-{content_type}+xml\"/>"
        ));
        self.documents.push((path.to_owned(), xml));
    }

    pub(super) fn add_png(&mut self, path: String, png: &'a [u8]) {
        self.pngs.push((path, png));
    }

    /// Adds the relationships of the part with this path, or for an empty path those of the file.
    pub(super) fn relate(&mut self, path: &str, relationships: &Relationships) {
        let (folder, name) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
        let xml = format!(
            "<Relationships xmlns=\"{PACKAGE}/relationships\">{}</Relationships>",
            relationships.0.concat()
        );
        self.documents.push((format!("{folder}_rels/{name}.rels"), xml));
    }

    pub(super) fn finish(self) -> Vec<u8> {
        let types = format!(
            "<Types xmlns=\"{PACKAGE}/content-types\"><Default Extension=\"rels\" \
             ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>\
             <Default Extension=\"xml\" ContentType=\"application/xml\"/>\
             <Default Extension=\"png\" ContentType=\"image/png\"/>{}</Types>",
            self.content_types.concat()
        );
        // Programs that guess the kind of a file expect the content types first.
        let types = ("[Content_Types].xml".to_owned(), types);
        let documents: Vec<(String, String)> = std::iter::once(types)
            .chain(self.documents)
            .map(|(path, xml)| (path, format!("{DECLARATION}{xml}")))
            .collect();
        let documents = documents.iter().map(|(path, xml)| (path.as_str(), xml.as_bytes()));
        let pngs = self.pngs.iter().map(|(path, png)| (path.as_str(), *png));
        zip::archive(documents.chain(pngs)).expect("paths are short, and a vector can grow")
    }
}
