//! Finding the header, the names and the answers in the exports of real forms.

use super::{assert_verdicts, grade, own_library, sheet};
use conclave_learn::gradebook::{NameColumns, Note, best_columns, detect_name_columns};

const BOTH: &str = "Ann Lee: yes | Ben Ray: no";
const SKIPPED: &str = "Ann Lee: yes | Ben Ray: missing";

#[test]
fn the_word_algorithm_does_not_make_a_column_an_answer() {
    assert_verdicts(&[
        (
            "name,id,sis_id,section,submitted,attempt,4711: Paste your link,1.0,n correct,score
Ann Lee,11,s11,Distributed Algorithms,2026-12-18 09:00:00 UTC,1,@right,0.0,0,0.0
Ben Ray,12,s12,Distributed Algorithms,2026-12-18 09:00:00 UTC,1,,0.0,0,0.0",
            SKIPPED,
        ),
        ("Name,Topic,Link\nAnn Lee,algorithm: raft,@right\nBen Ray,algorithm: raft,", SKIPPED),
    ]);
}

#[test]
fn links_to_other_sites_and_starting_links_are_not_answers() {
    assert_verdicts(&[
        (
            "Timestamp,Name,Screenshot,Link
2026/12/18 9:00:00 AM GMT+1,Ann Lee,https://drive.example.org/open?id=1A,@right
2026/12/18 9:01:00 AM GMT+1,Ben Ray,https://drive.example.org/#/files/1B,",
            SKIPPED,
        ),
        ("Name,Start,Link\nAnn Lee,#/play/raft?n=5&seed=1,@right\nBen Ray,#/play/raft?n=5&seed=2,", SKIPPED),
    ]);
}

#[test]
fn the_column_that_fits_the_exercise_is_graded() {
    assert_verdicts(&[
        ("Name,Exercise 1,Exercise 2\nAnn Lee,@bully,@right\nBen Ray,@bully,@wrong", BOTH),
        ("Name,Warm-up,Task 2: Depose the leader\nAnn Lee,@wrong,@right\nBen Ray,@also,@wrong", BOTH),
    ]);
}

#[test]
fn a_skipped_exercise_is_not_replaced_by_the_next_column() {
    assert_verdicts(&[("Name,Exercise 1,Exercise 2\nAnn Lee,@right,@bully\nBen Ray,,@bully", SKIPPED)]);
}

#[test]
fn a_link_in_a_comment_is_pointed_out_but_not_graded() {
    let answers = grade(&sheet("Name,Link,Comments\nAnn,@right,Fun\nBen,,Oops @also\nCy,@wrong,Hard"));
    assert_eq!(super::verdicts(&answers), "Ann: yes | Ben: missing | Cy: no");
    assert_eq!(answers[1].notes, [Note::RunInOtherColumn("C (Comments)".into())]);
}

#[test]
fn an_empty_name_column_loses_to_a_filled_one() {
    assert_verdicts(&[
        (
            "ID,Start time,Completion time,Email,Name,Your name,Paste your link
1,12/18/26 9:00:00,12/18/26 9:01:00,anonymous,,Ann Lee,@right
2,12/18/26 9:00:00,12/18/26 9:01:00,anonymous,,Ben Ray,@wrong",
            BOTH,
        ),
        (
            "ID;Startzeit;E-Mail;Name;Wie heißt du?;Link\n1;18.12.26 9:00;anonym;;Ann Lee;@right\n2;18.12.26 9:05;anonym;;Ben Ray;@wrong",
            BOTH,
        ),
        ("Name,Your name,Link\nAnn Lee,Ann,@right\nBen Ray,ben ray,@wrong", BOTH),
    ]);
}

#[test]
fn without_names_the_email_address_or_student_number_is_used() {
    const EMAILS: &str = "a@example.org: yes | b@example.org: no";
    assert_verdicts(&[
        (
            "Timestamp,Email Address,Link\n12/18/2026 9:00:00,a@example.org,@right\n12/18/2026 9:00:01,b@example.org,@wrong",
            EMAILS,
        ),
        ("Email,Link,Why does it work?\na@example.org,@right,I cut it off\nb@example.org,@wrong,I crashed it", EMAILS),
        (
            "Email,Name the property,Link\na@example.org,Election Safety,@right\nb@example.org,Log Matching,@wrong",
            EMAILS,
        ),
        (
            "Zeitstempel,Gruppe,Matrikelnummer,Link\n18.12.2026 09:00,A,40711,@right\n18.12.2026 09:01,B,40712,@wrong",
            "40711: yes | 40712: no",
        ),
        ("Timestamp,Link,What happened?\n9:00:00,@right,I cut it off\n9:00:01,@wrong,I crashed it", ": yes | : no"),
        ("Name,Email,Link\nAnn Lee,a@example.org,@right\n,b@example.org,@wrong", "Ann Lee: yes | b@example.org: no"),
    ]);
}

