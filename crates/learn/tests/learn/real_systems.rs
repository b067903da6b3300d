//! Every real system's page is complete, and each failure that it describes occurs in its run.
#![allow(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "reads asset files and prints details when SHOW is set"
)]

use conclave_learn::real_systems::{RealSystem, SystemSummary, parse_index, parse_system};
use conclave_test_support::repo;

const DIR: &str = "assets/wild";

fn load_index() -> Vec<SystemSummary> {
    parse_index(&repo::read(&format!("{DIR}/index.en.json"))).expect("systems")
}

fn load_system(id: &str) -> RealSystem {
    let text = repo::read(&format!("{DIR}/{id}.en.json"));
    parse_system(&text).unwrap_or_else(|message| panic!("{id}: {message}"))
}

#[test]
fn required_systems_are_present_and_complete() {
    let ids: Vec<String> = load_index().into_iter().map(|summary| summary.id).collect();
    let required = [
        "etcd",
        "cockroachdb",
        "tikv",
        "chubby",
        "zookeeper",
        "kafka-zookeeper",
        "kafka-partitions",
        "kraft",
        "hbase",
        "hdfs-ha",
        "kubernetes",
    ];
    for id in required {
        assert!(ids.iter().any(|known| known == id), "{id} is missing");
    }
    for summary in load_index() {
        let system = load_system(&summary.id);
        assert_eq!(system.title, summary.title);
        assert!(system.defaults.len() >= 2 && !system.case_studies.is_empty(), "{}", summary.id);
        assert!(!system.simplifications.is_empty() && !system.sources.is_empty() && !system.based_on.is_empty());
        let text = repo::read(&format!("{DIR}/{}.en.json", summary.id));
        assert!(!text.contains("[recall]") && !text.contains("[derived]"), "{}: contains draft markers", summary.id);
    }
}

#[test]
fn every_case_study_claim_holds_in_its_run() {
    let verbose = std::env::var("SHOW").is_ok();
    let mut problems = Vec::new();
    for summary in load_index() {
        for case_study in load_system(&summary.id).case_studies {
            let context = format!("{}, {}", summary.id, case_study.title);
            let stops = match case_study.walkthrough.resolve_stops() {
                Ok(stops) => stops,
                Err(message) => {
                    problems.push(format!("{context}: {message}"));
                    continue;
                }
            };
            for (index, (stop, step)) in stops.iter().zip(&case_study.walkthrough.steps).enumerate() {
                if verbose {
                    println!(
                        "{context} {}: {} us, {} events | {} | {}",
                        index + 1,
                        stop.at,
                        stop.events,
                        stop.title,
                        stop.caption
                    );
                }
                problems.extend(stop.errors.iter().map(|claim| format!("{context}, step {}: {claim}", index + 1)));
                if step.claims.is_empty() || stop.caption.split_whitespace().count() > 40 {
                    problems.push(format!("{context}, step {}: has no claims or is too long", index + 1));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
