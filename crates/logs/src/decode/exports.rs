//! Detects whether a file is a log collector's export, and in which format.

use super::csv_exports::unwrap_csv;
use super::encoding::{decode_line, lines};
use super::export_records::SAMPLE_LINES;
use super::json_exports::{is_native_json_line, unwrap_json_document, unwrap_json_line, unwrap_json_lines};
use std::borrow::Cow;

/// Size limit for CSV and multi-line JSON, which are parsed as a whole in memory.
const MAX_DOCUMENT_BYTES: usize = 64 << 20;

/// Converts a JSON or CSV export to log lines. Returns any other file unchanged.
pub fn unwrap_export(file: Cow<'_, [u8]>) -> Cow<'_, [u8]> {
    // Skip the opening fence or comment of a pasted code block.
    let is_content = |line: &&[u8]| !line.is_empty() && !line.starts_with(b"```") && !line.starts_with(b"//");
    let sample = || lines(&file).take(SAMPLE_LINES).map(<[u8]>::trim_ascii_start);
    let Some(first) = sample().find(is_content) else { return file };
    let is_array = first == b"[" || first.starts_with(b"[{");
    let unwrapped = match sample().find(|line| line.starts_with(b"{")) {
        Some(record) if !is_array && unwrap_json_line(&decode_line(record)).is_some() => Some(unwrap_json_lines(&file)),
        Some(record) if is_native_json_line(&decode_line(record)) => None,
        _ if file.len() > MAX_DOCUMENT_BYTES => None,
        _ if first.starts_with(b"{") || first.starts_with(b"[") => unwrap_json_document(&file),
        _ => unwrap_csv(&file),
    };
    unwrapped.map_or(file, |lines| Cow::Owned(lines.into_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unwrap_str(file: &str) -> String {
        String::from_utf8(unwrap_export(Cow::Borrowed(file.as_bytes())).into_owned()).expect("text")
    }

    #[test]
    fn json_records_unwrap_to_log_lines() {
        for (file, expected) in [
            (
                r#"{"log":"a \"b\"\n","stream":"stderr","time":"2026-12-18T23:35:45Z"}"#,
                "2026-12-18T23:35:45Z a \"b\"\n",
            ),
            (
                r#"{"__REALTIME_TIMESTAMP":"1797636945119000","_HOSTNAME":"h","SYSLOG_IDENTIFIER":"etcd","_PID":"7","MESSAGE":[104,105]}"#,
                "1797636945.1190000 h etcd[7]: hi\n",
            ),
            (r#"{"@timestamp":"now","message":"hi","kubernetes":{"pod":{"name":"etcd-0"}}}"#, "etcd-0 | now hi\n"),
            ("[\n {\"textPayload\": \"one\"},\n {\"textPayload\": \"two\"}\n]", "one\ntwo\n"),
            ("{\n \"events\": [{\"timestamp\": 1797636945119, \"message\": \"hi\"}]\n}", "1797636945.1190 hi\n"),
            ("{\"log\":\"one\"},\r{\"log\":\"two\"},", "one\ntwo\n"),
            ("```json\n[\n {\"log\": \"one\"},\n {\"log\": \"two\"},\n]\n```\n", "one\ntwo\n"),
            ("{\"msg\":\"own\"}\n{\"msg\":\"own\"}", "{\"msg\":\"own\"}\n{\"msg\":\"own\"}"),
        ] {
            assert_eq!(unwrap_str(file), expected, "{file}");
        }
    }

    #[test]
    fn csv_rows_unwrap_to_log_lines() {
        for (file, expected) in [
            ("\"Line\"\n\"say \"\"hi\"\"\"\n", "say \"hi\"\n"),
            ("Date;Host;Message\nnow;a;one\nthen;b;two\n", "a | now one\nb | then two\n"),
            (
                "@timestamp,host,pod,message\nnow,a,etcd-0,one\nthen,a,etcd-1,two\n",
                "etcd-0 | now one\netcd-1 | then two\n",
            ),
            ("sep=;\nDate;Host;Message\nnow; a;one\n", "a | now one\n"),
            ("The leader is gone\n\nDate,Host,Message\nnow,a,one\n", "a | now one\n"),
            ("a line, and no table\nlog\n", "a line, and no table\nlog\n"),
            ("it is gone\nand, message\n", "it is gone\nand, message\n"),
        ] {
            assert_eq!(unwrap_str(file), expected, "{file}");
        }
    }
}
