//! A scenario file comes back as it was written, and keeps its fields when the run changes.

use super::*;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::{Figure, Trigger};
use conclave_engine::sim::{Pcg, ShortText};
use conclave_formats::document::{Rewrite, format_scenario_json, parse_scenario, scenario_schema};
use conclave_formats::figure_draft::{actions_as_script, as_figure, code_block, figure_text};
use conclave_formats::syntax::parser::{self, Json, Value};
use conclave_formats::syntax::to_json_line;
use conclave_state::timeout_tuning::{Timeout, replay};
use conclave_test_support::repo::{entries, path, read};

const STORY: &str = r#"# Who wins?
algorithm: raft
nodes: [alice, bob, carol]   # three are enough
first_leader: bob

script:
  # The calm before
  - { when: elected, caption: "bob leads." }
  - wait: 1s
    crash: leader   # the point
    caption: Nobody leads.
  - { wait: 2s, restart: leader }
until: 6s
# The end
"#;

/// A value for each field of the schema, by its standard name. Fields in one group exclude each other.
const SAMPLES: &[&[(&str, &str)]] = &[
    &[("$schema", "scenario.schema.json")],
    &[("title", "'A title: quoted'")],
    &[("about", "Größe")],
    &[("nodes", "[a, b, c]")],
    &[("names", "{ store: disk }")],
    &[("regions", "{ east: [1, 2], west: [3] }")],
    &[("seed", "12"), ("first_leader", "3")],
    &[("until", "7.5s")],
    &[("network", "\n  latency: [5ms, 0.015s] # fast")],
    &[("pauses", "{ every: 1min, length: 20ms }")],
    &[("work", "{ job: database }")],
    &[("store", "{ fencing: on }")],
    &[("links", "\n- { from: 1, to: 2, latency: 12ms }")],
    &[("initial", "{ 1: { disk_time: 1ms } }")],
    &[("faults", "[crash, pause]")],
    &[("script", "\n  - { at: 1s, caption: Calm. }\n  # Now\n  - { wait: 1s, pause: 1 }\n  - { wait: 1s, resume: 1 }")],
    &[("figure", "{ show: [terms] }")],
    &[("interventions", "[{ at: 2500ms, isolate: 1 }]")],
    &[("x-notes", "[anything]")],
];

/// Each algorithm's own fields. The web app never reads `code_file`, and tests of custom code need its engine.
const ALGORITHMS: &[&[(&str, &str)]] = &[
    &[("algorithm", "raft"), ("settings", "{ heartbeat: 50ms, pre_vote: true }"), ("without", "[R-5]")],
    &[("algorithm", "bully"), ("ids", "[4, 7, 9]")],
    &[("algorithm", "kafka"), ("app", "true")],
];
const UNTESTED: [&str; 2] = ["code", "code_file"];

fn opened(text: &str) -> OpenRun {
    let mut run = raft();
    let recording = parse_scenario(text).unwrap_or_else(|errors| panic!("{text}{errors:?}"));
    run.open_file(recording, text, SeekTarget::START).expect("a valid run");
    run
}

fn reloaded(run: &OpenRun) -> OpenRun {
    let mut restored = raft();
    assert!(restored.restore(&run.serialize("#/play"), "#/play", false));
    restored
}

fn figure(run: &OpenRun) -> (Recording, String) {
    let figure = as_figure(run.recording(), actions_as_script(run.recording()).as_deref());
    let text = figure_text(&figure, run.source()).text;
    (figure, text)
}

/// Checks that the run's file describes the run, and returns that file.
#[track_caller]
fn checked_text(run: &OpenRun) -> String {
    let text = reloaded(run).exported_file().text;
    let parsed = parse_scenario(&text).unwrap_or_else(|errors| panic!("{text}{errors:?}"));
    assert_eq!(format_scenario_json(&parsed), format_scenario_json(run.recording()), "{text}");
    text
}

fn field(text: &str, name: &str) -> Option<String> {
    parser::parse(text).expect("a document").member(name).map(|member| to_json_line(&member.json))
}

