//! Lists, renames and switches between the branches that acting in the past leaves behind.

use super::OpenRun;
use conclave_engine::playback::Branch;
use conclave_engine::sim::Micros;
use conclave_text::messages::run_status::run_name;
use conclave_text::t;

/// An entry in the list of runs: the current run or a branch that the user left.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RunSummary {
    pub number: u32,
    pub name: String,
    /// When this run diverged from the one that replaced it. `None` for the current run.
    pub branched_at: Option<Micros>,
    /// The furthest simulated time that playback has reached in this run.
    pub latest_time: Micros,
    pub action_count: usize,
}

impl OpenRun {
    /// The current run, followed by the other branches from newest to oldest.
    pub fn runs(&self) -> Vec<RunSummary> {
        let current = RunSummary {
            number: self.player.branch_number(),
            name: self.name(),
            branched_at: None,
            latest_time: self.player.furthest_time(),
            action_count: self.action_count(),
        };
        let summarize = |branch: &Branch| RunSummary {
            number: branch.number,
            name: run_name(&branch.name, branch.number),
            branched_at: Some(branch.at),
            latest_time: branch.furthest.at,
            action_count: branch.actions.len(),
        };
        std::iter::once(current).chain(self.player.branches().iter().rev().map(summarize)).collect()
    }

    /// An empty name restores the run's default one-letter name.
    pub fn rename_run(&mut self, number: u32, name: &str) {
        self.player.rename_branch(number, name);
    }

    pub fn switch_to_run(&mut self, number: u32) {
        self.after_work(move |run| {
            let Some(seek) = run.player.switch_branch(number) else { return };
            run.seek_then(
                move |_| seek,
                |run, _| {
                    run.finish_jump();
                    run.rewind_announcements();
                    run.show_notice(t!("url-switched-run", run = run.name()));
                },
            );
        });
    }

    fn name(&self) -> String {
        run_name(self.player.branch_name(), self.player.branch_number())
    }
}
