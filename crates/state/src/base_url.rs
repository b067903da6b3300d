//! Parses the URL that the user enters as the start of shared links.

/// The URL of the app's directory with a trailing slash, or `None` if `input` is invalid. Adds a missing `https://` and
/// strips `index.html`, the query and the fragment. Empty input stands for `default`.
pub fn parse(input: &str, default: &str) -> Option<String> {
    let folder = input.trim().split(['#', '?']).next().unwrap_or("").trim_end_matches("index.html");
    let has_scheme = ["https://", "http://", "/"].iter().any(|prefix| folder.starts_with(prefix));
    let folder = match folder {
        "" => default.to_owned(),
        _ if has_scheme => folder.to_owned(),
        _ => format!("https://{folder}"),
    };
    let is_valid = folder.chars().all(|c| c.is_ascii_graphic() && !"\"<>'`".contains(c)) && !folder.contains(":///");
    is_valid.then(|| if folder.ends_with('/') { folder } else { folder + "/" })
}

/// Whether `url` works only on this computer or its private network.
pub fn is_local(url: &str) -> bool {
    let Some((scheme, rest)) = url.split_once("://") else { return false };
    let authority = rest.split('/').next().unwrap_or_default().to_ascii_lowercase();
    let host = authority.split(':').next().unwrap_or_default();
    let octets: Option<Vec<u8>> = host.split('.').map(|octet| octet.parse().ok()).collect();
    scheme == "file"
        || matches!(host.rsplit('.').next(), Some("localhost" | "local"))
        || ["[::", "[fc", "[fd", "[fe80:"].iter().any(|prefix| authority.starts_with(prefix))
        || matches!(octets.as_deref(), Some([0 | 10 | 127, ..] | [169, 254, ..] | [172, 16..=31, ..] | [192, 168, ..]))
}