fn random_file(rng: &mut Pcg) -> Vec<(&'static str, &'static str)> {
    let mut pick = |count: usize| rng.between(0, count as u64 - 1) as usize;
    let mut fields = ALGORITHMS[pick(ALGORITHMS.len())].to_vec();
    let has_app = fields.iter().any(|(name, _)| *name == "app");
    let is_raft = fields[0].1 == "raft";
    for group in SAMPLES {
        let (name, value) = group[pick(group.len())];
        let applies = match name {
            "work" | "store" | "names" => !has_app,
            "first_leader" | "initial" => is_raft,
            _ => true,
        };
        if name == "nodes" || applies && pick(3) > 0 {
            fields.insert(pick(fields.len() + 1), (name, value));
        }
    }
    fields
}

#[test]
fn the_samples_cover_the_schema() {
    let schema = parser::parse(&scenario_schema()).expect("JSON");
    let Some(Json { value: Value::Map(fields), .. }) = schema.member("properties").map(|it| &it.json) else { panic!() };
    let sampled: Vec<&str> = SAMPLES.iter().chain(ALGORITHMS).flat_map(|group| group.iter().map(|it| it.0)).collect();
    assert!(fields.len() > 20);
    for name in fields.iter().map(|field| conclave_formats::document::aliases::standard(&field.name)) {
        assert!(sampled.contains(&name) || UNTESTED.contains(&name), "{name} needs a sample");
    }
}

#[test]
fn every_field_survives_a_reload_an_action_and_a_figure() {
    for seed in 0..24 {
        let fields = random_file(&mut Pcg::new(seed, 0));
        let yaml: String = fields.iter().map(|(name, value)| format!("# About {name}\n{name}: {value}\n")).collect();
        let json = to_json_line(&parser::parse(&yaml).expect("YAML"));
        for text in [yaml.replace('\n', "\r\n"), json, yaml] {
            let mut run = opened(&text);
            assert_eq!(checked_text(&run), text);
            run.seek(4 * SECOND);
            run.apply_action(crash(2));
            let (figure, figure_text) = figure(&reloaded(&run));
            assert_eq!(parse_scenario(&figure_text).expect("a figure"), figure);
            for (written, changed) in
                [(checked_text(&run), ["interventions"; 2]), (figure_text, ["interventions", "script"])]
            {
                for (name, _) in fields.iter().filter(|(name, _)| !changed.contains(name)) {
                    assert_eq!(field(&written, name), field(&text, name), "{name} in\n{written}");
                }
                assert_eq!(written.matches('#').count(), text.matches('#').count(), "{written}");
                assert_eq!(written.matches("wait").count(), text.matches("wait").count(), "{written}");
            }
        }
    }
}

#[test]
fn every_bundled_file_keeps_its_lines() {
    let names = |folder| entries(path(folder)).map(move |file| format!("{folder}/{}", file.file_name().display()));
    let names = names("assets/figures").chain(names("docs/examples"));
    let texts = names.filter(|name| name.ends_with(".yaml")).map(|name| read(&name));
    let texts: Vec<String> = texts.filter(|text| parse_scenario(text).is_ok()).collect();
    assert!(texts.len() > 15);
    for text in texts {
        let mut run = opened(&text);
        assert!(figure(&run).1.starts_with(&text), "{text}");
        if run.recording().actions.is_empty() {
            run.seek(90 * SECOND);
            run.apply_action(crash(1));
            assert!(checked_text(&run).starts_with(&text), "{text}");
        }
    }
}

#[test]
fn an_action_is_appended_and_undoing_it_restores_the_file() {
    let mut run = opened(STORY);
    run.seek(5 * SECOND);
    run.apply_action(crash(1));
    assert_eq!(checked_text(&run), format!("{STORY}interventions:\n  - {{ at: 5s, crash: alice }}\n"));
    let scripted = STORY.replace("until", "  - { at: 5s, crash: alice }\nuntil") + "figure: {}\n";
    assert_eq!(figure(&run).1, scripted);
    run.undo();
    assert_eq!(run.file().text, STORY);
}

