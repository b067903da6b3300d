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
