//! Splits a paste in which empty lines separate the members' logs.

use super::concatenation::{MAX_SEAMLESS_STEP, is_same_process};
use super::ordering::{OrderClue, RoleClue, is_jump, is_stray};

/// An excerpt about a takeover begins shortly before it.
const MAX_LINES_BEFORE_WIN: usize = 20;

/// The index of the first line of each log, starting with 0. `None` unless the paragraphs evidently have different
/// writers, because an empty line can also stand for omitted lines.
pub fn find_paragraph_logs(lines: &[OrderClue]) -> Option<Vec<usize>> {
    let mut starts = vec![0];
    let mut is_evident = false;
    let mut position = 0;
    for paragraph in lines.chunk_by(|_, next| !next.starts_paragraph) {
        let mut writers = paragraph.iter().filter_map(|line| line.writer);
        let writer = writers.next();
        // In a plain concatenation, the empty lines are the programs' own, and logs begin between them.
        let hides_log = (1..paragraph.len()).any(|index| is_jump(paragraph, index) && !is_stray(paragraph, index));
        if hides_log || writers.any(|other| Some(other) != writer) {
            return None;
        }
        let log = &lines[starts[starts.len() - 1]..position];
        match boundary(log, paragraph, &lines[position..]) {
            Boundary::None => {}
            Boundary::Possible => starts.push(position),
            Boundary::Evident => {
                starts.push(position);
                is_evident = true;
            }
        }
        position += paragraph.len();
    }
    is_evident.then_some(starts)
}

enum Boundary {
    None,
    Possible,
    Evident,
}

/// Whether `paragraph` begins another log than the `log` above it. `rest` reaches from `paragraph` to the end.
fn boundary(log: &[OrderClue], paragraph: &[OrderClue], rest: &[OrderClue]) -> Boundary {
    let Some(last) = log.last() else { return Boundary::None };
    let writer = |lines: &[OrderClue]| lines.iter().find_map(|line| line.writer);
    let is_next_writer_same = writer(log).zip(writer(rest)).map(|(one, other)| one == other);
    let step = paragraph[0].at - last.at;
    match is_next_writer_same {
        Some(true) => Boundary::None,
        Some(false) if writer(paragraph).is_some() => Boundary::Evident,
        // A Python traceback contains empty lines, and all of it has the time of the message above.
        _ if step == 0 || is_same_process(log, paragraph) => Boundary::None,
        Some(false) => Boundary::Evident,
        None if step < -MAX_SEAMLESS_STEP || last.is_sentinel != paragraph[0].is_sentinel => Boundary::Evident,
        None if shows_takeover(log, paragraph) => Boundary::Evident,
        None => Boundary::Possible,
    }
}

/// Whether `log` is a leader's and `paragraph` a winner's, which is how people paste a failover. A process that restarts
/// may print an empty line itself.
fn shows_takeover(log: &[OrderClue], paragraph: &[OrderClue]) -> bool {
    log.iter().any(|line| matches!(line.role, Some(RoleClue::Leader | RoleClue::SteppedDown)))
        && paragraph.iter().take_while(|line| !line.is_start).take(MAX_LINES_BEFORE_WIN).any(|line| line.is_win)
}

/// Whether `line` is empty, a horizontal rule or a code fence, even within a Markdown quote.
pub fn is_separator(line: &[u8]) -> bool {
    let indent = line.iter().take_while(|&&byte| byte == b'>' || byte.is_ascii_whitespace()).count();
    let text = line[indent..].trim_ascii_end();
    text.is_empty() || text.starts_with(b"```") || text.len() > 2 && text.iter().all(|byte| b"-=_*".contains(byte))
}