#[test]
fn editing_a_caption_changes_only_its_entry() {
    let mut run = opened(STORY);
    let mut captions = run.recording().scenario.captions.clone();
    captions[0].text = "New".into();
    run.set_figure(captions, Some(Figure::default()));
    assert_eq!(checked_text(&run), STORY.replace("\"bob leads.\"", "New") + "figure: {}\n");
}

#[test]
fn the_first_caption_keeps_a_wait() {
    let text = "algorithm: raft\nscript:\n  - { at: 1s, crash: leader }\n  - { wait: 1s, restart: leader }\n";
    let mut run = opened(text);
    let mut scenario = run.recording().scenario.clone();
    scenario.add_caption_at(3 * SECOND, "Back");
    run.set_figure(scenario.captions, None);
    assert_eq!(run.file().text, format!("{text}  - {{ at: 3s, caption: Back }}\n"));
}

#[test]
fn fields_that_an_action_has_made_untrue_are_kept_but_disabled() {
    let mut run = opened(STORY);
    assert_eq!(run.file().notice(), None);
    run.apply_action(crash(2));
    assert_eq!(run.file().rewrites, [Rewrite::FixedWaits, Rewrite::FixedSeed]);
    let text = checked_text(&run);
    assert_eq!(field(&text, "x-first_leader").as_deref(), Some("\"bob\""));
    assert!(text.contains("x-wait: 1s") && text.contains("# The calm before") && text.contains("until: 6s"), "{text}");
}

/// The line below each of `comments`, without its indentation.
fn lines_below<'a>(text: &'a str, comments: &[&str]) -> Vec<&'a str> {
    let below = |comment: &&str| text.split_once(&format!("{comment}\n"))?.1.lines().next();
    comments.iter().map(|comment| below(comment).unwrap_or_else(|| panic!("{comment} in\n{text}")).trim()).collect()
}

#[test]
fn the_comment_of_a_rewritten_line_moves_above_it() {
    let story = STORY.replace("first_leader: bob", "first_leader: bob # Bob's turn");
    let mut run = opened(&story.replace("Nobody leads.", "\"We're # 1\" # a joke"));
    run.apply_action(crash(2));
    let text = checked_text(&run);
    assert_eq!(text.matches('#').count(), story.matches('#').count() + 2, "{text}");
    let below = lines_below(&text, &["# Bob's turn", "# the point", "# a joke"]);
    assert_eq!(below[..2], ["x-first_leader: bob", "# a joke"]);
    assert!(below[2].contains("crash: leader"), "{text}");
}

#[test]
fn json_keeps_its_comments_when_a_field_changes() {
    let json = r#"// Mine
{
  "algorithm": "raft",
  "x-site": "http://example.com",
  "nodes": 3, // few
  /* The network
     is slow */
  "network": { "latency": "30ms" }
}"#;
    for text in [json.to_owned(), json.replace('\n', "\r\n")] {
        let mut run = opened(&text);
        run.change_setup(run.setup().clone().with_nodes(7));
        let text = checked_text(&run);
        let below = lines_below(&text, &["// Mine", "// few", "is slow */"]);
        assert_eq!(below[..2], ["{", "\"nodes\":7,"]);
        assert!(below[2].starts_with("\"network\""), "{text}");
        assert_eq!(text.matches("example.com").count(), 1);
        assert_eq!(run.file().rewrites, []);
    }
}

#[test]
fn the_file_stays_with_its_run() {
    let mut run = opened(STORY);
    run.reset();
    assert_eq!(run.file().text, STORY);
    let edited = "algorithm: bully # other\n";
    run.apply_edit(&parse_scenario(edited).unwrap(), edited).unwrap();
    run.undo();
    assert_eq!(run.file().text, STORY);
    run.redo();
    run.change_setup(run.setup().clone().with_nodes(7));
    assert_eq!(run.file().text, format!("{edited}nodes: 7\n"));
    run.change_setup(setup("raft"));
    assert_told(&mut run, "without your scenario file");
    assert!(run.source().is_none());
}

