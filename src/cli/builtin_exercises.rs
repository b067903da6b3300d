//! The built-in exercises, which `build.rs` embeds from `assets/exercises`.

use conclave_learn::exercise::parse_exercise;
use conclave_learn::gradebook::Library;

/// The id and the file contents of each exercise.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/exercises.rs"));

pub fn ids() -> Vec<&'static str> {
    FILES.iter().map(|&(id, _)| id).collect()
}

pub fn library() -> Library {
    let parse = |&(id, text): &(&str, &str)| (id.to_owned(), parse_exercise(text).expect("a valid built-in exercise"));
    Library::new(FILES.iter().map(parse))
}
