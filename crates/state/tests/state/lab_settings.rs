//! The Lab rejects invalid settings, names their fields, and gives advice that works.

use conclave_engine::lab::Experiment;
use conclave_formats::url::{AppRoute, LabRoute, Page};
use conclave_state::lab::document::{build_experiment, file_name};
use conclave_state::lab::setting_errors::SettingsError;
use conclave_state::lab::setting_values::{FieldValue, entered_value, input_to_json};
use conclave_test_support::repo;

fn build(route: &LabRoute) -> Result<Experiment, SettingsError> {
    let file = file_name(route).map(|name| repo::read(&format!("assets/lab/{name}.json")));
    build_experiment(route, file).map(|(_, experiment)| experiment)
}

fn typed(id: &str, path: &str, text: &str) -> LabRoute {
    let mut route = LabRoute::new(id);
    route.set_override(path, input_to_json(text));
    route
}

fn messages(route: &LabRoute) -> Vec<String> {
    let original = build(&LabRoute::new(&route.experiment)).expect("a valid experiment");
    build(route).err().map(|error| error.messages(route, &original)).unwrap_or_default()
}

fn parse(url: &str) -> (LabRoute, Vec<String>) {
    let AppRoute { page: Page::Lab(route), errors, .. } = AppRoute::parse(url) else { panic!("{url}") };
    (route, errors.iter().map(|error| error.message_with_fallback()).collect())
}

#[test]
fn every_field_names_itself_in_its_errors_and_keeps_the_rejected_text() {
    for file in repo::entries(repo::path("assets/lab")) {
        let id = file.file_name().to_string_lossy().replace(".json", "");
        let original = build(&LabRoute::new(&id)).expect("a valid experiment");
        let fields = original.display.adjustable.iter().filter(|setting| setting.path != "detection_timeout");
        for setting in fields.filter(|setting| setting.max.is_some()) {
            for text in ["2000", "150%", "quick", "50-2000", "50 to 2000", "9s to 1s", "1ms to 2ms to 3ms", "999h"] {
                let route = typed(&id, &setting.path, text);
                let messages = build(&route).expect_err(text).messages(&route, &original);
                let is_clear = |message: &String| message.starts_with(&setting.name) && !message.contains('[');
                assert!(messages.iter().all(is_clear), "{id}, {text}: {messages:?}");
                assert_eq!(entered_value(&route, &setting.path), Some(FieldValue::Text(text.into())));
            }
        }
    }
}

#[test]
fn the_advice_works_when_it_is_typed() {
    for text in ["50-2000", "50 to 2000", "50ms-2s", "50..2000ms", "2000", "2 seconds", "1ms to 2ms to 3ms", "quick"] {
        let message = messages(&typed("trade-off", "pauses.length", text)).remove(0);
        let advice = message.split('"').nth(1).expect("an example");
        for input in [advice.to_owned(), format!("\"{advice}\"")] {
            assert_eq!(messages(&typed("trade-off", "pauses.length", &input)), [""; 0], "{message}");
        }
    }
    let expected = r#"Garbage collection pause duration: write the range as "50ms to 2s""#;
    assert_eq!(messages(&typed("trade-off", "pauses.length", "50-2000")), [expected]);
}

#[test]
fn an_invalid_value_in_the_url_is_reported() {
    for pair in ["a=raft.fast", "b=gossip.lan", "n=99", "n=0", "fault=flood", "steps=21", "metric=joy", "limit=7"] {
        let (route, errors) = parse(&format!("#/lab/own?{pair}"));
        assert_eq!(route, LabRoute::new("own"));
        assert!(errors.len() == 1 && errors[0].starts_with(pair), "{errors:?}");
    }
    let (route, _) = parse("#/lab/trade-off?set.network.loss=%22150%25%22");
    assert!(messages(&route)[0].starts_with("Packet loss: "));
    assert_eq!(entered_value(&route, "wires.loss"), Some(FieldValue::Text("150%".into())));
}

#[test]
fn a_custom_range_is_checked_and_runs_in_either_direction() {
    let (route, _) = parse("#/lab/own?to=many");
    assert!(messages(&route)[0].starts_with("To: must be an integer from 1 to"));
    let [rising, falling] = ["from=3&to=9", "from=9&to=3"].map(|query| parse(&format!("#/lab/own?{query}")).0);
    assert_eq!(build(&falling).expect("valid"), build(&rising).expect("valid"));
}