#[test]
fn a_link_keeps_the_end_of_the_story() {
    let mut run = raft();
    let link = conclave_formats::link::ShareLink::parse(&opened(STORY).link().encode()).unwrap();
    run.open_link(&link, 0, None).unwrap();
    assert_eq!(run.recording().story_end(), Some(6 * SECOND));
    run.seek(7 * SECOND);
    run.apply_action(crash(1));
    assert_eq!(run.recording().story_end(), None);
}

#[test]
fn a_pasted_file_loses_only_what_surrounds_it() {
    let quoted: String = STORY.lines().map(|line| format!("> {line}\n")).collect();
    for pasted in [format!("Try this:\n\n```yaml\n{STORY}```\nBye"), code_block(STORY.trim_end()), quoted] {
        assert_eq!(opened(&pasted).file().text, STORY);
    }
}

#[test]
fn a_wait_follows_its_event_when_the_run_restarts_with_another_timeout_or_seed() {
    let text = r#"algorithm: raft
script:
  - { at: 2s, crash: leader }
  - { when: elected, caption: "{leader} takes over" }
  - { wait: 300ms, request: x=1 } # to the new leader
  - { wait: 1s, restart: leader }
"#;
    let slide_timeout: fn(&mut OpenRun) = |run| {
        let longest = Timeout::of(run.sim()).unwrap().choices(&run.setup().scenario).pop().unwrap();
        let replay = replay(run.recording(), run.source(), &longest, 0).unwrap();
        run.replay_variant(replay.recording, replay.from);
    };
    let change_seed: fn(&mut OpenRun) = |run| {
        let mut setup = run.setup().clone();
        setup.scenario.seed += 1;
        run.change_setup(setup);
    };
    let mut run = opened(text);
    for change in [slide_timeout, change_seed, slide_timeout] {
        let mut changed = reloaded(&run);
        change(&mut changed);
        assert!(checked_text(&changed).contains(text.strip_prefix("algorithm: raft\n").unwrap()));
        assert_eq!(changed.file().rewrites, []);
        assert_ne!(changed.setup().scenario.script, opened(text).setup().scenario.script);
        run = changed;
    }
}

#[test]
fn the_users_write_follows_the_leader_that_the_retimed_script_elects() {
    let text = STORY.replace("[alice, bob, carol]", "[alice, bob, carol, dan, eve]");
    let mut run = opened(&text);
    run.seek(5 * SECOND);
    run.apply_action(Fault::Write(ShortText::new("x=1").unwrap(), Target::Process(run.leader().unwrap())));
    let original = run.recording().clone();
    for timeout in Timeout::of(run.sim()).unwrap().choices(&original.scenario).iter().skip(3) {
        let recording = replay(&original, run.source(), timeout, 0).unwrap().recording;
        let write = recording.actions[0].clone();
        run.replay_variant(recording, write.at);
        assert_eq!(write.fault, Fault::Write(ShortText::new("x=1").unwrap(), Target::Process(run.leader().unwrap())));
        assert_eq!(run.file().rewrites.iter().find(|&&it| it != Rewrite::FixedSeed), None, "{timeout:?}");
    }
}

#[test]
fn a_renamed_node_changes_only_its_name_in_the_file() {
    let text = STORY.replace("crash: leader", "crash: bob").replace("restart: leader }", "restart: bob } # again");
    let mut run = opened(&text);
    let renamed = text.replace(": bob", ": bert").replace(" bob,", " bert,");
    run.change_setup(Setup::from_scenario(parse_scenario(&renamed).unwrap().scenario));
    let text = checked_text(&run);
    assert_eq!(run.file().rewrites, []);
    assert_eq!(to_json_line(&parser::parse(&text).unwrap()), to_json_line(&parser::parse(&renamed).unwrap()));
    for (comment, subject) in [("# the point", "crash:"), ("# again", "restart:")] {
        let lines: Vec<&str> = text.lines().skip_while(|line| !line.contains(comment)).take(2).collect();
        assert!(lines.concat().contains(subject), "{text}");
    }
}

