//! Finds user-visible text that is hard-coded. The tests install a pseudo-locale in which every letter is accented, so a word in
//! plain ASCII did not come from a catalog. This is its own test binary because catalogs are global.
#![allow(clippy::disallowed_methods, reason = "reads catalogs and content files")]

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{Fault, Job, MILLISECOND, SECOND, Simulation, disabled_rule_ids};
use conclave_formats::document::parse_scenario;
use conclave_learn::lesson::walkthrough::Walkthrough;
use conclave_learn::{interview, lesson, practice, real_systems};
#[cfg(feature = "logs")]
use conclave_logs::analyze::find_tenures;
#[cfg(feature = "logs")]
use conclave_logs::pipeline::{LogFile, parse_logs};
#[cfg(feature = "logs")]
use conclave_logs::report::build_report;
use conclave_render::Theme;
use conclave_render::export::{
    ExportContext, Stylesheets, TimeSpan, export_animation, export_mermaid, export_sequence, export_snapshot,
    export_spacetime, export_transcript,
};
use conclave_test_support::sweep;
use conclave_text::headline::headline;
use conclave_text::why::{Question, explain, node_questions, run_question};
use conclave_text::{Words, catalog, describe_event, inspector, localized_scenario};
use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::sync::Once;

const LOWER_CASE: &str = "áƀçđéƒğħíĵķłɱñóþɋřšŧúṽŵẋýž";
const UPPER_CASE: &str = "ÁƁÇĐÉƑĞĦÍĴĶŁḾÑÓÞɊŘŠŦÚṼŴẊÝŽ";

/// Accents every letter outside `{placeholders}`.
fn accented(text: &str) -> String {
    let mut is_placeholder = false;
    let accent = |c: char| {
        is_placeholder = c == '{' || is_placeholder && c != '}';
        match c {
            'a'..='z' if !is_placeholder => LOWER_CASE.chars().nth(c as usize - 'a' as usize),
            'A'..='Z' if !is_placeholder => UPPER_CASE.chars().nth(c as usize - 'A' as usize),
            _ => None,
        }
        .unwrap_or(c)
    };
    text.chars().map(accent).collect()
}

fn accent_pattern(pattern: &mut Pattern<String>) {
    for element in &mut pattern.elements {
        match element {
            PatternElement::TextElement { value }
            | PatternElement::Placeable { expression: Expression::Inline(InlineExpression::StringLiteral { value }) } => {
                if !value.starts_with('\\') {
                    *value = accented(value);
                }
            }
            PatternElement::Placeable { expression: Expression::Select { variants, .. } } => {
                variants.iter_mut().for_each(|variant| accent_pattern(&mut variant.value));
            }
            PatternElement::Placeable { .. } => {}
        }
    }
}

fn install_pseudo_locale() {
    for name in catalog::NAMES {
        let source = fs::read_to_string(format!("locales/en/{name}.ftl")).expect("a catalog");
        let mut resource = fluent_syntax::parser::parse(source).expect("valid Fluent");
        for entry in &mut resource.body {
            // `rule_on` messages hold rule ids, not text.
            if let Entry::Message(message) = entry
                && !message.id.name.contains("-rule_on-")
            {
                message.value.iter_mut().for_each(accent_pattern);
            }
        }
        catalog::install("en", fluent_syntax::serializer::serialize(&resource));
    }
}

/// Process names, units, the product name and ZooKeeper terms.
const UNTRANSLATED: &[&str] = &["Store", "ms", "Conclave", "DIFF", "TRUNC", "SNAP", "czxid"];

/// Collects words that did not come from a catalog.
struct Detector {
    /// Each hard-coded word, with the first text that contained it.
    hard_coded: BTreeMap<String, String>,
    /// Words that are quoted verbatim, such as client values and IDs.
    allowed: Vec<String>,
}

impl Default for Detector {
    fn default() -> Detector {
        static INSTALLED: Once = Once::new();
        INSTALLED.call_once(install_pseudo_locale);
        Detector { hard_coded: BTreeMap::new(), allowed: Vec::new() }
    }
}

/// Replaces XML entities, whose names would count as words.
fn unescape(text: &str) -> String {
    text.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">")
}

