//! URL parsing, as shared by the web app, embeds and the CLI, including URLs that were mangled in transit.

use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::{FAULT_SCHEDULES, Scenario};
use conclave_engine::sim::{FencingMode, Job, SECOND};
use conclave_formats::Setup;
use conclave_formats::link::{LinkError, ShareLink};
use conclave_formats::url::{
    AppRoute, Comparison, Controls, LabRoute, LearnPage, Page, RouteError, RunSpec, SPURIOUS_LIMITS, SharedTab,
    TrialId, Url, ViewOptions,
};
use conclave_render::Theme;
use proptest::prelude::*;

fn parse_setup(text: &str) -> Setup {
    let route = AppRoute::parse(text);
    assert_eq!(route.errors, [], "{text}");
    match route.page {
        Page::Play(run) | Page::Embed(run) => run.setup(),
        page => panic!("{text}: {page:?}"),
    }
}

fn golden_links() -> Vec<&'static str> {
    include_str!("../../../../tests/golden/links.txt")
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .collect()
}

fn error_messages(text: &str) -> Vec<String> {
    AppRoute::parse(text).errors.iter().map(RouteError::message_with_fallback).collect()
}

#[test]
fn handwritten_urls_select_a_run() {
    let split_vote = BuiltinScenario::by_id("raft-split-vote").expect("a built-in scenario");
    for text in [
        "?alg=raft&scenario=split-vote",
        "#/play/raft?scene=raft-split-vote",
        "https://example.org/conclave/index.html?scene=split-vote",
        "https://example.org/conclave/#/embed/raft?scenario=split-vote&n=5",
        "/play/raft?scene=split-vote",
        "#/play/raft/split-vote",
        "#/embed/raft/raft-split-vote/",
        "https://example.org/conclave/#/play/raft-split-vote?t=2s",
        "scene=raft-split-vote",
    ] {
        assert_eq!(parse_setup(text), Setup::from_builtin(split_vote), "{text}");
    }
    let custom = parse_setup("#/play/zk?n=3&seed=7&timing=herd&job=scheduler&fencing=off");
    let Scenario { algorithm, nodes, seed, preset, workload: work, store: guard, .. } = custom.scenario;
    assert_eq!((algorithm.id(), nodes, seed, preset), ("zookeeper", 3, 7, "herd"));
    assert_eq!((work.job, guard.fencing), (Job::Scheduler, FencingMode::Off));
    // Query parameters before the fragment apply too, but those in the fragment take precedence.
    assert_eq!(parse_setup("?n=4&seed=9#/play/bully?seed=3").scenario.nodes, 4);
    assert_eq!(parse_setup("?n=4&seed=9#/play/bully?seed=3").scenario.seed, 3);
}

#[test]
fn an_unknown_tab_is_reported_and_the_others_open() {
    let route = AppRoute::parse("#/play/raft?tab=log,report,fencing");
    assert_eq!((route.view.tabs, route.errors.len()), (vec![SharedTab::Log, SharedTab::Fencing], 1));
    assert_eq!(AppRoute::parse("#/play/raft").view.tabs, []);
}

#[test]
fn every_page_accepts_the_same_view_parameters() {
    for page in ["play/raft", "embed/raft", "compare/raft+bully", "learn/heartbeats/2", "lab/figure-16"] {
        let view = AppRoute::parse(&format!("#/{page}?t=2.5s&speed=0.05&theme=dark&lang=en&lock=1&present=1&x=y")).view;
        let at = Some(SeekTarget::At(2_500_000));
        let expected = ViewOptions {
            start: at,
            speed: Some((5, 100)),
            theme: Some(Theme::Dark),
            presentation: true,
            locked: true,
            language: Some("en".into()),
            ..ViewOptions::default()
        };
        assert_eq!(view, expected, "{page}");
    }
    let embed = AppRoute::parse(
        "?caption=first#/embed/raft?stop=1400&loop=1&controls=play&caption=A%20split+vote:%201%2B1.&show=store%2C+say&autoplay=1",
    );
    assert_eq!(embed.errors, []);
    assert_eq!((embed.view.stop, embed.view.looping, embed.view.controls), (Some(1_400_000), true, Controls::Minimal));
    assert_eq!(embed.view.caption.as_deref(), Some("A split vote: 1+1."));
    assert!(
        embed.view.shows("store", false) && !embed.view.shows("log", true) && ViewOptions::default().shows("log", true)
    );
}