#[test]
fn a_new_caption_fixes_only_the_wait_below_it_and_comments_stay_with_their_entries() {
    let text = r#"# Drill
algorithm: raft
nodes: 5
script:
  - { when: elected, caption: "{leader} leads" } # opener
  - { wait: 1s, isolate: leader } # switch dies
  - { when: elected, caption: "new one" }
  - { wait: 500ms, heal: true } # fixed
"#;
    let mut run = opened(text);
    let mut scenario = run.recording().scenario.clone();
    scenario.add_caption_at(800_000, "All calm");
    run.set_figure(scenario.captions, None);
    let text = checked_text(&run);
    assert!(lines_below(&text, &["# switch dies"])[0].ends_with("isolate: leader, x-wait: 1s }"), "{text}");
    assert!(text.ends_with("  - { wait: 500ms, heal: true } # fixed\n"), "{text}");

    let mut scenario = run.recording().scenario.clone();
    let Trigger::At(healed, _) = scenario.script[1].trigger else { panic!("a fixed time") };
    scenario.add_caption_at(healed - 1000, "Almost");
    run.set_figure(scenario.captions, None);
    let text = checked_text(&run);
    let below = lines_below(&text, &["# switch dies", "# fixed"]);
    assert!(below[0].contains("isolate: leader") && below[1].contains("heal: true"), "{text}");
}

#[test]
fn a_setup_change_says_that_it_leaves_the_users_actions() {
    let mut run = raft();
    run.apply_action(crash(1));
    run.change_setup(run.setup().clone().with_nodes(7));
    assert_told(&mut run, "without your actions");
}

#[test]
fn a_caption_at_the_same_instant_as_its_action_keeps_its_own_entry() {
    let end = "  # C\n  - { wait: 0s, caption: Same time } # tail\n  - { wait: 1s, restart: leader } # D\n";
    let mut run = opened(&format!(
        "algorithm: raft\nscript:\n  - {{ at: 1s, crash: leader }}\n  - {{ wait: 1s, request: x=9 }}\n{end}"
    ));
    let mut scenario = run.recording().scenario.clone();
    scenario.add_caption_at(1_500_000, "New");
    run.set_figure(scenario.captions, None);
    let text = checked_text(&run);
    assert!(text.ends_with(end), "{text}");
    assert_eq!(run.file().rewrites, [Rewrite::FixedWaits]);

    let mut captions = run.recording().scenario.captions.clone();
    captions[1].text = "Edited".into();
    run.set_figure(captions, None);
    let text = checked_text(&run);
    assert!(text.contains("# C") && text.contains("# tail") && text.ends_with("restart: leader } # D\n"), "{text}");
}

#[test]
fn a_link_to_another_moment_of_the_same_scenario_keeps_the_file() {
    let mut run = opened(STORY);
    let link = conclave_formats::link::ShareLink::parse(&run.link().encode()).unwrap();
    run.open_link(&link, 0, Some(SeekTarget::At(3 * SECOND))).unwrap();
    assert_eq!(run.file().text, STORY);
    run.open_link(&raft().link(), 0, None).unwrap();
    assert!(run.source().is_none());
}

#[test]
fn another_algorithm_says_that_it_leaves_the_file_and_any_actions() {
    let zab = Setup::default_for(conclave_engine::scenarios::algorithm_registry::Algorithm::by_id("zab").unwrap());
    let mut run = opened(STORY);
    run.change_setup(zab.clone());
    assert_told(&mut run, "without your scenario file.");

    let mut run = opened(STORY);
    run.apply_action(crash(1));
    run.change_setup(zab);
    assert_told(&mut run, "without your scenario file and your actions.");
}
