//! Archives yield the same analysis as the files in them, and every file or line that is left out is named.

use crate::recorded::{NOW_US, leaders, load_fixture, parse_files, parse_logs};
use conclave_logs::SystemId;
use conclave_logs::analyze::ClusterLog;
use conclave_logs::input_problems::{InputError, UnusedReason};
use conclave_logs::limits::{MAX_LINE_BYTES, MAX_LINES, MAX_NESTING};
use conclave_logs::line_ref::LineRef;
use conclave_logs::pipeline::{LogInput, parse_input};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::{Cursor, Read, Write};
use zip::write::SimpleFileOptions;

type Files = Vec<(String, Vec<u8>)>;

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).expect("memory");
    encoder.finish().expect("memory")
}

fn tar(files: &Files) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (name, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        builder.append_data(&mut header, name, bytes.as_slice()).expect("memory");
    }
    builder.into_inner().expect("memory")
}

fn zip(files: &Files) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        writer.start_file(name, SimpleFileOptions::default()).expect("memory");
        writer.write_all(bytes).expect("memory");
    }
    writer.finish().expect("memory").into_inner()
}

fn etcd_files() -> Files {
    load_fixture("etcd").into_iter().map(|(name, text)| (format!("logs/{name}"), text.into_bytes())).collect()
}

fn parse(files: &Files) -> ClusterLog {
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())).collect();
    parse_files(&files).expect("etcd logs")
}