#[test]
fn invalid_parameters_are_reported_and_fall_back_to_defaults() {
    let seed = Setup::default_for(Algorithm::by_id("raft").expect("raft")).scenario.seed;
    assert_eq!(
        error_messages("?alg=raft&n=77&seed=x&t=soon&speed=fast&theme=pink&lang=x&timing=fastest&scene=none&what=ever"),
        [
            "scene=none is not valid; using no value instead.",
            "n=77 is not valid; using 5 instead.",
            "timing=fastest is not valid; using wide instead.",
            &format!("seed=x is not valid; using {seed} instead."),
            "t=soon is not valid; using the start of the run instead.",
            "speed=fast is not valid; using the default speed instead.",
            "theme=pink is not valid; using auto instead.",
            "lang=x is not valid; using en instead.",
        ]
    );
    assert_eq!(error_messages("#/play/craft"), ["algorithm=craft is not valid; using raft instead."]);
    assert_eq!(error_messages("#/play/raft/split-vet"), ["scenario=split-vet is not valid; using no value instead."]);
    assert_eq!(error_messages("#/plya/raft"), ["There is no page named \"plya\". Showing the Play page instead."]);
    assert_eq!(error_messages("#/embed/raft?controls=all&show=everything&loop=1").len(), 3);
    assert_eq!(
        error_messages("#/compare/raft+paxso/crsh"),
        ["algorithm=paxso is not valid; using bully instead.", "faults=crsh is not valid; using minority instead."]
    );
    assert_eq!(
        error_messages("#/lab/wide-area?seeds=9..1"),
        ["seeds=9..1 is not a valid seed range. Use a range such as 1..1000."]
    );
    assert_eq!(
        error_messages("#/play/raft?lab=figure-16&case=1"),
        ["The URL does not identify a run in this experiment."]
    );
    assert_eq!(AppRoute::parse("#s=1.AAAA").errors, [RouteError::Link(LinkError::Corrupted)]);
    let hostile =
        format!("#/embed/raft?caption={}&stop={}&speed={}", "%00%0a<b>".repeat(400), "9".repeat(400), "1/".repeat(99));
    let route = AppRoute::parse(&hostile);
    assert!(route.view.caption.is_some_and(|caption| caption.chars().count() <= 120 && !caption.contains('\0')));
    assert!(route.errors.iter().all(|problem| problem.message_with_fallback().len() < 120));
}

#[test]
fn shared_runs_open_on_a_page_that_supports_them() {
    let [raft, zab] = [Algorithm::by_id("raft"), Algorithm::by_id("zab")]
        .map(|algorithm| Scenario::default_view(algorithm.expect("a known algorithm")));
    let link = ShareLink::from_recording(Recording::new(raft.clone()), SECOND);
    let pair = ShareLink {
        shared: conclave_formats::link::SharedRun::Pair(Box::new([raft, zab]), Vec::new()),
        ..link.clone()
    };
    let (link, pair) = (link.encode(), pair.encode());
    assert!(matches!(AppRoute::parse(&format!("#s={pair}")).page, Page::Compare(_, Some(_))));
    assert_eq!(AppRoute::parse(&format!("#/compare/raft+zab/none?s={link}")).errors, [RouteError::NotAPair]);
    let embedded = AppRoute::parse(&format!("#/embed/raft?s={pair}"));
    assert!(matches!(embedded.page, Page::Embed(RunSpec::Shared(_))) && embedded.errors == [RouteError::PairInEmbed]);
}

