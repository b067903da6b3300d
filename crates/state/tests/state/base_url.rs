//! The URL that shared links start with.

use conclave_state::base_url::parse;

#[test]
fn input_becomes_the_url_of_a_directory() {
    for (input, url) in [
        (" example.org/app ", "https://example.org/app/"),
        ("http://example.org/index.html?a#/play", "http://example.org/"),
        ("/app", "/app/"),
        ("", "/default/"),
    ] {
        assert_eq!(parse(input, "/default/").as_deref(), Some(url));
    }
}

#[test]
fn input_that_would_break_a_snippet_is_rejected() {
    for input in ["two words", "example.org/\"", "<b>", "file:///app"] {
        assert_eq!(parse(input, "/"), None, "{input}");
    }
}
