//! Measurements and a short summary for two runs shown side by side.

use crate::formatting::format_duration;
use crate::lookup::Words;
use crate::messages::{compare_leaderless, compare_split_brain, describe_store};
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{FencingMode, Job, Micros, Simulation};

/// The measurements that the Compare page shows for one run, such as the time without a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ComparisonStats {
    /// Total length of the outages.
    pub leaderless: Micros,
    pub election_messages: u64,
    pub election_messages_lost: u64,
    pub two_leaders: Micros,
    /// Stale writes that the store rejected.
    pub rejected: u64,
    /// The number of writes, accepted or not, that arrived after the store had seen a newer fencing token.
    pub stale_writes: u64,
    /// Accepted writes that were stale or overwrote another leader's data.
    pub conflicting: u64,
    pub seats_sold_twice: u64,
    pub accepted: u64,
    /// Whether there is currently a leader.
    pub has_leader: bool,
    pub has_multiple_leaders: bool,
    pub has_tokens: bool,
    pub fenced: bool,
}

impl ComparisonStats {
    pub fn from_simulation(sim: &dyn Simulation) -> ComparisonStats {
        let kernel = sim.kernel();
        let availability = &sim.facts().availability;
        let writes = kernel.store.stats;
        let kinds = sim.message_kinds().iter().enumerate().filter(|(_, kind)| kind.has_purpose(Purpose::Election));
        let (sent, lost) = kinds.fold((0, 0), |(sent, lost), (index, _)| {
            let tally = kernel.message_counts(index as u8);
            (sent + tally.sent, lost + tally.lost)
        });
        let has_tokens = kernel.has_fencing_tokens || kernel.store.config.grants_tokens;
        ComparisonStats {
            leaderless: availability.outages.total_between(0, kernel.now),
            election_messages: sent,
            election_messages_lost: lost,
            two_leaders: availability.overlaps.total_between(0, kernel.now),
            rejected: writes.rejected,
            stale_writes: writes.rejected + writes.stale,
            conflicting: writes.corrupted,
            seats_sold_twice: writes.lost_updates,
            accepted: writes.accepted,
            has_leader: kernel.role_states.iter().any(|role_state| role_state.role == Role::Leader),
            has_multiple_leaders: availability.overlaps.is_ongoing(),
            has_tokens,
            fenced: has_tokens && kernel.store.config.fencing != FencingMode::Off && kernel.workload.job != Job::None,
        }
    }
}

/// One of the two runs being compared, with the name that the summary uses for it.
pub struct Side<'a> {
    pub name: &'a str,
    pub words: Words,
    pub stats: ComparisonStats,
}

/// A summary that a teacher can read aloud: the measurements, then the assumptions of each algorithm.
pub fn summarize_comparison(left: &Side<'_>, right: &Side<'_>) -> Vec<String> {
    let mut sentences = vec![compare_leaderless(left, right), compare_split_brain(left, right)];
    sentences.extend([left, right].map(describe_store));
    let [first, second] = [left, right].map(|side| side.words.find("algorithm.assumes"));
    sentences.extend(first.into_iter().chain(second.filter(|_| second != first)).map(String::from));
    sentences
}

/// Says what explains the state of the two stores. Empty until a stale write has reached one of them.
pub fn conclusion(left: &Side<'_>, right: &Side<'_>) -> String {
    let [a, b] = [left.stats, right.stats];
    if a.conflicting + a.rejected + b.conflicting + b.rejected == 0 {
        return String::new();
    }
    let name_of = |is_left: bool| if is_left { left.name } else { right.name };
    match (a.fenced, b.fenced) {
        (true, true) if a.conflicting + b.conflicting == 0 => t!("compare-cause-fenced").into(),
        (true, true) => String::new(),
        (false, false) if a.conflicting > 0 && b.conflicting > 0 => t!("compare-cause-unfenced").into(),
        (false, false) => t!("compare-cause-one-stale-leader", name = name_of(a.conflicting > 0)),
        (is_left, _) => t!("compare-cause-fencing-differs", name = name_of(is_left)),
    }
}

