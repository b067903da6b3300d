//! The entry point of the web app.

fn main() {
    conclave::start();
}
