//! The pages as a PPTX file (ECMA-376 part 1, §13 and §19). The pictures are PNG, because Google
//! Slides takes no SVG.

mod package;
mod picture;
mod shapes;
mod table;
mod template;
mod zip;

use render::svg::escape;

use self::package::{Package, Relationships};
pub use self::picture::png;
use self::shapes::{BODY, emu, plain_text, shape, tree};
use self::template::{MASTER_COLOURS, NOTES_SIZE, SLIDE_IMAGE};
use super::page::{Page, Role, SIZE};

/// The media type of the file.
pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

const NAMESPACES: &str = "xmlns:a=\"http://schemas.openxmlformats.org/drawingml/2006/main\" \
    xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\" \
    xmlns:p=\"http://schemas.openxmlformats.org/presentationml/2006/main\"";
const SLIDE_MASTER: (&str, &str) = ("slideMaster", "../slideMasters/slideMaster1.xml");
const NOTES_MASTER: (&str, &str) = ("notesMaster", "../notesMasters/notesMaster1.xml");
/// The layout with a title alone, and the one that also has a body.
const LAYOUTS: [(&str, &str); 2] = [
    ("slideLayout", "../slideLayouts/slideLayout1.xml"),
    ("slideLayout", "../slideLayouts/slideLayout2.xml"),
];

/// The file. `pngs` has a PNG for each image of each page, in order.
pub fn write(title: &str, pages: &[Page], pngs: &[Vec<u8>]) -> Vec<u8> {
    let mut package = Package::default();
    add_properties(&mut package, title, pages.len());
    add_presentation(&mut package, pages.len());
    add_template(&mut package);
    let mut pngs = pngs.iter().zip(1..);
    for (page, number) in pages.iter().zip(1..) {
        let mut files = Vec::new();
        for (png, number) in pngs.by_ref().take(page.images.len()) {
            package.add_png(format!("ppt/media/image{number}.png"), png);
            files.push(format!("../media/image{number}.png"));
        }
        assert_eq!(files.len(), page.images.len(), "each image has a PNG");
        add_slide(&mut package, page, number, &files);
    }
    package.finish()
}

/// Adds one of many parts of a kind, under its customary name.
fn add_numbered(
    package: &mut Package<'_>,
    (kind, number): (&str, usize),
    xml: String,
    relationships: &Relationships,
) {
    let path = format!("ppt/{kind}s/{kind}{number}.xml");
    package.add(&path, &format!("officedocument.presentationml.{kind}"), xml);
    package.relate(&path, relationships);
}

fn add_properties(package: &mut Package<'_>, title: &str, slide_count: usize) {
    let targets = [
        ("officeDocument", "ppt/presentation.xml"),
        ("metadata/core-properties", "docProps/core.xml"),
        ("extended-properties", "docProps/app.xml"),
    ];
    package.relate("", &Relationships::of(&targets));
    let core = format!(
        "<cp:coreProperties \
         xmlns:cp=\"http://schemas.openxmlformats.org/package/2006/metadata/core-properties\" \
         xmlns:dc=\"http://purl.org/dc/elements/1.1/\"><dc:title>{}</dc:title></cp:coreProperties>",
        escape(title)
    );
    package.add("docProps/core.xml", "package.core-properties", core);
    let app = format!(
        "<Properties \
         xmlns=\"http://schemas.openxmlformats.org/officeDocument/2006/extended-properties\">\
         <Application>Synod</Application><Slides>{slide_count}</Slides></Properties>"
    );
    package.add("docProps/app.xml", "officedocument.extended-properties", app);
}