/// The most serious result of one run so far, as a short sentence.
pub fn verdict(stats: &ComparisonStats) -> String {
    let cause = if stats.fenced { t!("compare-despite-fencing") } else { t!("compare-without-fencing") };
    match *stats {
        ComparisonStats { seats_sold_twice: count @ 1.., .. } => t!("compare-verdict-seats", count, cause),
        ComparisonStats { conflicting: count @ 1.., .. } => t!("compare-verdict-conflicting", count, cause),
        ComparisonStats { rejected: count @ 1.., .. } => t!("compare-verdict-fenced", count),
        ComparisonStats { two_leaders: time @ 1.., .. } => {
            t!("compare-verdict-two-leaders", time = format_duration(time))
        }
        ComparisonStats { leaderless: time @ 1.., .. } => {
            t!("compare-verdict-leaderless", time = format_duration(time))
        }
        _ => t!("compare-verdict-healthy").into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::messages::ResultRow;

    fn side(name: &str, stats: ComparisonStats) -> Side<'_> {
        Side { name, words: Words::for_algorithm("none"), stats }
    }

    #[test]
    fn summary_reports_the_measurements() {
        let fenced = ComparisonStats {
            leaderless: 393_000,
            rejected: 1,
            stale_writes: 1,
            accepted: 4,
            has_tokens: true,
            fenced: true,
            ..ComparisonStats::default()
        };
        let unfenced = ComparisonStats {
            leaderless: 390_000,
            two_leaders: 505_000,
            has_multiple_leaders: true,
            conflicting: 2,
            accepted: 7,
            ..ComparisonStats::default()
        };
        let sentences = summarize_comparison(&side("Raft", fenced), &side("Bully", unfenced));
        assert_eq!(
            sentences,
            [
                "Both clusters spent about the same time without a working leader: 393 ms and 390 ms.",
                "Raft never had two leaders at once. Bully has had two leaders for 505 ms and still does.",
                "Under Raft, the store had seen a newer fencing token and rejected 1 write from a stale leader.",
                "Bully provides no fencing token, so the store accepted 2 conflicting writes.",
            ]
        );
    }

    #[test]
    fn verdict_names_the_most_serious_result() {
        let mut stats = ComparisonStats::default();
        assert_eq!(verdict(&stats), "Nothing has gone wrong so far.");
        stats.leaderless = 393_000;
        assert_eq!(verdict(&stats), "The cluster had no working leader for 393 ms.");
        stats.two_leaders = 505_000;
        assert_eq!(verdict(&stats), "The cluster had two leaders for 505 ms.");
        stats.rejected = 1;
        assert_eq!(verdict(&stats), "Fencing rejected 1 write from a stale leader.");
        stats.conflicting = 3;
        assert_eq!(verdict(&stats), "The store accepted 3 conflicting writes without fencing.");
        stats.seats_sold_twice = 2;
        assert_eq!(verdict(&stats), "2 seats were sold twice without fencing.");
    }

    #[test]
    fn conclusion_names_the_cause() {
        let damaged = ComparisonStats { conflicting: 2, ..ComparisonStats::default() };
        let fenced = ComparisonStats { rejected: 1, fenced: true, ..ComparisonStats::default() };
        let of = |left, right| conclusion(&side("Raft", left), &side("Bully", right));
        assert_eq!(of(ComparisonStats::default(), ComparisonStats::default()), "");
        assert!(of(damaged, damaged).contains("neither store checks fencing tokens"));
        assert!(of(ComparisonStats::default(), damaged).contains("only the old leader in Bully"));
        assert!(of(fenced, damaged).starts_with("Only the store in Raft checks fencing tokens."));
        assert!(of(fenced, fenced).starts_with("The token check protects the store"));
    }

    #[test]
    fn table_marks_only_an_ongoing_split_brain_as_so_far() {
        let unfenced = ComparisonStats {
            two_leaders: 505_000,
            has_multiple_leaders: true,
            rejected: 1,
            stale_writes: 3,
            ..ComparisonStats::default()
        };
        assert_eq!(ResultRow::TwoLeaders.value(&unfenced).0, "505 ms so far");
        assert_eq!(ResultRow::RejectedWrites.value(&unfenced).0, "1 of 3");
        let ended = ComparisonStats { has_multiple_leaders: false, ..unfenced };
        assert_eq!(ResultRow::TwoLeaders.value(&ended).0, "505 ms");
    }
}
