//! The one transform between the coordinates of a layout and the pixels of its stage.

use scene::geometry::{Point, decimal};

/// Maps a layout to its stage, for the drawing, the canvas, the pointer and exports alike.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    pub(super) zoom: f64,
}

impl Camera {
    /// The point of the layout that is drawn at a pixel of the stage.
    pub fn to_layout(self, pixel: Point) -> Point {
        Point::new(pixel.x / self.zoom, pixel.y / self.zoom)
    }

    /// The six coefficients of the transform, in the order of SVG and the canvas.
    pub const fn matrix(self) -> [f64; 6] {
        [self.zoom, 0.0, 0.0, self.zoom, 0.0, 0.0]
    }

    /// The value of the SVG attribute `transform`.
    pub fn transform(self) -> String {
        format!("scale({})", decimal(self.zoom, 4))
    }
}
