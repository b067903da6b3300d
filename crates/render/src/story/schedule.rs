//! Decides which instants of a run a story shows, and for how long.
//!
//! The run plays at its calm pace around key events and captions, and in slow motion during elections. The idle time in
//! between is fast-forwarded. When the text changes, the story pauses if it would otherwise be gone before it is read.

use super::election_pacer::ElectionPacer;
use super::reading_time::{Reader, reading_time};
use super::scan::{KeyEventKind, Scan};
use super::tempo::Tempo;
use super::time_map::TimeMap;
use conclave_engine::playback::CaptionTrack;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_text::Words;
use conclave_text::headline::headline;

/// The real time per frame while the picture moves: 20 frames per second.
pub const FRAME_TIME: Micros = 50 * MILLISECOND;
/// Real time at the calm pace before a key event, for each message that leads up to it, and after it.
const LEAD_IN: Micros = 500 * MILLISECOND;
const FOLLOW_THROUGH: Micros = SECOND;
/// The least real time at the calm pace after the last caption of a story without faults, and at the start of a story
/// without key events.
const LAST_CAPTION_TIME: Micros = 4 * SECOND;
const UNEVENTFUL_TIME: Micros = 6 * SECOND;
/// Real time at the calm pace that is added to a default end.
const OUTRO: Micros = SECOND;
/// Idle time that would play for longer than `MAX_IDLE_TIME` is fast-forwarded in `FAST_FORWARD_TIME`.
const MAX_IDLE_TIME: Micros = 1_500 * MILLISECOND;
const FAST_FORWARD_TIME: Micros = 800 * MILLISECOND;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    Normal,
    SlowMotion,
    FastForward,
}

/// One frame of a story, before it is drawn.
#[derive(Clone, Copy, Debug)]
pub struct PlannedFrame {
    /// The simulated time that the frame shows.
    pub at: Micros,
    /// The real time for which it is shown.
    pub duration: Micros,
    /// The pace at which the story arrives at this frame.
    pub pace: Pace,
}

impl PlannedFrame {
    /// The real time for which the picture stands still before it moves on to the next frame.
    pub fn hold(&self) -> Micros {
        self.duration - FRAME_TIME
    }
}

/// A simulated time that a frame must show, and the real time at the calm pace around it.
#[derive(Clone, Copy)]
struct Mark {
    at: Micros,
    before: Micros,
    after: Micros,
    /// Whether slow motion must not overshoot it.
    is_exact: bool,
}

pub struct Schedule<'a> {
    /// In chronological order. The first one is the start.
    marks: Vec<Mark>,
    tempo: Tempo,
    captions: &'a CaptionTrack,
}

