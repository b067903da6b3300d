//! Tells logs from scenario files without parsing them.

/// How many lines `looks_like_log` examines, taken from the first `SAMPLE_BYTES` of a file.
const SAMPLE_LINES: usize = 20;
const SAMPLE_BYTES: usize = 16 << 10;

pub fn is_log_file_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains(".log")
        || [".gz", ".tar", ".tgz", ".zip", ".jsonl", ".ndjson", ".out", ".journal"]
            .iter()
            .any(|extension| name.ends_with(extension))
}

/// Whether most of the first lines have timestamps, which distinguishes logs from scenario files.
pub fn looks_like_log(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(&bytes[..bytes.len().min(SAMPLE_BYTES)]);
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).take(SAMPLE_LINES).collect();
    let is_timestamp = |candidate: &[u8]| {
        candidate.iter().enumerate().all(|(index, byte)| match index {
            2 | 5 => *byte == b':',
            _ => byte.is_ascii_digit(),
        })
    };
    let has_time = |line: &&&str| line.contains("\"at_us\":") || line.as_bytes().windows(8).take(200).any(is_timestamp);
    lines.len() > 1 && 2 * lines.iter().filter(has_time).count() > lines.len()
}
