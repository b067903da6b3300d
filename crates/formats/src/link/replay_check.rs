//! The fingerprints with which a link detects that its run has changed, and the notice that says so.

use super::ShareLink;
use super::codec::{Decoder, Encoder};
use crate::document::RetiredNames;
use crate::replay::replay_until;
use conclave_engine::playback::{DigestSample, ENGINE_REVISION, MAX_SAMPLES, Recording, SeekTarget, matches_until};
use conclave_engine::sim::{EventId, Simulation};
use conclave_text::messages::links;

/// A fingerprint of a run's history at the shared moment, used to detect a replay that diverges.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplayCheck {
    pub events: EventId,
    pub digest: u32,
    /// Hashes of the event history at earlier points in the run, used to find where a replay diverges.
    pub marks: Vec<DigestSample>,
}

impl ReplayCheck {
    /// Fingerprints a simulation's event history so far, so that a replay can be checked against it. `marks` holds
    /// hashes of the history at other points in the run. Those beyond the current event are ignored.
    pub fn new(simulation: &dyn Simulation, marks: &[DigestSample]) -> ReplayCheck {
        let events = simulation.event_count();
        let marks = marks.iter().filter(|mark| mark.events <= events).copied().collect();
        ReplayCheck { events, digest: simulation.history().digest() as u32, marks }
    }

    fn matches(&self, simulation: &dyn Simulation) -> bool {
        self.events == simulation.event_count() && self.digest == simulation.history().digest() as u32
    }
}

impl ShareLink {
    /// A warning if `replayed`, run to the link's position, differs from the run that was shared. `index` is 0, or 1
    /// for the right-hand run of a comparison.
    pub fn divergence_message(&self, index: usize, recording: &Recording, replayed: &dyn Simulation) -> Option<String> {
        let check = self.replay_checks.get(index).filter(|check| !check.matches(replayed))?;
        Some(links::replay_diverges(self.engine_revision, ENGINE_REVISION, matches_until(recording, &check.marks)))
    }

    /// Replays the link, and returns the `divergence_message` of the first run that has one.
    pub fn find_divergence(&self) -> Option<String> {
        let mut checked = self.recordings().into_iter().take(self.replay_checks.len()).enumerate();
        checked.find_map(|(index, recording)| {
            let player = replay_until(&recording, SeekTarget::Moment(self.moment)).ok()?;
            self.divergence_message(index, &recording, player.sim())
        })
    }

    /// The link's only notice, which gives its `divergence` and its retired settings.
    pub fn notice(&self, divergence: Option<String>) -> Option<String> {
        let sentences: Vec<String> = divergence.into_iter().chain(self.retired.notice()).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// The same link for a reader who can't act on a notice, such as the reader of an embed.
    pub fn without_notice(self) -> ShareLink {
        ShareLink { replay_checks: Vec::new(), retired: RetiredNames::default(), ..self }
    }
}

pub fn write_replay_check(check: &ReplayCheck, encoder: &mut Encoder) {
    encoder.write_varint(check.events);
    encoder.bytes.extend_from_slice(&check.digest.to_le_bytes());
    let mut previous = 0;
    encoder.write_list(&check.marks, |mark, encoder| {
        encoder.write_varint(mark.events.saturating_sub(previous));
        encoder.write_u8(mark.digest);
        previous = mark.events;
    });
}

pub fn read_replay_check(decoder: &mut Decoder<'_>) -> ReplayCheck {
    let events = decoder.read_varint();
    let digest = u32::from_le_bytes([decoder.read_u8(), decoder.read_u8(), decoder.read_u8(), decoder.read_u8()]);
    let mut previous = 0u64;
    let marks = decoder.read_list(MAX_SAMPLES, |decoder| {
        previous = previous.saturating_add(decoder.read_varint());
        DigestSample { events: previous, digest: decoder.read_u8() }
    });
    ReplayCheck { events, digest, marks }
}
