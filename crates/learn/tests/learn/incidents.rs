//! Every incident refers to a playable run and to settings that its system has.

use conclave_learn::{parse_incident_source, parse_incidents};
use conclave_test_support::repo;

fn read_asset(path: &str) -> String {
    repo::read(&format!("assets/{path}.en.json"))
}

#[test]
fn incidents_refer_to_existing_runs_and_settings() {
    let incidents = parse_incidents(&read_asset("incidents/index")).expect("valid index");
    assert!(incidents.len() >= 5);
    for incident in incidents {
        let source = parse_incident_source(&read_asset(&incident.from))
            .unwrap_or_else(|message| panic!("{}: {message}", incident.id));
        for run in [Some(incident.run), incident.fixed_run].into_iter().flatten() {
            let (title, walkthrough) = &source.runs[run];
            assert!(walkthrough.resolve_stops().is_ok_and(|stops| stops.len() >= 2), "{}: {title}", incident.id);
        }
        for remedy in &incident.remedies {
            let is_known = source.setting(&remedy.name).is_some() || remedy.name.contains("](https://");
            assert!(is_known, "{}: {} is not a setting of {}", incident.id, remedy.name, incident.from);
        }
        assert!(incident.lab.is_empty() || repo::path(&format!("assets/lab/{}.json", incident.lab)).exists());
        assert!(incident.checks.len() >= 2 && incident.remedies.len() >= 2, "{}", incident.id);
    }
}
