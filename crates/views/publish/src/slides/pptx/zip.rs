//! A ZIP archive whose files are stored as they are (APPNOTE 6.3.10 §4.3). Nearly all of a slide
//! file is PNG, which is compressed already.

/// The version of the format that a reader needs, no flags, no compression, and the time 00:00 on
/// 1980-01-01, so that the same deck gives the same bytes.
const FORMAT: [u16; 5] = [20, 0, 0, 0, 0x21];

/// An archive that is being written.
#[derive(Default)]
pub(super) struct Archive {
    bytes: Vec<u8>,
    directory: Vec<u8>,
    count: usize,
}

impl Archive {
    /// Adds a file with a name in ASCII.
    pub(super) fn add(&mut self, name: &str, data: &[u8]) {
        // The fields that the header of a file shares with its entry in the directory.
        let fields = [
            FORMAT.map(u16::to_le_bytes).as_flattened(),
            &crc32fast::hash(data).to_le_bytes(),
            &four_bytes(data.len()),
            &four_bytes(data.len()),
            &two_bytes(name.len()),
            &two_bytes(0),
        ]
        .concat();
        let (name, offset) = (name.as_bytes(), four_bytes(self.bytes.len()));
        // An entry has no comment, disk number or attributes, which take ten bytes.
        let entry = [b"PK\x01\x02", &FORMAT[0].to_le_bytes()[..], &fields, &[0; 10], &offset, name];
        self.directory.extend(entry.concat());
        self.bytes.extend([b"PK\x03\x04", &fields[..], name, data].concat());
        self.count += 1;
    }

    pub(super) fn finish(mut self) -> Vec<u8> {
        let count = two_bytes(self.count);
        let (size, offset) = (four_bytes(self.directory.len()), four_bytes(self.bytes.len()));
        self.bytes.extend(self.directory);
        // The archive is on one disk, and has no comment.
        self.bytes
            .extend([b"PK\x05\x06", &[0; 4][..], &count, &count, &size, &offset, &[0; 2]].concat());
        self.bytes
    }
}

fn two_bytes(number: usize) -> [u8; 2] {
    u16::try_from(number).expect("names are short, and pages are limited").to_le_bytes()
}

fn four_bytes(number: usize) -> [u8; 4] {
    u32::try_from(number).expect("the limit on pages keeps a file below 4 GB").to_le_bytes()
}