#[test]
fn names_win_over_groups_and_other_people() {
    assert_verdicts(&[
        (
            "Timestamp,First and last name,Group,Link\n9:00:00,Ann Lee,Monday,@right\n9:00:01,Ben Ray,Monday,@wrong",
            BOTH,
        ),
        (
            "Team name,Your tutor's name,Name (as on your card),Link\nRed,Dr Wu,Ann Lee,@right\nBlue,Dr Ito,Ben Ray,@wrong",
            BOTH,
        ),
    ]);
}

#[test]
fn first_and_last_names_are_joined_in_many_languages() {
    for header in ["Name,Vorname", "Nom,Prénom"] {
        assert_verdicts(&[(&format!("{header},Link\nLee,Ann,@right\nRay,Ben,@wrong"), BOTH)]);
    }
    for header in
        ["First name,Surname", "Nombre,Apellido(s)", "Nome,Cognome", "Имя,Фамилия", "Voornaam,Achternaam", "姓,名"]
    {
        assert_verdicts(&[(&format!("{header},Link\nAnn,Lee,@right\nBen,Ray,@wrong"), BOTH)]);
    }
    for header in
        ["Vor- und Nachname", "Nom et prénom", "Nombre y apellidos", "Imię i nazwisko", "氏名を入力してください"]
    {
        let table = format!("E-Mail,{header},Link\na@example.org,Ann Lee,@right\nb@example.org,Ben Ray,@wrong");
        assert_verdicts(&[(&table, BOTH)]);
    }
}

#[test]
fn moodle_exports_are_read() {
    assert_verdicts(&[
        (
            "ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Texteingabe online
Teilnehmer/in7,Ann Lee,a@example.org,Zur Bewertung abgegeben,,<p>@right&nbsp;</p>
Teilnehmer/in8,Ben Ray,b@example.org,Zur Bewertung abgegeben,,\"<p><a href=\"\"@wrong\"\">Mein Lauf</a></p>\"",
            BOTH,
        ),
        ("First name,Last name,State,Grade/10.00,Response 1\nAnn,Lee,Finished,-,@right\nBen,Ray,Finished,-,-", SKIPPED),
    ]);
}

#[test]
fn a_header_may_mention_an_algorithm_or_contain_a_link() {
    for question in [
        "Break the algorithm and paste your link",
        "Open https://example.org/#/learn/exercises/two-leaders and answer",
        "Start from https://example.org/#/play/raft?n=5 and share your run",
        "For example @also",
    ] {
        assert_verdicts(&[(&format!("First name,Last name,{question}\nAnn,Lee,@right\nBen,Ray,@wrong"), BOTH)]);
    }
}

#[test]
fn a_header_in_an_unknown_language_is_recognized_by_the_values_below_it() {
    assert_verdicts(&[(
        "Tímastimpill,Nafn,Svar\n18.12.2026 09:00,Ann Lee,@right\n18.12.2026 09:01,Ben Ray,@wrong",
        BOTH,
    )]);
}

#[test]
fn a_first_student_without_an_answer_is_not_a_header() {
    assert_verdicts(&[
        ("Ben Ray,\nAnn Lee,@right", "Ben Ray: missing | Ann Lee: yes"),
        ("Student 1,I lost my link\nStudent 2,@right", "Student 1: unreadable | Student 2: yes"),
        ("9:00:00,Ben Ray,no\n9:00:01,Ann Lee,@right", "Ben Ray: unreadable | Ann Lee: yes"),
    ]);
}

#[test]
fn ambiguous_sheets_list_their_candidates() {
    let twice = sheet("Name,First try,Second try\nAnn,@wrong,@right\nBen,@also,");
    assert_eq!(best_columns(&twice, &own_library(), 0).0, [1, 2]);
    for (table, candidates) in [
        ("Ann Lee,Dr Wu,@right\nBen Ray,Dr Ito,@wrong", [0, 1]),
        ("Link,Name,Student\n@right,Ann Lee,Cy Fox\n@wrong,Ben Ray,Di Oz", [1, 2]),
    ] {
        assert_eq!(detect_name_columns(&sheet(table)), NameColumns::Ambiguous(candidates.into()), "{table}");
    }
    let remarks = sheet("Timestamp,Link,Anything else?\n9:00:00,@right,Thanks\n9:00:01,@wrong,Too hard");
    assert_eq!(detect_name_columns(&remarks), NameColumns::Ambiguous(vec![2]));
}

#[test]
fn columns_are_found_by_header_letter_number_or_part_of_a_header() {
    let sheet = sheet("Name,First try,Second try\nAnn,@wrong,@right");
    for reference in ["second TRY", "c", "3", "Second"] {
        assert_eq!(sheet.find_columns(reference), [2], "{reference}");
    }
    assert_eq!(sheet.find_columns("try"), [1, 2]);
    assert!(sheet.find_columns("e").is_empty());
}