fn add_presentation(package: &mut Package<'_>, slide_count: usize) {
    let mut related = Relationships::default();
    let master = related.add("slideMaster", "slideMasters/slideMaster1.xml");
    let mut slides = Vec::new();
    for number in 1..=slide_count {
        let slide = related.add("slide", &format!("slides/slide{number}.xml"));
        // The ids of slides start at 256.
        slides.push(format!("<p:sldId id=\"{}\" r:id=\"{slide}\"/>", 255 + number));
    }
    let notes_master = related.add("notesMaster", "notesMasters/notesMaster1.xml");
    related.add("theme", "theme/theme1.xml");
    let no_table_styles = "def=\"{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}\"";
    for (kind, xml) in [
        ("presProps", format!("<p:presentationPr {NAMESPACES}/>")),
        ("viewProps", format!("<p:viewPr {NAMESPACES}/>")),
        ("tableStyles", format!("<a:tblStyleLst {NAMESPACES} {no_table_styles}/>")),
    ] {
        related.add(kind, &format!("{kind}.xml"));
        let content_type = format!("officedocument.presentationml.{kind}");
        package.add(&format!("ppt/{kind}.xml"), &content_type, xml);
    }
    let [width, height, notes_width, notes_height] =
        [SIZE.0, SIZE.1, NOTES_SIZE.0, NOTES_SIZE.1].map(emu);
    let xml = format!(
        "<p:presentation {NAMESPACES} autoCompressPictures=\"0\"><p:sldMasterIdLst>\
         <p:sldMasterId id=\"2147483648\" r:id=\"{master}\"/></p:sldMasterIdLst>\
         <p:notesMasterIdLst><p:notesMasterId r:id=\"{notes_master}\"/></p:notesMasterIdLst>\
         <p:sldIdLst>{}</p:sldIdLst><p:sldSz cx=\"{width}\" cy=\"{height}\"/>\
         <p:notesSz cx=\"{notes_width}\" cy=\"{notes_height}\"/>\
         <p:defaultTextStyle><a:lvl1pPr>{}</a:lvl1pPr></p:defaultTextStyle></p:presentation>",
        slides.concat(),
        template::font((18, "mn")),
    );
    package.add("ppt/presentation.xml", "officedocument.presentationml.presentation.main", xml);
    package.relate("ppt/presentation.xml", &related);
}

fn add_template(package: &mut Package<'_>) {
    // PowerPoint wants a theme of its own for each master.
    for number in 1..=2 {
        let path = format!("ppt/theme/theme{number}.xml");
        package.add(&path, "officedocument.theme", template::theme());
    }
    let related = Relationships::of(&[LAYOUTS[0], LAYOUTS[1], ("theme", "../theme/theme1.xml")]);
    add_numbered(package, ("slideMaster", 1), template::slide_master(), &related);
    for (layout, number) in template::layouts().into_iter().zip(1..) {
        add_numbered(package, ("slideLayout", number), layout, &Relationships::of(&[SLIDE_MASTER]));
    }
    let related = Relationships::of(&[("theme", "../theme/theme2.xml")]);
    add_numbered(package, ("notesMaster", 1), template::notes_master(), &related);
}

/// Adds a slide and its notes. `files` are the paths from it to its PNGs.
fn add_slide(package: &mut Package<'_>, page: &Page, number: usize, files: &[String]) {
    let has_body = page.texts.iter().any(|text| text.role == Role::Body);
    let mut related = Relationships::of(&[LAYOUTS[usize::from(has_body)]]);
    // A screen reader follows the order of the shapes: the title, the pictures, and the rest.
    let (title, others) = page.texts.split_first().expect("a page has a title");
    let mut all = vec![shapes::text_box(2, title, None)];
    for (image, file) in page.images.iter().zip(files) {
        all.push(shapes::picture(all.len() + 2, image, &related.add("image", file)));
    }
    for text in others {
        all.push(shapes::text_box(all.len() + 2, text, None));
    }
    if let Some(table) = &page.table {
        all.push(table::frame(all.len() + 2, table));
    }
    if let Some((url, text)) = page.link.as_ref().zip(page.link_box()) {
        all.push(shapes::text_box(all.len() + 2, &text, Some(&related.add("hyperlink", url))));
    }
    if !page.notes.is_empty() {
        related.add("notesSlide", &format!("../notesSlides/notesSlide{number}.xml"));
        add_notes(package, &page.notes, number);
    }
    let shapes = tree(&all.concat());
    let xml = format!("<p:sld {NAMESPACES}><p:cSld>{shapes}</p:cSld>{MASTER_COLOURS}</p:sld>");
    add_numbered(package, ("slide", number), xml, &related);
}

fn add_notes(package: &mut Package<'_>, notes: &str, number: usize) {
    let slide = shape(2, "Slide", SLIDE_IMAGE, "", "");
    let shapes = tree(&(slide + &shape(3, "Notes", BODY, "", &plain_text(notes))));
    let xml = format!("<p:notes {NAMESPACES}><p:cSld>{shapes}</p:cSld>{MASTER_COLOURS}</p:notes>");
    let slide = format!("../slides/slide{number}.xml");
    let related = Relationships::of(&[NOTES_MASTER, ("slide", &slide)]);
    add_numbered(package, ("notesSlide", number), xml, &related);
}
