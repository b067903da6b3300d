//! Rectangles of whole pixels.

use crate::svg_source::PixelSize;
use std::ops::Range;

/// A rectangle inside an image. `right` and `bottom` are exclusive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct PixelArea {
    pub left: u16,
    pub top: u16,
    pub right: u16,
    pub bottom: u16,
}

impl PixelArea {
    pub fn whole(size: PixelSize) -> PixelArea {
        PixelArea { left: 0, top: 0, right: size.width, bottom: size.height }
    }

    /// The part of `bounds` that lies in an image of `size`.
    pub(crate) fn within(size: PixelSize, bounds: kurbo::Rect) -> PixelArea {
        let [left, right] = [bounds.x0, bounds.x1].map(|x| (x as u16).min(size.width));
        let [top, bottom] = [bounds.y0, bounds.y1].map(|y| (y as u16).min(size.height));
        PixelArea { left, top, right, bottom }
    }

    pub(crate) fn width(self) -> u16 {
        self.right - self.left
    }

    pub(crate) fn height(self) -> u16 {
        self.bottom - self.top
    }

    pub fn pixel_count(self) -> usize {
        usize::from(self.width()) * usize::from(self.height())
    }

    /// The positions of each row's pixels in an image that is `image_width` wide and stored row by row.
    pub(crate) fn rows(self, image_width: u16) -> impl Iterator<Item = Range<usize>> {
        (self.top..self.bottom).map(move |y| {
            let start = usize::from(y) * usize::from(image_width) + usize::from(self.left);
            start..start + usize::from(self.width())
        })
    }

    pub(crate) fn overlaps(self, other: PixelArea) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    pub(crate) fn union(self, other: PixelArea) -> PixelArea {
        PixelArea {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    /// Covers `areas` with fewer rectangles, by joining any two whose union is no larger than both together.
    pub(crate) fn merge(areas: Vec<PixelArea>) -> Vec<PixelArea> {
        let is_worth_joining =
            |a: PixelArea, b: PixelArea| a.union(b).pixel_count() <= a.pixel_count() + b.pixel_count();
        let mut merged: Vec<PixelArea> = Vec::new();
        for mut area in areas.into_iter().filter(|area| area.pixel_count() > 0) {
            while let Some(index) =
                merged.iter().position(|&other| area.overlaps(other) && is_worth_joining(area, other))
            {
                area = area.union(merged.swap_remove(index));
            }
            merged.push(area);
        }
        merged
    }
}
