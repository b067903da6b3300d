//! The Lab's results, form values and plot labels.

use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::label_placement::LabelPlacer;
use conclave_state::lab::setting_values::input_to_json;
use conclave_state::lab::slider_value::{MAX_POSITION, SliderValue};

#[test]
fn results_do_not_depend_on_arrival_order_and_end_at_a_gap() {
    let mut results = CaseResults::default();
    results.append(5, 2, &[50, 7]);
    results.append(2, 2, &[20, 7, 30, 8]);
    results.append(1, 2, &[10, 9]);
    assert_eq!(results.consecutive_rows(1).collect::<Vec<_>>(), [[10, 9], [20, 7], [30, 8]]);
    assert_eq!(results.find_seed(1, 7), Some(2));
}

#[test]
fn a_thumb_stays_where_it_was_dropped() {
    for text in ["10ms", "1%"] {
        let slider = SliderValue::parse(text, 500_000).expect("a slider");
        for position in 0..=MAX_POSITION {
            let text = slider.with_position(0, position).to_text();
            assert_eq!(SliderValue::parse(&text, 500_000).map(|moved| moved.position(0)), Some(position), "{text}");
        }
    }
}

#[test]
fn a_thumb_pushes_the_other_along() {
    let range = SliderValue::parse("30ms to 40ms", 100_000).expect("a range");
    assert_eq!(range.with_position(0, MAX_POSITION).to_text(), "100ms to 100ms");
    assert_eq!(range.with_position(1, MAX_POSITION / 2).to_text(), "25ms to 25ms");
}

#[test]
fn input_becomes_a_number_a_string_or_a_range() {
    let inputs = ["5", "5ms", r#""5ms""#, "1ms to 3ms", "1ms–3ms", r#"["1ms", "3ms"]"#];
    let json = inputs.map(|text| input_to_json(text).expect("a value").replace(' ', ""));
    let range = r#"["1ms","3ms"]"#;
    assert_eq!(json, ["5", r#""5ms""#, r#""5ms""#, range, range, range]);
    assert_eq!(input_to_json(" "), None);
}

#[test]
fn labels_avoid_each_other_the_edges_and_lines() {
    let mut placer = LabelPlacer::new(0.0, 0.0, 400.0, 400.0);
    placer.avoid(&[(220.0, 200.0), (220.0, 400.0)]);
    let mut is_on_right = |x, y| placer.place((50.0, 20.0), 5.0, &[(x, y)]).expect("a place").1;
    assert!(is_on_right(100.0, 50.0));
    assert!(!is_on_right(100.0, 50.0), "another label");
    assert!(!is_on_right(390.0, 50.0), "the edge");
    assert!(!is_on_right(200.0, 300.0), "a line");
}
