//! A Lab experiment's plot, CSV, link and exported file agree, wherever it is stopped.

use conclave_engine::lab::job_scheduler::{Job, Phase};
use conclave_engine::lab::{Experiment, WatchedTrial, sorted_values};
use conclave_engine::sim::{Fault, Pcg};
use conclave_formats::document::parse_experiment;
use conclave_formats::syntax::parser;
use conclave_formats::url::{AppRoute, LabRoute, Page};
use conclave_output::report::{csv_header, parse_csv, write_csv_rows};
use conclave_state::lab::document::with_seeds;
use conclave_state::lab::experiment_run::{ExperimentRun, RunPlan};
use conclave_state::lab::result_cache::ResultCache;
use conclave_test_support::repo;

fn source(id: &str) -> String {
    repo::read(&format!("assets/lab/{id}.json"))
}

fn experiment(id: &str) -> Experiment {
    parse_experiment(&source(id)).expect("a valid experiment")
}

/// Lets three workers finish up to `jobs` jobs in random order. Each value identifies its case, seed and metric.
fn work(run: &mut ExperimentRun, experiment: &Experiment, jobs: u64, random: &mut Pcg) {
    let metrics = experiment.metrics.len() as u64;
    let mut pending: Vec<Job> = Vec::new();
    for _ in 0..jobs {
        pending.extend(std::iter::from_fn(|| run.next_job()).take(3 - pending.len()));
        let Some(last) = pending.len().checked_sub(1) else { return };
        let job = pending.remove(random.between(0, last as u64) as usize);
        let cells = job.first_seed * metrics..(job.first_seed + u64::from(job.count)) * metrics;
        let values: Vec<u64> = cells.map(|cell| cell * 100 + job.case as u64).collect();
        run.record(job, &values, f64::from(job.count) * (1 + job.case % 2 * 30) as f64, 0.0, 3);
    }
}

fn plotted(run: &ExperimentRun) -> Vec<Vec<u64>> {
    run.results().iter().map(|results| sorted_values(results.values(0))).collect()
}

#[test]
fn the_csv_the_link_and_the_file_have_exactly_the_plotted_runs() {
    let experiment = experiment("trade-off");
    for seed in 0..60 {
        let mut random = Pcg::new(seed, 0);
        let mut route = LabRoute { seeds: Some((seed, seed + random.between(0, 99))), ..LabRoute::new("trade-off") };
        let mut run = ExperimentRun::start(&experiment, RunPlan::new(&route, &experiment), 0.0);
        work(&mut run, &experiment, random.between(0, 300), &mut random);
        run.stop();

        run.plan().write_to(&mut route);
        let link = AppRoute::new(Page::Lab(route)).to_string();
        let Page::Lab(opened) = AppRoute::parse(&link).page else { panic!("{link}") };
        let mut reopened = ExperimentRun::start(&experiment, RunPlan::new(&opened, &experiment), 0.0);
        work(&mut reopened, &experiment, u64::MAX, &mut random);
        assert_eq!(plotted(&reopened), plotted(&run), "{link}");
        assert_eq!(reopened.progress(), run.progress(), "{link}");
        if run.progress().done == 0 {
            continue;
        }

        let samples = run.samples(&experiment);
        let mut csv = csv_header(&experiment) + "\n";
        (seed..seed + samples.trials()).for_each(|seed| write_csv_rows(&experiment, &samples, seed, &mut csv));
        assert_eq!(csv.lines().count() as u64 - 1, run.progress().done, "{link}");
        let read = parse_csv(&experiment, &csv).expect("a valid CSV file");
        let exported: Vec<_> = (0..read.cases.len()).map(|case| read.values(case, 0)).collect();
        assert_eq!(exported, plotted(&run), "{link}");

        let file = with_seeds(parser::parse(&source("trade-off")).expect("JSON"), run.plan());
        let file = parse_experiment(&file).expect("a valid experiment");
        assert_eq!((file.first_seed, file.trials), (seed, samples.trials()), "{link}");
    }
}

#[test]
fn stopping_keeps_most_runs_although_some_cases_are_much_cheaper() {
    let experiment = experiment("trade-off");
    let mut run = ExperimentRun::start(&experiment, RunPlan::of_seeds((1, 5_000)), 0.0);
    work(&mut run, &experiment, 1_000, &mut Pcg::new(1, 0));
    let finished = run.progress().done;
    run.stop();
    assert_eq!(run.progress().phase, Phase::Stopped);
    assert!(run.progress().done * 10 > finished * 8, "{} of {finished}", run.progress().done);
}

#[test]
fn the_cache_keeps_the_latest_results_of_eight_experiments_for_their_seeds() {
    let experiment = experiment("wide-area");
    let plan = |trials| RunPlan::of_seeds((1, trials));
    let mut cache = ResultCache::default();
    for (name, trials) in "abcdefghai".chars().zip(1..) {
        cache.insert(name.into(), ExperimentRun::start(&experiment, plan(trials), 0.0));
    }
    let requests = [("a", 1), ("a", 9), ("a", 9), ("b", 2), ("c", 3)];
    let found = requests.map(|(document, trials)| cache.take(document, plan(trials)).is_some());
    assert_eq!(found, [false, true, false, false, true]);
}

#[test]
fn a_watched_run_heals_only_what_was_cut() {
    for id in ["trade-off", "safety"] {
        let experiment = experiment(id);
        for (index, case) in experiment.cases.iter().enumerate() {
            let script = WatchedTrial::new(case, 3).expect("a valid case").scenario.script;
            let is_cut = |action: &Fault| matches!(action, Fault::Partition(_) | Fault::Isolate(_));
            let mut before_cut = script.iter().take_while(|entry| !is_cut(&entry.action));
            assert!(before_cut.all(|entry| entry.action != Fault::Heal), "{id}: {}", experiment.case_name(index));
            let original = case.scenario.script.iter().skip_while(|entry| entry.action == Fault::Heal);
            let faults = original.filter(|entry| entry.action != Fault::Heal).count();
            assert_eq!(script.iter().filter(|entry| entry.action != Fault::Heal).count(), faults);
        }
    }
}
