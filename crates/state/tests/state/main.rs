//! Tests of the web app's state.

mod selection;
