//! Derives member labels from file names and recognizes rotated logs and metadata files.

/// The name without directories and extensions: `n1` for `logs/n1.log.gz`.
pub fn file_stem(name: &str) -> &str {
    let name = name.rsplit(['/', '\\']).next().unwrap_or(name);
    let uncompressed = name.strip_suffix(".gz").unwrap_or(name);
    let end = uncompressed.find(".log").or_else(|| uncompressed.rfind('.')).filter(|&end| end > 0);
    &uncompressed[..end.unwrap_or(uncompressed.len())]
}

/// A name for the member that wrote a file: the file's stem, plus a directory if other files share the stem.
pub fn file_label(name: &str, all: &[&str]) -> String {
    let stem = file_stem(name);
    let same_stem: Vec<Vec<&str>> =
        all.iter().filter(|other| file_stem(other) == stem).map(|other| parent_dirs(other)).collect();
    let dirs = parent_dirs(name);
    let is_distinct_at = |depth: usize| {
        same_stem.iter().any(|others| *others != dirs)
            && same_stem.iter().all(|others| *others == dirs || others.get(depth) != dirs.get(depth))
    };
    match (0..dirs.len()).find(|&depth| is_distinct_at(depth)) {
        Some(depth) => format!("{}/{stem}", dirs[depth]),
        None => stem.to_owned(),
    }
}

/// Whether a label says nothing about the log's writer: `-` for standard input, or a placeholder such as `(paste 2)`.
pub fn is_placeholder(label: &str) -> bool {
    label == "-" || label.starts_with('(') && label.ends_with(')')
}

/// The directories of a path, innermost first.
fn parent_dirs(name: &str) -> Vec<&str> {
    name.rsplit(['/', '\\']).skip(1).collect()
}

/// Whether the path is metadata that an operating system or Git added to a folder or an archive.
pub fn is_metadata(path: &str) -> bool {
    let mut parts = path.rsplit(['/', '\\']);
    let name = parts.next().unwrap_or_default();
    name.starts_with("._")
        || [".DS_Store", "Thumbs.db", "desktop.ini", ".gitkeep"].contains(&name)
        || parts.any(|directory| directory == "__MACOSX" || directory == ".git")
}

/// The name that all rotations of a log share: `n1.log` for `n1.log.2.gz` or `n1.log-20261218`.
pub fn rotation_base(name: &str) -> Option<&str> {
    let end = name.rfind(".log")? + ".log".len();
    let suffix = name[end..].trim_end_matches(".gz");
    let is_rotation_suffix = suffix.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b'-' | b'_'));
    is_rotation_suffix.then_some(&name[..end])
}

/// The file stem in a header written by `head` or `tail`: `n1` for `==> logs/n1.log <==`.
pub fn parse_file_header(line: &str) -> Option<&str> {
    line.strip_prefix("==> ")?.trim_end().strip_suffix(" <==").map(file_stem)
}

/// The header for which `parse_file_header` returns `stem`.
pub fn format_file_header(stem: &str) -> String {
    format!("==> {stem}.log <==")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stem_drops_directories_and_extensions() {
        for (name, expected) in [
            ("a/n1.log", "n1"),
            ("C:\\n1.log.gz", "n1"),
            ("n1.log.1", "n1"),
            ("n1.txt", "n1"),
            ("n1", "n1"),
            ("-", "-"),
        ] {
            assert_eq!(file_stem(name), expected);
        }
        assert_eq!(parse_file_header("==> logs/n1.log <=="), Some("n1"));
    }

    #[test]
    fn directories_disambiguate_equal_file_names() {
        let all = ["a/log/zk.log", "b/log/zk.log", "b/log/zk.log.1", "c/raft.log"];
        assert_eq!(all.map(|name| file_label(name, &all)), ["a/zk", "b/zk", "b/zk", "raft"]);
    }

    #[test]
    fn rotated_files_are_recognized_by_numeric_suffix() {
        for part in ["n1.log.1", "n1.log.2.gz", "n1.log-20261218", "n1.log.gz"] {
            assert_eq!(rotation_base(part), Some("n1.log"), "{part}");
        }
        for other in ["n2.log", "b/n1.log", "n1.log.n2", "n1 (1).log", "n1.txt"] {
            assert_ne!(rotation_base(other), Some("n1.log"), "{other}");
        }
    }
}
