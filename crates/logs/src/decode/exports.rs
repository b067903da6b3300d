//! Detects whether a file is a log collector's export, and in which format.

use super::csv_exports::unwrap_csv;
use super::export_records::{RecordWriter, SAMPLE_LINES};
use super::json_exports::{is_native_json_line, unwrap_json_document, unwrap_json_line, unwrap_json_lines};
use super::spool::Spool;
use super::text_file::TextFile;
use crate::input_problems::InputError;
use crate::limits::MAX_DOCUMENT_BYTES;

/// The log lines in a log collector's export.
pub enum Export<'a> {
    /// The file is not an export.
    None,
    /// The file was read line by line, so the limit on a line's length applied to its records.
    Records(TextFile<'a>),
    Document(TextFile<'a>),
    /// The file is a JSON document that exceeds `MAX_DOCUMENT_BYTES`.
    TooLarge,
}

/// Converts a JSON or CSV export to log lines, which are stored in `spool`.
pub fn unwrap_export<'a>(file: &TextFile<'a>, spool: &mut Spool) -> Result<Export<'a>, InputError> {
    let head = file.first_lines(SAMPLE_LINES)?;
    let sample = || head.iter().map(|line| line.trim_ascii_start());
    // Skip the opening fence or comment of a pasted code block.
    let is_content = |line: &&str| !line.is_empty() && !line.starts_with("```") && !line.starts_with("//");
    let Some(first) = sample().find(is_content) else { return Ok(Export::None) };
    let is_array = first == "[" || first.starts_with("[{");
    let is_document = is_array || first == "{" || first.starts_with('{') && file.line_count() == 1;
    let mut out = RecordWriter::new(spool, &file.name);
    match sample().find(|line| line.starts_with('{')) {
        Some(record) if !is_array && unwrap_json_line(record).is_some() => {
            unwrap_json_lines(file, &mut out)?;
            return Ok(out.finish()?.map_or(Export::None, Export::Records));
        }
        Some(record) if is_native_json_line(record) => {}
        _ if !first.starts_with(['{', '[']) => unwrap_csv(file, &head, &mut out)?,
        // The parser would accept a line break inside a string, but that is a wrapped line, which a later stage rejoins.
        _ if first.starts_with("{\"") && file.line_count() > 1 && sample().any(ends_inside_string) => {}
        _ if file.byte_count() > MAX_DOCUMENT_BYTES => {
            return Ok(if is_document { Export::TooLarge } else { Export::None });
        }
        // Log lines may start with a bracket too, as in `[pod/etcd-0/etcd]`.
        _ if first.starts_with('[') && !first[1..].trim_ascii_start().starts_with(['{', '[']) && !is_array => {}
        _ => unwrap_json_document(file, &mut out)?,
    }
    Ok(out.finish()?.map_or(Export::None, Export::Document))
}

fn ends_inside_string(line: &str) -> bool {
    line.replace("\\\\", "").replace("\\\"", "").matches('"').count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use crate::decode::LogInput;

    fn unwrap_str(file: &str) -> String {
        let mut input = LogInput::in_memory();
        input.add_bytes("export", file.as_bytes()).expect("a small file");
        String::from_utf8(input.files[0].blob.head(u64::MAX).expect("bytes")).expect("text")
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
