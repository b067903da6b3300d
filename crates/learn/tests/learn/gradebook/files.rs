//! File formats, limits, and the ways in which a cell can hold a run.

use super::{RIGHT, assert_verdicts, grade, read_sheets, sheet, verdicts, with_links};
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::gradebook::{MAX_FILE_BYTES, MAX_ROWS, Note, TableError, read_tables, sheets_with_answers};
use conclave_test_support::{repo, sweep};
use std::io::{Cursor, Write};

const BOTH: &str = "Ann Lee: yes | Ben Ray: no";

#[test]
fn a_link_in_a_sentence_is_found() {
    for cell in [
        "The algorithm has two leaders here: @right",
        "My algorithm: isolate the leader (@right).",
        "See https://example.org/notes#/raft and then @right, thanks!",
        "I opened https://example.org/#/learn/exercises/two-leaders and got @right",
        "Lösung:@right。",
        "@right @right",
    ] {
        assert_verdicts(&[(&format!("name,link\nAnn,\"{cell}\""), "Ann: yes")]);
    }
    assert!(parse_submission(&with_links("The algorithm has two leaders here: @right")).is_ok());
}

#[test]
fn a_wrapped_link_is_reassembled_wherever_it_breaks() {
    for link in [with_links("@right"), format!("https://example.org/#/learn/exercises/two-leaders?answer={RIGHT}")] {
        for at in sweep::sample(1..link.len(), 11) {
            let table = format!("name,link\nAnn,\"> {}\n> {}\nBest, Ann\"", &link[..at], &link[at..]);
            assert_verdicts(&[(&table, "Ann: yes")]);
        }
    }
}

#[test]
fn a_cell_may_hold_a_scenario_file() {
    const YAML: &str = "algorithm: raft\nsettings: { preset: wide }\ninterventions: [{ at: 3s, isolate: leader }]";
    const FLOW: &str = "{ algorithm: raft, settings: { preset: wide }, interventions: [{ at: 3s, isolate: leader }] }";
    for cell in [YAML.to_owned(), format!("Here:\n```yaml\n{YAML}\n```\nBye"), format!("My answer is {FLOW}, I hope")] {
        assert_verdicts(&[(&format!("name;link\nAnn;\"{cell}\""), "Ann: yes")]);
    }
}

#[test]
fn of_several_runs_in_a_cell_the_one_that_fits_is_graded() {
    let answers = grade(&sheet("name,link\nAnn,1: @bully 2: @right\nBen,@wrong or maybe @also"));
    assert_eq!(verdicts(&answers), "Ann: yes | Ben: no");
    assert_eq!([&answers[0].notes[..], &answers[1].notes], [&[][..], &[Note::SeveralRuns(2)]]);
}

#[test]
fn quoted_cells_may_span_lines() {
    assert_verdicts(&[
        ("name,link\nAnn Lee,\"Hello,\nI cut off the leader, see @right\"\nBen Ray,@wrong", BOTH),
        ("name;link\r\nAnn Lee;\"Hi, a,\r\n\r\n\"\"b\"\", c,\r\nd, @right\r\n\"\r\nBen Ray;@wrong\r\n", BOTH),
    ]);
}

#[test]
fn an_unclosed_quote_is_refused_with_its_row() {
    for table in ["name,link\n\nAnn,\"oops\nBen,@right\n", "name,link\n\nAnn,\"oops\nBen,@right\n\"Doe, J\",@also\n"] {
        let error = read_tables(with_links(table).as_bytes()).expect_err(table);
        assert_eq!(error, TableError::UnclosedQuote { row: 3, start: "Ann".into() });
    }
}

#[test]
fn pasted_cells_and_plain_lists_are_read() {
    assert_verdicts(&[
        ("Ann Lee\t@right\nBen Ray\t@wrong\n", BOTH),
        ("Lee, Ann\t@right\nRay, Ben\t@wrong", "Lee, Ann: yes | Ray, Ben: no"),
        ("Ann Lee: @right\n- Ben Ray - @wrong\nCy: sorry", "Ann Lee: yes | Ben Ray: no | Cy: unreadable"),
        ("@right Ann Lee\n@wrong (Ben Ray)", BOTH),
        ("Name Link\nAnn Lee @right\nBen Ray @wrong", BOTH),
        ("name, link\n\"Ann Lee\", \"@right\"\n\"Ben Ray\", \"@wrong\"", BOTH),
        ("@right\n\n@wrong\n", ": yes | : no"),
        ("Links\n@right&hide=a,b\n\"My run:\n@wrong\"\n@also", ": yes | : no | : yes"),
        ("```csv\nAnn Lee,@right\nBen Ray,@wrong\n```", BOTH),
        ("Ann Lee,@right&amp;t=1\nBen Ray,@wrong&amp;t=1", BOTH),
        ("# Week 3\nName,Link\nAnn Lee,@right\nName,Link\nBen Ray,@wrong", BOTH),
    ]);
}