fn elected(second: u8, term: u8, padding: usize) -> String {
    let (time, padding) = (format!("2026-12-18T00:00:{second:02}.000Z"), "x".repeat(padding));
    let message = format!("aaaaaaaaaaaaaaa1 became leader at term {term}");
    format!(r#"{{"level":"info","ts":"{time}","caller":"raft/raft.go:1","note":"{padding}","msg":"{message}"}}"#)
}

#[test]
fn archives_yield_the_leaders_of_their_files() {
    let expected = leaders(&parse_logs(&load_fixture("etcd")));
    let mut files = etcd_files();
    files.extend(["__MACOSX/logs/n1.log", "logs/._n1.log", "logs/.DS_Store"].map(|name| (name.into(), vec![0, 5, 22])));
    let compressed: Files = files.iter().map(|(name, bytes)| (format!("{name}.gz"), gzip(bytes))).take(3).collect();
    for (name, bytes) in [
        ("a.tar", tar(&files)),
        ("a.tar.gz", gzip(&tar(&files))),
        ("-", gzip(&tar(&compressed))),
        ("a.zip", zip(&files)),
        ("b.zip", zip(&vec![("inner.tgz".into(), gzip(&tar(&compressed)))])),
    ] {
        let log = parse(&vec![(name.into(), bytes)]);
        assert_eq!((leaders(&log), log.input_notes()), (expected.clone(), Vec::new()), "{name}");
    }
    assert_eq!(parse(&vec![("a.zip".into(), zip(&files))]).files[0], "a.zip/logs/n1.log");
}

#[test]
fn every_unused_file_is_named_with_its_reason() {
    let nested = (0..=MAX_NESTING).fold(b"text".to_vec(), |bytes, _| gzip(&bytes));
    let others: [(&str, &[u8], UnusedReason); 7] = [
        ("a.txt", b"\n \n", UnusedReason::Empty),
        ("b.md", b"The leader was gone.\n", UnusedReason::Unrecognized),
        ("c.xz", b"\xfd7zXZ\0\0", UnusedReason::UnsupportedCompression { format: "xz", command: "xz -d" }),
        ("d.db", b"\0\0\x04\0\xed\xda\x0c\xed", UnusedReason::NotText),
        ("e.zip", b"PK\x03\x04\0\0", UnusedReason::Damaged),
        ("f.gz", &nested, UnusedReason::NestedTooDeeply),
        (
            "g.log",
            b"[1] 2026/12/18 10:00:00.000000 [INF] Self is new JetStream cluster metadata leader\n",
            UnusedReason::OtherSystem { system: SystemId::NatsJetStream },
        ),
    ];
    let mut files = etcd_files();
    files.extend(others.iter().map(|(name, bytes, _)| ((*name).into(), bytes.to_vec())));
    let log = parse(&files);
    let unused: Vec<_> = log.unused_files.iter().map(|file| (file.name.as_str(), &file.reason)).collect();
    assert_eq!(unused, others.iter().map(|(name, _, reason)| (*name, reason)).collect::<Vec<_>>());
    assert_eq!(leaders(&log), leaders(&parse(&etcd_files())));
    let note = "Not used: c.xz. The xz format isn't supported. Unpack the file first, for example with \"xz -d\".";
    assert!(log.input_notes().contains(&note.into()), "{:?}", log.input_notes());
    let error = parse_files(&[("c.xz", others[2].1)]).err().expect("nothing to analyze");
    assert_eq!(error.to_string(), format!("None of the files could be analyzed.\n{note}"));
}

#[test]
fn truncated_archive_yields_its_readable_part_and_a_warning() {
    let text: String = (2..250).map(|term| elected(0, term, 0) + "\n").collect();
    let mut archive = gzip(&tar(&vec![("n1.log".into(), text.into())]));
    archive.truncate(archive.len() * 4 / 5);
    let log = parse(&vec![("a.tgz".into(), archive)]);
    assert!((100..248).contains(&log.events.len()), "{}", log.events.len());
    let note = "a.tgz is truncated or corrupt, so part of its contents may be missing.";
    assert_eq!(log.input_notes().iter().filter(|other| *other == note).count(), 1, "{:?}", log.input_notes());
}

#[test]
fn long_lines_are_read_or_named() {
    let read = |padding: usize| {
        let text = [elected(0, 2, 0), elected(9, 3, padding), elected(20, 4, 0)].join("\n");
        let mut input = LogInput::in_memory();
        input.add_stream("a.log", &mut text.as_bytes()).expect("a small file");
        let log = parse_input(input, NOW_US, None, &mut |_, _| ()).expect("etcd logs");
        (leaders(&log).len(), log.input_notes())
    };
    assert_eq!(read(100_000), (3, Vec::new()));
    let note = "Line 2 of a.log exceeds the limit of 1 MB, so only its start was read.";
    assert_eq!(read(MAX_LINE_BYTES), (2, vec![note.into()]));
}

#[test]
fn events_cite_the_line_as_the_user_has_it() {
    let (first, second) = (elected(0, 2, 0), elected(9, 3, 0));
    let cell = |line: &str| format!("\"{}\"", line.replace('"', "\"\""));
    let record = |line: &str| format!("{{\n  \"log\": {}\n}}", serde_json::Value::from(line));
    let plain = format!("notes\r\n{first}\r\n\r\n{second}");
    for (bytes, expected) in [
        (plain.clone().into_bytes(), [2, 4]),
        (format!("\u{feff}{plain}").encode_utf16().flat_map(u16::to_be_bytes).collect(), [2, 4]),
        (format!("{second}\n{first}\n").into(), [2, 1]),
        (
            format!("Title\r\npod,message\r\na,{}\r\na,\"two\r\nlines\"\r\na,{}\r\n", cell(&first), cell(&second))
                .into(),
            [3, 6],
        ),
        (format!("[\n{},\n{}\n]", record(&first), record(&second)).into(), [2, 5]),
    ] {
        let log = parse(&vec![("empty.txt".into(), Vec::new()), ("a".into(), bytes)]);
        let lines: Vec<LineRef> = log.events.iter().map(|event| event.line).collect();
        assert_eq!(lines, expected.map(|line| LineRef { file: 1, line }));
        assert_eq!(log.file_name(lines[1]), "a");
        assert!(log.quote(lines[1]).is_some_and(|quote| quote.ends_with(&second)), "{:?}", log.quote(lines[1]));
        assert_eq!(log.line_at(log.members[0], log.last), Some(lines[1]));
    }
}

mod long {
    use super::*;

    #[test]
    fn input_beyond_a_limit_is_refused() {
        let bomb = gzip(&vec![b'x'; 3 << 20]);
        let mut input = LogInput::new(Box::new(Cursor::new(Vec::new())), 2 << 20);
        let error = input.add_bytes("bomb.gz", &bomb).expect_err("too large");
        assert!(error.to_string().starts_with("Unpacking bomb.gz exceeds the limit of 2 MB"), "{error}");
        let mut blank_lines = std::io::repeat(b'\n').take(MAX_LINES as u64 + 1);
        assert_eq!(
            LogInput::in_memory().add_stream("-", &mut blank_lines),
            Err(InputError::TooManyLines { file: "-".into() })
        );
    }
}