impl Detector {
    fn scan(&mut self, context: &str, text: &str) {
        let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| word.len() > 1);
        let is_word = |word: &&str| word.chars().all(|c| c.is_ascii_alphabetic());
        let is_known = |word: &str| UNTRANSLATED.contains(&word) || self.allowed.iter().any(|allowed| allowed == word);
        let plain: Vec<&str> = words.filter(|word| is_word(word) && !is_known(word)).collect();
        for word in plain {
            self.hard_coded.entry(word.to_owned()).or_insert_with(|| format!("{context}: {text}"));
        }
    }

    /// Scans the text nodes and `aria-label` attributes of an SVG.
    fn scan_svg(&mut self, context: &str, svg: &str) {
        let body = svg.split_once("</style>").map_or(svg, |(_, body)| body);
        for part in body.split('<') {
            let (tag, text) = part.split_once('>').unwrap_or((part, ""));
            self.scan(context, &unescape(text));
            if let Some((_, label)) = tag.split_once("aria-label=\"") {
                self.scan(context, &unescape(label.split('"').next().unwrap_or_default()));
            }
        }
    }

    fn assert_clean(&self) {
        let list: Vec<String> = self.hard_coded.iter().map(|(word, location)| format!("{word}: {location}")).collect();
        assert!(list.is_empty(), "{} words do not come from a catalog:\n{}", list.len(), list.join("\n"));
    }
}

/// Scans the headline, explanations, invariant names and inspector rows for the current state.
fn scan_state(detector: &mut Detector, context: &str, words: &Words, sim: &dyn Simulation) {
    let headline = headline(words, sim);
    detector.scan(context, &headline.title);
    detector.scan(context, &headline.details);
    let mut questions = vec![run_question(sim)];
    questions.extend(sim.topology().nodes().flat_map(|process| node_questions(words, sim, process)));
    questions.extend((0..sim.invariants().len()).map(Question::Invariant));
    for question in questions {
        let explanation = explain(words, sim, question);
        detector.scan(context, &explanation.question);
        explanation.steps.iter().for_each(|step| detector.scan(context, &step.text()));
    }
    for status in sim.invariants() {
        detector.scan(context, &words.name("property", status.invariant.id));
    }
    for process in sim.topology().all() {
        let inspection = sim.inspect(process);
        for row in &inspection.rows {
            detector.scan(&format!("{context}, row {}", row.id), &words.name("row", row.id));
            detector.scan(&format!("{context}, row {}", row.id), &inspector::format_value(words, &row.value));
        }
        if let Some(quorum) = &inspection.quorum {
            detector.scan(context, &inspector::format_tally(words, quorum));
        }
    }
}

const SHEETS: Stylesheets<'static> =
    Stylesheets { tokens: include_str!("../style/tokens.css"), stage: include_str!("../style/stage.css") };

fn scan_exports(detector: &mut Detector, context: &str, recording: &Recording, player: &Player) {
    let mut origin = ExportContext::new(recording, "", SHEETS, Theme::Auto);
    // The protocol ID is not translated.
    origin.protocol = "";
    detector.scan_svg(context, &export_snapshot(player.sim(), &origin));
    let span = TimeSpan::with_defaults(None, None, player.now());
    for draw in [export_animation, export_sequence, export_spacetime] {
        if let Ok(svg) = draw(recording, span, &origin) {
            detector.scan_svg(context, &svg);
        }
    }
    if let Ok(text) = export_transcript(recording, span, &origin) {
        detector.scan(context, &text);
    }
    if let Ok(text) = export_mermaid(recording, span, &origin) {
        let labels = text.lines().filter_map(|line| line.split_once(": "));
        labels.for_each(|(_, label)| detector.scan(context, &label.replace("<br/>", " ")));
    }
}

fn scenarios() -> Vec<(String, Scenario)> {
    let builtins =
        sweep::sample(BuiltinScenario::all(), 40).map(|builtin| (builtin.id.to_owned(), localized_scenario(builtin)));
    let defaults = Algorithm::all().map(|algorithm| {
        let mut scenario = Scenario::default_view(algorithm);
        scenario.workload.job = Job::Scheduler;
        (algorithm.id().to_owned(), scenario)
    });
    builtins.chain(sweep::sample(defaults, 4)).collect()
}