#[test]
fn a_title_without_a_header_is_not_a_student() {
    for title in [
        "Homework 3 - Distributed Systems,",
        "Distributed Systems",
        "CS 425,\n,\nPrinted: Monday,",
        "Teacher:,Smith",
        "What the students in my seminar sent,",
    ] {
        let sheet = sheet(&format!("{title}\nAnn Lee,@right\nBen Ray,@wrong"));
        assert_eq!(verdicts(&grade(&sheet)), BOTH, "{title}");
        assert_eq!(sheet.title_rows()[0].0, 1, "{title}");
    }
    let mut sheet = sheet("Week 3,\nAnn Lee,@right");
    assert!(sheet.set_header_row(None) && sheet.student_count() == 2 && sheet.title_rows().is_empty());
}

#[test]
fn a_first_student_without_an_answer_is_not_a_title() {
    for table in [
        "Cy,\nAnn Lee,@right\nBen Ray,@wrong",
        "Juan Carlos de la Cruz\nAnn,@right\nBen,@wrong",
        "Cy Young,sorry: no time\nAnn Lee,@right\nBen Ray,@wrong",
        "cy@example.org,\nAnn Lee,@right\nBen Ray,@wrong",
        "cy3,\nann1,@right\nben2,@wrong",
        "sorry,Cy\n@right,Ann\n@wrong,Ben",
    ] {
        assert_eq!(sheet(table).student_count(), 3, "{table}");
    }
}

#[test]
fn unicode_is_read_and_other_encodings_are_refused() {
    let text = with_links("Name\tLink\r\nZoë O’Neil\t@right\r\n");
    let utf16 = |to_bytes: fn(u16) -> [u8; 2]| format!("\u{feff}{text}").encode_utf16().flat_map(to_bytes).collect();
    for bytes in [format!("\u{feff}{text}").into_bytes(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        assert_eq!(verdicts(&grade(&read_sheets(&bytes)[0])), "Zoë O’Neil: yes");
    }
    let windows_1250 = [b"\xa3ukasz Dvo\xf8\xe1k,", with_links("@right").as_bytes()].concat();
    let advice = read_tables(&windows_1250).expect_err("a legacy encoding").to_string();
    assert!(advice.contains("UTF-8") && advice.contains("xlsx"), "{advice}");
}

/// The workbook has instructions, answers under a title, answers to another exercise and a hidden sheet. Ann's answer is
/// a hyperlink, Ben's is text, and Zoë's is a `HYPERLINK` formula.
#[test]
#[allow(clippy::disallowed_methods, reason = "reads a fixture")]
fn a_workbook_is_read_with_its_sheets_and_hyperlinks() {
    let bytes = std::fs::read(repo::path("crates/learn/tests/fixtures/hyperlinks.xlsx")).expect("the fixture");
    let sheets = read_sheets(&bytes);
    assert_eq!(sheets.iter().map(|sheet| &sheet.name).collect::<Vec<_>>(), ["Instructions", "Responses", "Bully"]);
    assert_eq!(sheets_with_answers(&sheets), [1, 2]);
    assert_eq!(sheets[1].header_row(), Some(3));
    assert_eq!(verdicts(&grade(&sheets[1])), "Ann Lee: yes | Ben Ray: no | Zoë Fox: yes");
    assert_eq!(read_tables(&bytes[..bytes.len() / 2]).err(), Some(TableError::UnreadableWorkbook));
}

mod long {
    use super::*;

    #[test]
    fn files_past_a_limit_or_of_another_type_are_refused() {
        let error = |bytes: &[u8]| read_tables(bytes).err();
        assert_eq!(error("a,b\n".repeat(MAX_ROWS).as_bytes()), None);
        assert_eq!(error("a,b\n".repeat(MAX_ROWS + 1).as_bytes()), Some(TableError::TooManyRows));
        assert_eq!(error("a,".repeat(1_000).as_bytes()), Some(TableError::TooManyColumns));
        assert_eq!(error(format!("a{}\n", ",".repeat(200)).repeat(5_000).as_bytes()), Some(TableError::TooManyCells));
        assert_eq!(error(&vec![b'a'; MAX_FILE_BYTES + 1]), Some(TableError::TooLarge));
        assert_eq!(error(b"\xd0\xcf\x11\xe0\xa1\xb1"), Some(TableError::NotUnicode));
        for bytes in [&b"<!DOCTYPE html><table>"[..], b"[[{\"name\":1}]]"] {
            assert_eq!(error(bytes), Some(TableError::NotATable));
        }
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        let options = zip::write::SimpleFileOptions::default().compression_level(Some(1));
        archive.start_file("xl/sharedStrings.xml", options).expect("an entry");
        archive.write_all(&vec![b' '; 51 << 20]).expect("its contents");
        assert_eq!(error(archive.finish().expect("an archive").get_ref()), Some(TableError::UnpackedTooLarge));
    }
}