impl<'a> Schedule<'a> {
    pub fn new(scan: &Scan, captions: &'a CaptionTrack, from: Micros, to: Option<Micros>) -> Schedule<'a> {
        let mark = |at, before, after, is_exact| Mark { at, before, after, is_exact };
        let mut marks: Vec<Mark> = (captions.within(from, to.unwrap_or(Micros::MAX)))
            .map(|(at, text)| mark(at, LEAD_IN, calm_reading_time(text), true))
            .collect();
        // Without a fault, the last caption is about the normal operation that follows it.
        if let Some(last) = marks.last_mut().filter(|_| scan.events.iter().all(|it| it.kind != KeyEventKind::Fault)) {
            last.after = last.after.max(LAST_CAPTION_TIME);
        }
        marks.extend(scan.events.iter().map(|event| {
            let messages = match event.kind {
                KeyEventKind::FencedWrite => 3,
                KeyEventKind::Damage | KeyEventKind::Leader => 2,
                _ => 1,
            };
            mark(event.at, messages * LEAD_IN, FOLLOW_THROUGH, false)
        }));
        marks.insert(0, mark(from, 0, if scan.events.is_empty() { UNEVENTFUL_TIME } else { FOLLOW_THROUGH }, true));
        marks.sort_by_key(|mark| mark.at);
        let times: Vec<Micros> = marks.iter().map(|mark| mark.at).chain(to).collect();
        Schedule { tempo: Tempo::new(from, &scan.traffic, &times), marks, captions }
    }

    /// The time by which everything has been shown.
    pub fn default_end(&self) -> Micros {
        let ends = self.marks.iter().map(|mark| self.tempo.real_at(mark.at) + mark.after);
        let last_mark = self.marks.last().map_or(0, |mark| mark.at);
        // The caller rounds down to whole milliseconds.
        self.tempo.simulated_at(ends.max().unwrap_or(0) + OUTRO).max(last_mark + MILLISECOND)
    }

    pub fn into_tempo(self) -> Tempo {
        self.tempo
    }

    /// Plans the frames from the `player`'s position to the time `to`, and adds `final_pause` to the last one. Stops
    /// early once the frames play for longer than `limit`.
    pub fn plan_frames(
        &self,
        player: &mut Player,
        to: Micros,
        final_pause: Micros,
        limit: Micros,
    ) -> Vec<PlannedFrame> {
        let tempo = &self.tempo;
        let mut pacer = ElectionPacer::new(&player.recording().scenario).slowing_first_election();
        let mut plan = Plan::new(player, self.captions);
        let end = Mark { at: to, before: LEAD_IN, after: 0, is_exact: true };
        let marks: Vec<Mark> = self.marks.iter().copied().filter(|mark| mark.at < to).chain([end]).collect();
        // The times at the calm pace at which the lead-in of each mark, or of a later one, begins.
        let mut lead_ins: Vec<Micros> = marks.iter().map(|it| tempo.real_at(it.at).saturating_sub(it.before)).collect();
        (1..lead_ins.len()).rev().for_each(|index| lead_ins[index - 1] = lead_ins[index - 1].min(lead_ins[index]));
        let mut calm_until = 0;
        for (mark, lead_in) in marks.iter().zip(lead_ins) {
            let is_skipped = lead_in > calm_until + MAX_IDLE_TIME;
            let idle = tempo.simulated_at(calm_until)..tempo.simulated_at(lead_in);
            let fast_step = idle.end.saturating_sub(idle.start).div_ceil(FAST_FORWARD_TIME / FRAME_TIME);
            while player.now() < mark.at {
                if plan.playing_time > limit {
                    return plan.frames;
                }
                let now = player.now();
                let pace = if is_skipped && idle.contains(&now) && !pacer.is_slowed() {
                    player.advance(fast_step.min(idle.end - now));
                    Pace::FastForward
                } else {
                    // Shorten the step so that a frame shows the mark itself.
                    let step = tempo.step(now, FRAME_TIME).min(mark.at - now).min(u32::MAX.into());
                    pacer.advance(player, FRAME_TIME, (step as u32, FRAME_TIME as u32));
                    if pacer.is_slowed() { Pace::SlowMotion } else { Pace::Normal }
                };
                if player.now() > mark.at {
                    let exact = marks.iter().find(|other| other.is_exact && other.at > now && other.at < player.now());
                    if let Some(exact) = exact {
                        player.seek(exact.at);
                    }
                }
                plan.add(player, pace);
            }
            calm_until = calm_until.max(tempo.real_at(mark.at) + mark.after);
        }
        plan.finish(final_pause)
    }
}

/// The real time at the calm pace after a caption. The reader finishes it while the story skips to its next mark.
fn calm_reading_time(caption: &str) -> Micros {
    reading_time(caption).saturating_sub(FAST_FORWARD_TIME + LEAD_IN).max(FOLLOW_THROUGH)
}

/// Ends a story that is too long: preferably just before idle time, and not in an election.
pub fn cut_short(frames: &mut Vec<PlannedFrame>, final_pause: Micros) {
    let precedes_idle_time = |pair: &[PlannedFrame]| pair[0].pace == Pace::Normal && pair[1].pace == Pace::FastForward;
    if let Some(last) = frames.windows(2).rposition(precedes_idle_time).filter(|&last| last >= frames.len() / 2) {
        frames.truncate(last + 1);
    }
    if let Some(last) = frames.last_mut() {
        last.duration += final_pause;
    }
}

/// The continuous form of `frames`, which moves smoothly from each frame to the next.
pub fn time_map(frames: &[PlannedFrame]) -> TimeMap {
    let mut map = TimeMap::starting_at(frames.first().map_or(0, |first| first.at));
    for (index, frame) in frames.iter().enumerate() {
        if frame.hold() > 0 {
            map.extend(frame.at, frame.hold());
        }
        map.extend(frames.get(index + 1).unwrap_or(frame).at, FRAME_TIME);
    }
    map
}

/// The frames planned so far.
struct Plan<'a> {
    words: Words,
    captions: &'a CaptionTrack,
    /// Whether the headline is shown while there is no caption.
    has_headline: bool,
    reader: Reader,
    frames: Vec<PlannedFrame>,
    playing_time: Micros,
    /// The index of the frame in which the current text appeared, and the real time needed to read it.
    text: (usize, Micros),
}

impl<'a> Plan<'a> {
    /// A plan whose first frame shows the `player`'s current state.
    fn new(player: &Player, captions: &'a CaptionTrack) -> Plan<'a> {
        let (recording, now) = (player.recording(), player.now());
        let mut reader = Reader::default();
        // The user who just acted has read the caption from before, and wants to see the consequences.
        if recording.actions.last().is_some_and(|action| action.at == now) {
            reader.read_caption(captions.at(now.saturating_sub(1)).unwrap_or_default());
        }
        let (words, has_headline) =
            (Words::for_algorithm(recording.scenario.algorithm.id()), recording.scenario.figure.is_none());
        let mut plan =
            Plan { words, captions, has_headline, reader, frames: Vec::new(), playing_time: 0, text: (0, 0) };
        plan.add(player, Pace::Normal);
        plan
    }

    fn add(&mut self, player: &Player, pace: Pace) {
        let reading_time = match self.captions.at(player.now()) {
            None if self.has_headline => self.reader.read(&headline(&self.words, player.sim())),
            caption => self.reader.read_caption(caption.unwrap_or_default()),
        };
        if let Some(reading_time) = reading_time {
            self.pause_for_text();
            self.text = (self.frames.len(), reading_time);
        }
        self.frames.push(PlannedFrame { at: player.now(), duration: FRAME_TIME, pace });
        self.playing_time += FRAME_TIME;
    }

    /// Extends the current text's first frame by as much reading time as its frames lack.
    fn pause_for_text(&mut self) {
        let (first, reading_time) = self.text;
        let pause = reading_time.saturating_sub(self.frames[first..].iter().map(|frame| frame.duration).sum());
        if let Some(frame) = self.frames.get_mut(first) {
            frame.duration += pause;
            self.playing_time += pause;
        }
    }

    fn finish(mut self, final_pause: Micros) -> Vec<PlannedFrame> {
        if let Some(last) = self.frames.last_mut() {
            last.duration += final_pause;
        }
        self.pause_for_text();
        self.frames
    }
}