/// The words in a scenario's client values and disabled rule IDs.
fn quoted_words(scenario: &Scenario) -> Vec<String> {
    let values = scenario.script.iter().filter_map(|entry| match &entry.action {
        Fault::Write(word, _) | Fault::Read(word, _) => Some(word.to_string()),
        _ => None,
    });
    let rules = disabled_rule_ids(scenario.algorithm.switches(), scenario.disabled_rule_mask()).map(Into::into);
    values
        .chain(rules)
        .flat_map(|text: String| text.split([' ', '_']).map(Into::into).collect::<Vec<String>>())
        .collect()
}

#[test]
fn text_about_runs_comes_from_catalogs() {
    let mut detector = Detector::default();
    for (id, scenario) in scenarios() {
        detector.allowed = quoted_words(&scenario);
        detector.scan(&id, &scenario.title);
        detector.scan(&id, &scenario.description);
        let words = Words::for_algorithm(scenario.algorithm.id());
        let recording = Recording::new(scenario);
        let mut player = Player::new(recording.clone()).expect("a valid scenario");
        for time in [0, 150 * MILLISECOND, SECOND, 3 * SECOND, 7 * SECOND] {
            player.seek(time);
            scan_state(&mut detector, &format!("{id} at {}", time / MILLISECOND), &words, player.sim());
        }
        for event in player.sim().history().events() {
            detector.scan(&id, &describe_event(&words, player.sim(), event).text);
        }
        scan_exports(&mut detector, &id, &recording, &player);
    }
    detector.assert_clean();
}

#[cfg(feature = "logs")]
#[test]
fn log_reports_come_from_catalogs() {
    let mut detector = Detector { allowed: vec!["etcd".into(), "UTC".into()], ..Detector::default() };
    let files: Vec<(String, Vec<u8>)> = ["n1", "n2", "n3"]
        .map(|name| (name.into(), fs::read(format!("tests/golden/logs/etcd-majority-lost/{name}.log")).expect("a log")))
        .into();
    let files: Vec<LogFile> = files.iter().map(|(name, bytes)| LogFile { name, bytes }).collect();
    let log = parse_logs(&files, 0).expect("logs of etcd");
    let report = build_report(&log, &find_tenures(&log));
    report
        .lines
        .iter()
        .map(|statement| &statement.text)
        .chain(&report.causes)
        .for_each(|line| detector.scan("a log", line));
    detector.assert_clean();
}

#[test]
fn scenario_file_errors_come_from_catalogs() {
    let mut detector = Detector::default();
    let documents = [
        "{",
        "[1, 2",
        r#"{"algorithm": "raft", "nodes": 99}"#,
        r#"{"algorithm": "raft", "seeds": 1}"#,
        r#"{"algorithm": "raft", "settings": {"heartbeat": "5"}, "wires": {"loss": "200%"}}"#,
        r#"{"algorithm": "raft", "script": [{"crash": "leader"}, {"at": "1s", "crash": "nobody"}, {"at": "1s"}]}"#,
        r#"{"algorithm": "raft", "initial": {"1": {"log": [2, 1]}}}"#,
        r#"{"algorithm": "zab", "initial": {"1": {"zxid": 3}}}"#,
        r#"{"algorithm": "paxos", "initial": {"1": {"promised": 3}}}"#,
    ];
    for document in documents {
        let errors = parse_scenario(document).map(|_| document).expect_err("invalid input");
        for error in errors {
            // Field names and values are quoted verbatim.
            let unquoted: Vec<&str> = error.message.split('"').step_by(2).collect();
            // A list of ids follows "expected one of".
            let unquoted: Vec<&str> = unquoted.iter().filter_map(|part| part.split("óñé óƒ").next()).collect();
            detector.scan(document, &unquoted.join(" "));
        }
    }
    detector.assert_clean();
}

/// Loads a content file and accents every string that its German overlay translates.
fn accented_content(path: &str) -> String {
    let read = |path: &str| -> Value {
        serde_json::from_str(&fs::read_to_string(path).unwrap_or_else(|_| panic!("no {path}"))).expect("JSON")
    };
    let mut content = read(path);
    accent_translated(&mut content, &read(&path.replace("assets/", "locales/de/content/").replace(".en.", ".")));
    content.to_string()
}

