//! Checks on the repository as a whole: docs, citations, catalogs, layering and the public API.

#[path = "../helpers/golden.rs"]
mod golden;
#[path = "../helpers/toy.rs"]
mod toy;

mod arrival;
mod asking;
mod catalogs;
mod exercises;
mod families_words;
mod fencing;
mod fencing_by_hand;
mod glossary;
mod headline;
mod incidents;
mod interview;
mod lab;
mod nothing_collides;
mod one_place_for_words;
mod one_truth;
mod pace;
mod plain_words;
mod playback;
mod practice;
mod questions;
mod rule_book;
mod run;
mod scenarios;
mod scripts;
mod search;
mod signs_of_life;
mod sources;
mod spacetime;
mod trade_off;
mod walkthroughs;
mod why;
mod why_harm;
mod wild;
