//! Describes elections, new leaders and single events for screen readers.

use super::{OpenRun, Outcome};
use conclave_engine::playback::{Milestone, MilestoneKind};
use conclave_engine::sim::{MILLISECOND, Simulation};
use conclave_text::{Words, describe_event, t, with_names};

impl OpenRun {
    pub fn describe_last_event(&self) -> Option<String> {
        let sim = self.sim();
        let event = sim.history().events().rev().find(|event| event.starts_step)?;
        let line = describe_event(&self.words(), sim, event);
        Some(t!("announce-event", ms = sim.now() / MILLISECOND, event = line.text))
    }

    /// Announces each election and new leader once.
    pub(super) fn announce_milestones(&mut self) {
        let (from, until) = (self.announced_until, self.sim().event_count());
        self.announced_until = from.max(until);
        if until <= from || self.is_captioned {
            return;
        }
        let milestones = self.player.milestones();
        let first = milestones.partition_point(|milestone| milestone.event < from);
        for milestone in milestones[first..].iter().take_while(|milestone| milestone.event < until) {
            if let Some(sentence) = describe_milestone(&self.words(), self.sim(), milestone) {
                self.update.outcomes.push(Outcome::Announcement(sentence));
            }
        }
    }

    /// Lets screen readers be told again about events after the current one, because the run diverges here.
    pub(super) fn rewind_announcements(&mut self) {
        self.announced_until = self.announced_until.min(self.sim().event_count());
    }
}

fn describe_milestone(words: &Words, sim: &dyn Simulation, milestone: &Milestone) -> Option<String> {
    // A candidate does not hold a lease or token yet.
    let shows_term = milestone.kind == MilestoneKind::Leader || words.find("term.held").is_none();
    let in_term = words.in_term(milestone.term.filter(|_| shows_term));
    let sentence = match milestone.kind {
        MilestoneKind::Leader => t!("announce-leader", node = milestone.process, in_term),
        MilestoneKind::Election if !sim.elects_leader() => t!("announce-ballot", node = milestone.process, in_term),
        MilestoneKind::Election => t!("announce-election", node = milestone.process, in_term),
        _ => return None,
    };
    Some(with_names(sim, sentence))
}
