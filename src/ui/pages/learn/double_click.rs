//! Keeps a double click from acting on whatever its first click has put under the pointer.

use web_sys::MouseEvent;

pub fn is_second_click(event: &MouseEvent) -> bool {
    event.detail() > 1
}
