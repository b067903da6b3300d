//! Tests for scenario files, share links, URLs and reports. The link fuzzer is a separate binary because it measures
//! the memory use of its process.

#[path = "../helpers/golden.rs"]
mod golden;

mod addresses;
mod by_hand;
#[cfg(feature = "cli")]
mod cli;
#[cfg(all(feature = "cli", unix))]
mod doc_examples;
mod document_mistakes;
mod documents;
#[cfg(feature = "cli")]
mod experiments;
#[cfg(feature = "cli")]
mod exports;
#[cfg(feature = "cli")]
mod grade;
mod links;
#[cfg(feature = "logs")]
mod log_clocks;
#[cfg(feature = "logs")]
mod log_clothes;
#[cfg(feature = "logs")]
mod log_hashicorp;
#[cfg(feature = "logs")]
mod log_lines;
#[cfg(feature = "logs")]
mod logs;
#[cfg(feature = "cli")]
mod mdbook;
#[cfg(feature = "logs")]
mod observed;
#[cfg(feature = "cli")]
mod scenes;
#[cfg(feature = "cli")]
mod searches;
mod settings_page;
mod shiviz;
#[cfg(feature = "cli")]
mod standard_words;
#[cfg(feature = "logs")]
mod traces;
#[cfg(feature = "cli")]
mod unread;
mod without;
