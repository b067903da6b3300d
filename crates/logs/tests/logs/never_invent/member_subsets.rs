//! Properties of the reports on every subset of a recording's members.

use super::truth::{Recording, load_recordings};
use super::{check, chosen_recordings};
use crate::recorded::{Logs, parse_files};
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_logs::report::build_report;
use conclave_test_support::repo;

fn parse(logs: &Logs) -> Option<ClusterLog> {
    let files: Vec<_> = logs.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    parse_files(&files).ok()
}

/// Asserts that `find_error` finds nothing for any subset.
fn check_subsets(recordings: &[Recording], mut find_error: impl FnMut(&Recording, &Logs) -> Option<String>) {
    let mut errors = Vec::new();
    for recording in recordings {
        for mask in 1..1 << recording.logs.len() {
            let chosen = recording.logs.iter().enumerate().filter(|(index, _)| mask >> index & 1 == 1);
            let logs: Logs = chosen.map(|(_, log)| log.clone()).collect();
            if let Some(error) = find_error(recording, &logs) {
                let files: Vec<_> = logs.iter().map(|(name, _)| name).collect();
                errors.push(format!("{} {files:?}: {error}", recording.name));
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

mod long {
    use super::*;

    #[test]
    fn no_subset_contradicts_the_recorded_truth() {
        // Only a partition gives the members different views, so these are never left to the sample.
        let is_partition = |recording: &Recording| recording.truth.has_fault(&["partitioned"]);
        let mut recordings = load_recordings(&repo::path("tests/golden/recordings"));
        recordings.retain(is_partition);
        recordings.extend(chosen_recordings().into_iter().filter(|recording| !is_partition(recording)));
        check_subsets(&recordings, |recording, logs| {
            let (results, report) = check(logs, &recording.truth)?;
            results.iter().find(|(_, is_true)| !is_true).map(|(rule, _)| format!("{rule}\n{report}"))
        });
    }

    #[test]
    fn every_estimate_lies_between_the_leaders_election_and_its_successors() {
        let mut estimates = 0;
        check_subsets(&chosen_recordings(), |recording, logs| {
            let log = parse(logs).filter(|log| !log.system.is_sharded)?;
            find_tenures(&log).windows(2).find_map(|pair| {
                let tenure = &pair[0];
                let end = tenure.until.filter(|&at| tenure.is_end_dated && log.line_at(tenure.leader, at).is_none())?;
                estimates += 1;
                let truth = &recording.truth;
                let is_bounded = tenure.from <= Some(end) && pair[1].from.is_none_or(|next| end <= next + 100_000);
                let has_failed = truth.has_lost_leadership(log.name(tenure.leader), end as f64 / 1e6);
                (!is_bounded || !has_failed).then(|| format!("{} ends at {end}", log.name(tenure.leader)))
            })
        });
        assert!(estimates > 0);
    }

    #[test]
    fn pasted_logs_give_the_same_leaders_and_cause_as_separate_files() {
        let outcome = |logs: &Logs| {
            let log = parse(logs)?;
            let tenures = find_tenures(&log);
            let mut starts: Vec<_> = tenures.iter().map(|tenure| (tenure.from, tenure.term)).collect();
            starts.sort_unstable();
            Some((starts, build_report(&log, &tenures).diagnosis.map(|diagnosis| diagnosis.cause)))
        };
        check_subsets(&chosen_recordings(), |_, logs| {
            // A paste has no file names to identify the members by, so it may only match files with meaningless names.
            let files: Logs =
                logs.iter().zip('a'..).map(|((_, text), name)| (format!("{name}.log"), text.clone())).collect();
            let texts: Vec<&str> = logs.iter().map(|(_, text)| text.as_str()).collect();
            let separate = outcome(&files);
            let pasted = outcome(&vec![("-".into(), texts.join("\n"))]);
            (pasted != separate && pasted != outcome(logs)).then(|| format!("{pasted:?} instead of {separate:?}"))
        });
    }
}
