//! Joins the images of a picture, for a room that cannot be scrolled.

use render::svg::document_size;

use super::{Picture, Room, SlidePlayer};

/// An excess of up to this many CSS pixels is not worth drawing a picture again.
const EXCESS_MAX: f64 = 8.0;

impl SlidePlayer {
    /// Like [`Self::pictures`], but the stage gives up some of its height to a strip or a long table.
    pub(crate) fn pictures_within(&mut self, room: Room) -> Vec<Picture> {
        let pictures = self.pictures(room);
        let Some(height) = room.height else { return pictures };
        let excess = pictures.iter().map(|picture| picture.size().1 - height).fold(0.0, f64::max);
        if excess <= EXCESS_MAX {
            return pictures;
        }
        self.pictures(Room { height: Some((height - excess).max(0.8 * height)), ..room })
    }
}

impl Picture {
    /// The images below each other, as the body of one SVG document.
    pub(crate) fn stacked(&self) -> String {
        let mut parts = Vec::new();
        let mut top = 0.0;
        for image in &self.images {
            parts.push(format!("<g transform=\"translate(0 {top})\">{image}</g>\n"));
            top += document_size(image).1;
        }
        parts.concat()
    }

    /// The width and the height of that document.
    pub(crate) fn size(&self) -> (f64, f64) {
        let sizes = self.images.iter().map(|image| document_size(image));
        sizes.fold((0.0, 0.0), |(width, height), size| (size.0.max(width), height + size.1))
    }
}