/// Variants of a URL as altered by email, chat tools, documents and desktop shortcuts.
fn mangled_variants(clean: &str) -> Vec<String> {
    let encoded = percent_encoding::utf8_percent_encode(clean, percent_encoding::NON_ALPHANUMERIC).to_string();
    let fragment = clean.split_once('#').map_or(clean, |(_, fragment)| fragment);
    let encoded_delimiters = fragment.replace('/', "%2F").replace('?', "%3F").replace('=', "%3D").replace('&', "%26");
    let middle = clean.len() * 2 / 3;
    let mut variants = vec![
        encoded.clone(),
        percent_encoding::utf8_percent_encode(&encoded, percent_encoding::NON_ALPHANUMERIC).to_string(),
        format!("https://example.org/#{encoded_delimiters}"),
        format!("https://example.org/#{}", encoded_delimiters.replace('%', "%25")),
        clean.replace('&', "&amp;"),
        format!("<{clean}>"),
        format!("\u{feff}  {clean}\r\n"),
        format!("{}\n{}", &clean[..middle], &clean[middle..]),
        format!("> {}\r\n> {}", &clean[..middle], &clean[middle..]),
        format!("[InternetShortcut]\r\nIconIndex=0\r\nURL={clean}\r\n"),
        format!("https://redirect.example/?q={encoded}"),
        clean.replace('#', "#\u{200b}"),
        format!("{}=\r\n{}", &clean[..12], clean[12..].replace('=', "=3D")),
        format!("https://guard.example/v3/__{}__;Iw!!x!y$", clean.replacen('#', "*", 1)),
    ];
    let suffixes =
        [".", ",", ")", ").", ">", "\"", "”", "'", "\u{200b}", "%E2%80%8B", "%3E", "%22", "\n", "%20", "…", "!"];
    variants.extend(suffixes.map(|suffix| format!("{clean}{suffix}")));
    variants
}

#[test]
fn urls_survive_mangling_in_transit() {
    let mut clean: Vec<String> =
        golden_links().iter().map(|link| format!("https://example.org/a/#/play/raft?s={link}")).collect();
    clean.extend(golden_links().iter().map(|link| format!("https://example.org/#s={link}")));
    clean.extend(
        [
            "#/play/raft?scene=raft-split-vote&t=2.5s",
            "#/compare/raft+bully/crash?fencing=on,off&t=2300",
            "#/learn/interview/fencing-token",
            "#/learn/heartbeats/2",
            "#/learn/teachers",
            "#/learn/teachers/lecture",
            "#/lab/wide-area?table=1&seeds=1..200",
            "#/embed/zab?n=3&seed=4&stop=1400&theme=dark",
        ]
        .map(|fragment| format!("https://example.org/conclave/{fragment}")),
    );
    for clean in clean {
        let expected = AppRoute::parse(&clean);
        assert_eq!(expected.errors, [], "{clean}");
        for text in mangled_variants(&clean) {
            assert!(Url::looks_like_url(&text), "{text}");
            assert_eq!(AppRoute::parse(&text), expected, "{text}");
        }
    }
    let Page::Compare(comparison, None) = AppRoute::parse("#/compare/raft%2Bbully").page else { panic!("two runs") };
    assert_eq!(comparison.sides.map(|(algorithm, _)| algorithm.id()), ["raft", "bully"]);
}

#[test]
fn urls_are_extracted_from_surrounding_text() {
    let clean = "https://example.org/conclave/#/play/zab?n=3&seed=4";
    let escaped = clean.replace('&', "&amp;");
    for text in [
        format!("Hi,\n\nlook at this: {clean}.\n\nBest, Ada"),
        format!("[the run]({clean})"),
        format!("<a href=\"{escaped}\">{escaped}</a>"),
        format!("<plist version=\"1.0\"><dict><key>URL</key><string>{escaped}</string></dict></plist>"),
    ] {
        assert_eq!(Url::find_in_text(&text).as_deref(), Some(clean), "{text}");
    }
    for text in [
        "algorithm: raft\n# from https://example.org/#/play/raft",
        "https://a.example/#/play/raft https://a.example/#/play/zab",
    ] {
        assert_eq!(Url::find_in_text(text), None, "{text}");
    }
}

