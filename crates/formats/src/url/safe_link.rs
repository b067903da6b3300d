//! Decides whether a URL can be written into an exported file.

/// Accepts only HTTP(S) URLs and in-app routes that have no characters that could break out of an attribute.
pub fn safe_link(link: &str) -> Option<&str> {
    let link = link.trim();
    let has_allowed_prefix = ["https://", "http://", "#/"].iter().any(|start| link.starts_with(start));
    let has_safe_chars = link.chars().all(|ch| ch.is_ascii_graphic() && !matches!(ch, '"' | '<' | '>' | '\'' | '`'));
    (has_allowed_prefix && has_safe_chars).then_some(link)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn safe_link_accepts_only_web_urls_and_routes() {
        let good = ["https://a.example/#/play/raft?n=3", "#/play/raft", " http://localhost:1/ "];
        assert!(good.iter().all(|link| safe_link(link).is_some()));
        let bad = ["javascript:alert(1)", "data:text/html,x", "https://a\"onload=", "#/<b>", "//a.example", ""];
        assert!(bad.iter().all(|link| safe_link(link).is_none()));
    }
}
