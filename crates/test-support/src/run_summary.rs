//! Plays a scenario file and queries the JSON summary that `conclave-cli run` would print.

use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Scheduler, headless};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::document::parse_scenario;
use conclave_formats::syntax::parser::{self, Json, Value};
use conclave_formats::syntax::to_json_line;
use conclave_output::report::{export_json_lines, run_summary};

/// The JSON summary of a run.
pub struct SummaryJson(Json);

pub fn play(document: &str, until_ms: Micros) -> SummaryJson {
    let recording = parse_scenario(document).unwrap_or_else(|problems| panic!("{document}\n{problems:?}"));
    let mut world = recording.scenario.open_with_history(1).expect("valid scenario");
    let until = until_ms * MILLISECOND;
    headless::run(world.as_mut(), &mut Scheduler::new(&recording), &recording.actions, until, |_| true);
    let summary = run_summary::RunSummary::new(world.as_ref(), recording.scenario.algorithm, Some(0));
    SummaryJson(parser::parse(&to_json_line(&summary)).expect("the summary is JSON"))
}

/// Runs a scenario with the top-level JSON `fields`, and returns its summary. The script performs `actions` in order,
/// one every 200 ms, and the run ends 199 ms after the last.
pub fn play_actions(fields: &str, actions: &[&str]) -> SummaryJson {
    let entry = |(step, action)| format!(r#"{{ "at": "{}ms", {action} }}"#, 200 * step);
    let script: Vec<String> = (1_u64..).zip(actions).map(entry).collect();
    play(&format!(r#"{{ {fields}, "script": [ {} ] }}"#, script.join(", ")), 200 * (actions.len() as u64 + 1) - 1)
}

/// Plays a scenario file and returns the JSON lines that `conclave-cli run --events` would print.
pub fn event_lines(document: &str, until_ms: Micros) -> String {
    let recording = parse_scenario(document).unwrap_or_else(|errors| panic!("{document}\n{errors:?}"));
    let until = Moment { at: until_ms * MILLISECOND, steps: u64::MAX };
    export_json_lines(&recording, until).expect("valid scenario").text
}

impl SummaryJson {
    /// The value at a path such as `nodes.0.role`, as text. Empty if the path does not exist.
    pub fn get(&self, path: &str) -> String {
        let mut current = Some(&self.0);
        for name in path.split('.') {
            current = current.and_then(|json| match &json.value {
                Value::List(items) => name.parse::<usize>().ok().and_then(|index| items.get(index)),
                _ => json.member(name).map(|member| &member.json),
            });
        }
        current.map_or_else(String::new, to_text)
    }

    /// The number at a dot-separated JSON path, such as `leaders.0.node`, or 0 if there is none.
    pub fn number(&self, path: &str) -> u64 {
        self.get(path).parse().unwrap_or(0)
    }

    /// How many messages of this kind were sent.
    pub fn sent_count(&self, kind: &str) -> u64 {
        self.number(&format!("messages.{kind}.sent"))
    }

    /// The numbers of the nodes that have this role.
    pub fn nodes_with_role(&self, role: &str) -> Vec<u64> {
        let roles = (0..25).map(|index| (index + 1, self.get(&format!("nodes.{index}.role"))));
        roles.filter(|(_, actual)| actual == role).map(|(number, _)| number).collect()
    }

    /// The node number of each leader, in order of election.
    pub fn leader_history(&self) -> Vec<u64> {
        (0..40).map_while(|index| self.get(&format!("leaders.{index}.node")).parse().ok()).collect()
    }

    pub fn node_field(&self, number: u64, field: &str) -> String {
        self.get(&format!("nodes.{}.{field}", number - 1))
    }

    pub fn node_fields<const N: usize>(&self, number: u64, fields: [&str; N]) -> [String; N] {
        fields.map(|field| self.node_field(number, field))
    }

    pub fn assert_no_violations(&self) -> &SummaryJson {
        assert_eq!(self.get("broken"), "");
        self
    }
}

fn to_text(json: &Json) -> String {
    match &json.value {
        Value::Null => "null".into(),
        Value::Bool(flag) => flag.to_string(),
        Value::Number(text) | Value::String(text) => text.clone(),
        Value::List(items) => items.iter().map(to_text).collect::<Vec<String>>().join(" "),
        Value::Map(members) => members.iter().map(|member| to_text(&member.json)).collect::<Vec<String>>().join(" "),
    }
}
