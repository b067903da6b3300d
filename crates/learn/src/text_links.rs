//! Finds links in learning content: Markdown links (`[label](https://...)`) and citations of known papers.

/// Splits text at its Markdown links into (text, URL) segments. Plain segments have no URL.
pub fn split_links(text: &str) -> Vec<(&str, Option<&str>)> {
    let mut segments = Vec::new();
    let mut rest = text;
    while let Some((before, label, url, after)) = next_link(rest) {
        segments.extend([(before, None), (label, Some(url))]);
        rest = after;
    }
    segments.push((rest, None));
    segments.retain(|(label, _)| !label.is_empty());
    segments
}

/// Finds the first link and returns (preceding text, label, URL, remaining text).
fn next_link(text: &str) -> Option<(&str, &str, &str, &str)> {
    let (head, tail) = text.split_once("](https://")?;
    let (before, label) = head.rsplit_once('[')?;
    let length = tail.find(')')?;
    let url = &text[head.len() + 2..head.len() + "](https://".len() + length];
    Some((before, label, url, &tail[length + 1..]))
}

/// Splits text into (text, URL) segments, linking only the citations in `papers`, a list of (citation, URL) pairs. Safe
/// for untrusted text, because no URL comes from the text itself.
pub fn link_citations<'a>(text: &'a str, papers: &[(&str, &'a str)]) -> Vec<(&'a str, Option<&'a str>)> {
    let first = papers.iter().filter_map(|&(label, url)| Some((text.find(label)?, label.len(), url))).min();
    let Some((at, length, url)) = first else {
        return (!text.is_empty()).then_some((text, None)).into_iter().collect();
    };
    let before = (at > 0).then_some((&text[..at], None));
    let paper = (&text[at..at + length], Some(url));
    before.into_iter().chain([paper]).chain(link_citations(&text[at + length..], papers)).collect()
}

#[cfg(test)]
mod tests {
    use super::{link_citations, split_links};

    #[test]
    fn untrusted_text_links_only_known_citations() {
        let papers = [("thesis 9.4", "https://b/"), ("figure 16", "https://a/")];
        let expected =
            [("Raft, ", None), ("figure 16", Some("https://a/")), (" and ", None), ("thesis 9.4", Some("https://b/"))];
        assert_eq!(link_citations("Raft, figure 16 and thesis 9.4", &papers), expected);
        assert_eq!(link_citations("[x](https://evil.example)", &papers), [("[x](https://evil.example)", None)]);
        assert_eq!(link_citations("", &papers), []);
    }

    #[test]
    fn text_is_split_at_https_links() {
        let text = "Ten ticks ([etcd](https://etcd.io/a), [x] too). See [b](https://b.c/#d)";
        let expected = [
            ("Ten ticks (", None),
            ("etcd", Some("https://etcd.io/a")),
            (", [x] too). See ", None),
            ("b", Some("https://b.c/#d")),
        ];
        assert_eq!(split_links(text), expected);
        assert_eq!(split_links("Nothing [here](ftp://x)"), [("Nothing [here](ftp://x)", None)]);
        assert_eq!(split_links(""), []);
    }
}