#[test]
fn bare_link_payloads_are_accepted() {
    for link in golden_links() {
        let expected = ShareLink::parse(link).expect("a golden link");
        for text in
            [link.to_owned(), format!("{link}."), format!("\"{link}\""), format!(" {link}\n"), format!("s={link}")]
        {
            assert!(Url::looks_like_url(&text), "{text}");
            assert_eq!(ShareLink::parse(&text).as_ref(), Ok(&expected), "{text}");
        }
        let truncated = &link[..link.len() - 3];
        assert_eq!(ShareLink::parse(truncated), Err(LinkError::Corrupted));
    }
    for document in [
        "{\"algorithm\": \"raft\"}",
        "{ \"about\": \"https://example.org/#/play/raft\" }",
        "",
        "raft-split-vote",
        "See #/play for more",
    ] {
        assert!(!Url::looks_like_url(document), "{document}");
    }
}

fn any_page() -> impl Strategy<Value = Page> {
    let algorithm = || prop::sample::select(Algorithm::all().collect::<Vec<_>>());
    let builtin_index = 0..BuiltinScenario::all().count();
    let custom = (algorithm(), 1..=25u8, any::<u64>()).prop_map(|(algorithm, nodes, seed)| {
        let preset = algorithm.presets()[0];
        Setup { scenario: Scenario::new(algorithm), builtin: None }
            .with_preset(preset)
            .with_nodes(nodes)
            .with_seed(seed)
    });
    let builtins = (builtin_index, any::<u64>()).prop_map(|(index, seed)| {
        let builtin = BuiltinScenario::all().nth(index).expect("a valid index");
        Setup::from_builtin(builtin).with_seed(seed)
    });
    let run = prop_oneof![custom, builtins].prop_map(RunSpec::New).boxed();
    let fencing = || prop::sample::select(vec![FencingMode::Off, FencingMode::Auto, FencingMode::On]);
    let sides = [(algorithm(), fencing()), (algorithm(), fencing())];
    let comparison = (
        sides,
        prop::sample::select(FAULT_SCHEDULES.to_vec()),
        prop::option::of(1..=25u8),
        prop::option::of(1..u64::MAX),
        any::<bool>(),
    )
        .prop_map(|(sides, schedule, nodes, seed, is_synchronized)| {
            let schedule = Some(schedule);
            Page::Compare(Comparison { sides, schedule, nodes, seed, is_synchronized }, None)
        });
    let lab = || {
        let seeds =
            prop::option::of((0..1_000_000u64, 0..200_000u64).prop_map(|(first, extra)| (first, first + extra)));
        let overrides = prop::collection::vec(("[a-z]{1,8}[.][a-z_]{1,8}", any::<String>()), 0..3);
        let answer = (prop::option::of(any::<u64>()), prop::sample::select(&SPURIOUS_LIMITS[..]), any::<bool>());
        ("[a-z][a-z0-9-]{0,20}", seeds, overrides, answer).prop_map(|(id, seeds, overrides, answer)| {
            let (stopped, spurious_limit, show_table) = answer;
            LabRoute { seeds, stopped, spurious_limit, overrides, show_table, ..LabRoute::new(&id) }
        })
    };
    let trial = (lab(), 0..99usize, any::<u64>()).prop_map(|(lab, case, seed)| {
        let lab = LabRoute { overrides: lab.overrides, ..LabRoute::new(&lab.experiment) };
        RunSpec::Trial(Setup::default_for(Algorithm::by_id("raft").expect("raft")), lab, TrialId { case, seed })
    });
    let learn_page = prop_oneof![
        Just(LearnPage::Index),
        Just(LearnPage::CheatSheet),
        Just(LearnPage::Questions),
        "[a-z]{4}-[a-z]{4}".prop_map(LearnPage::Question),
        ("[a-z]{3}-[a-z]{4}", 1..20usize).prop_map(|(id, _)| LearnPage::Lesson(id)),
    ];
    prop_oneof![
        run.clone().prop_map(Page::Play),
        run.prop_map(Page::Embed),
        trial.prop_map(Page::Play),
        comparison,
        lab().prop_map(Page::Lab),
        learn_page.prop_map(|learn_page| Page::Learn {
            step: if matches!(learn_page, LearnPage::Lesson(_)) { 7 } else { 1 },
            page: learn_page
        })
    ]
}

