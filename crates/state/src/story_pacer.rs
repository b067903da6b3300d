//! Plays an embedded run on the schedule that GIFs use.

use crate::open_run::{Frame, PacedFrame};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, to_sim_time};
use conclave_engine::sim::Micros;
use conclave_render::story::{Pace, Story};

pub struct StoryPacer {
    /// Without a story, the run plays at its normal speed.
    story: Option<Story>,
    pace: Pace,
    is_over: bool,
}

impl Default for StoryPacer {
    fn default() -> StoryPacer {
        StoryPacer { story: None, pace: Pace::Normal, is_over: false }
    }
}

impl StoryPacer {
    pub fn plan(recording: &Recording, from: Option<Micros>, to: Option<Micros>) -> StoryPacer {
        StoryPacer { story: Story::plan(recording, from, to).ok(), ..StoryPacer::default() }
    }

    /// Where the story begins and ends, unless it was too long to plan.
    pub fn span(&self) -> Option<(Micros, Micros)> {
        self.story.as_ref().map(|story| (story.span().from, story.span().to))
    }

    pub fn has_story(&self) -> bool {
        self.story.is_some()
    }

    /// The pace of the latest frame.
    pub fn pace(&self) -> Pace {
        self.pace
    }

    /// Whether the story's last caption has had its time.
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    pub fn play_frame(&mut self, player: &mut Player, frame: Frame) -> PacedFrame {
        let Some(story) = &mut self.story else {
            return player.advance(to_sim_time(frame.wall_time, frame.speed)).into();
        };
        let now = player.now();
        let to = story.advance(now, frame.wall_time);
        self.pace = story.pace();
        self.is_over = story.is_over();
        player.advance(to.saturating_sub(now)).into()
    }
}