fn accent_translated(content: &mut Value, overlay: &Value) {
    match content {
        Value::String(text) if overlay.is_string() => *text = accented(text),
        Value::Object(fields) => fields.iter_mut().for_each(|(key, value)| accent_translated(value, &overlay[key])),
        Value::Array(items) => {
            for (index, item) in items.iter_mut().enumerate() {
                let by_id = item["id"].as_str().and_then(|id| overlay.get(id));
                accent_translated(item, by_id.unwrap_or(&overlay[index]));
            }
        }
        _ => {}
    }
}

fn scan_walkthrough(detector: &mut Detector, context: &str, walkthrough: &Walkthrough) {
    for stop in walkthrough.resolve_stops().unwrap_or_else(|message| panic!("{context}: {message}")) {
        detector.scan(context, &stop.title);
        detector.scan(context, &stop.caption);
    }
}

#[test]
fn values_filled_into_lessons_come_from_catalogs() {
    // The values that clients write and read in the lessons, and the name that a scenario gives its service.
    let values = ["red", "blue", "green", "apple", "pear", "etcd", "Postgres", "Redis"];
    let mut detector = Detector { allowed: values.map(String::from).to_vec(), ..Detector::default() };
    for card in
        sweep::sample(lesson::parse_index(&accented_content("assets/lessons/index.en.json")).expect("a list"), 5)
    {
        let lesson =
            lesson::parse_lesson(&accented_content(&format!("assets/lessons/{}.en.json", card.id))).expect("a lesson");
        scan_walkthrough(&mut detector, &card.id, &lesson.walkthrough);
        let teacher = &lesson.teacher;
        let answers = teacher.questions.iter().flat_map(|(question, explanation)| [question, explanation]);
        let all = teacher.goals.iter().chain(&teacher.mistakes).chain(&teacher.omissions).chain(answers);
        all.chain([&card.title, &card.about, &teacher.free_play]).for_each(|text| detector.scan(&card.id, text));
    }
    for card in
        sweep::sample(real_systems::parse_index(&accented_content("assets/wild/index.en.json")).expect("a list"), 5)
    {
        let system = real_systems::parse_system(&accented_content(&format!("assets/wild/{}.en.json", card.id)))
            .expect("a system");
        system
            .case_studies
            .iter()
            .for_each(|case_study| scan_walkthrough(&mut detector, &card.id, &case_study.walkthrough));
        // Product names and citations are not translated.
        let all = [&card.about, &system.kind, &system.election, &system.fencing, &system.risks, &system.incident];
        all.into_iter().chain([&system.failover, &system.based_on]).for_each(|text| detector.scan(&card.id, text));
        system.simplifications.iter().for_each(|text| detector.scan(&card.id, text));
    }
    let index = interview::parse_index(&accented_content("assets/interview/index.en.json")).expect("a book");
    for card in sweep::sample(index.questions, 5) {
        let question =
            interview::parse_card(&accented_content(&format!("assets/interview/{}.en.json", card.id))).expect("a card");
        scan_walkthrough(&mut detector, &card.id, &question.walkthrough);
        let all =
            question.hints.iter().chain(&question.points).chain(question.follow_ups.iter().flat_map(|(q, a)| [q, a]));
        all.chain([&question.question, &question.strong_answer, &question.misconception])
            .for_each(|text| detector.scan(&card.id, text));
    }
    let situations =
        practice::parse_situations(&accented_content("assets/lessons/practice.en.json")).expect("situations");
    for n in 0..sweep::size(4, 40) {
        let Ok(generated) = practice::generate(&situations, "", 0, n) else { continue };
        detector.scan("practice", &generated.intro);
        let question = generated.question;
        detector.scan("practice", &question.prompt);
        question
            .choices
            .iter()
            .flat_map(|text| [&text.label, &text.detail, &text.feedback])
            .for_each(|text| detector.scan("practice", text));
        question.causes.iter().for_each(|(_, step)| detector.scan("practice", step));
    }
    detector.assert_clean();
}

#[test]
fn hard_coded_english_is_detected() {
    let mut detector = Detector::default();
    detector.scan("here", "ɱářķéđ N1 Store 12 ms");
    assert!(detector.hard_coded.is_empty());
    detector.scan_svg("here", "<svg><text class=\"a\">Nobody leads</text></svg>");
    assert_eq!(detector.hard_coded.keys().collect::<Vec<_>>(), ["Nobody", "leads"]);
}