fn any_view_options() -> impl Strategy<Value = ViewOptions> {
    let at = prop_oneof![
        (0..9 * SECOND).prop_map(SeekTarget::At),
        any::<u64>().prop_map(SeekTarget::Event),
        Just(SeekTarget::End)
    ];
    let time = (prop::option::of(at), 0..9 * SECOND, prop::option::of((1..99u64, 1..99u64)));
    let appearance = (
        prop::option::of(prop::sample::select(vec![Theme::Auto, Theme::Light, Theme::Dark])),
        "[^\\pC\\pZ](\\PC{0,60}[^\\pC\\pZ])?",
    );
    let controls = prop::sample::select(vec![Controls::Full, Controls::Minimal, Controls::None]);
    (time, appearance, controls, prop::option::of(any::<[bool; 6]>()), any::<[bool; 6]>()).prop_map(
        |(
            (at, stop, speed),
            (theme, caption),
            controls,
            panels,
            [repeats, autoplay, present, locked, unasked, in_other_language],
        )| ViewOptions {
            start: at,
            stop: Some(stop),
            looping: repeats,
            speed,
            autoplay,
            no_autoplay: !autoplay && locked,
            theme,
            presentation: present,
            locked,
            controls,
            caption: Some(caption),
            panels,
            tabs: if present { vec![SharedTab::Log, SharedTab::Inspect] } else { Vec::new() },
            skip_questions: unasked,
            language: in_other_language.then(|| "de".into()),
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, ..ProptestConfig::default() })]

    #[test]
    fn urls_round_trip(page in any_page(), view in any_view_options()) {
        let route = AppRoute { page, view, errors: Vec::new() };
        prop_assert_eq!(AppRoute::parse(&route.to_string()), route.clone(), "{}", route);
    }

    #[test]
    fn arbitrary_text_never_panics(text in "(https://a/)?([?#/&=%.0-9a-z,]|play|embed|compare|learn|lab|%2[35F]|s=1|\\PC){0,40}") {
        let route = AppRoute::parse(&text);
        prop_assert!(route.errors.iter().all(|problem| problem.message_with_fallback().len() < 300));
        let _ = (Url::looks_like_url(&text), route.to_string());
    }
}

#[test]
fn the_lab_opens_on_the_timeout_question_unless_the_url_selects_results() {
    let experiment = |url: &str| match AppRoute::parse(url).page {
        Page::Lab(lab) => lab.experiment,
        page => panic!("{url} opens {page:?}"),
    };
    for url in ["#/lab", "#/lab/", "#/lab?theme=dark"] {
        assert_eq!(experiment(url), "trade-off", "{url}");
    }
    for url in ["#/lab/figure-16", "#/lab?seeds=1..50", "#/lab?table=1", "#/lab?set.nodes=7"] {
        assert_eq!(experiment(url), "figure-16", "{url}");
    }
}

#[test]
fn a_search_url_keeps_its_query() {
    for query in ["", "Why is 2 + 2 ≠ 5?", "a&b=c#d 100% <b>"] {
        let page = Page::Search(query.into());
        assert_eq!(AppRoute::parse(&AppRoute::new(page.clone()).to_string()).page, page);
    }
    assert_eq!(AppRoute::parse("#/search?q=split+brain").page, Page::Search("split brain".into()));
}
