//! The URL that shared links start with.

use conclave_state::base_url::{is_local, parse};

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

#[test]
fn addresses_that_readers_cannot_reach_are_local() {
    for host in
        ["localhost:8080", "App.Localhost", "127.0.0.1:81", "[::1]:80", "192.168.1.4", "172.20.0.2", "mac.local"]
    {
        assert!(is_local(&format!("http://{host}/")), "{host}");
    }
    assert!(is_local("file:///home/run.html"));
    for url in ["https://localhost.example/", "https://10.example/localhost/", "http://172.32.0.1/", "/conclave/"] {
        assert!(!is_local(url), "{url}");
    }
}
