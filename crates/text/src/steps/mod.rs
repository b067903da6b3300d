//! Describes the steps of a user who chooses one event at a time, for the story, the list of messages and the diagram.

mod message_label;
mod outcome;
mod reaction;
mod special_messages;
mod standing;
mod story;

pub use message_label::{MessageLabel, message_term};
pub use reaction::{Reaction, has_visible_effect, reactions};
pub use standing::describe_standing;
pub use story::StepStory;
