//! The header of every page, with its menus and search field.

pub mod menus;
pub mod search_field;
pub mod site_header;
