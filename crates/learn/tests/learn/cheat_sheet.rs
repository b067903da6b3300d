//! The measured columns of the cheat sheet match the results of the `failover` lab experiment.

use conclave_engine::lab::{Experiment, Metric, Summary, run_case};
use conclave_formats::document::parse_experiment;
use conclave_formats::syntax::to_json_line;
use conclave_learn::interview::{Measurement, TradeOffRow, parse_trade_offs};
use conclave_test_support::golden::assert_golden;
use conclave_test_support::repo;
use conclave_text::format_duration;

const FILE: &str = "assets/interview/trade-off.en.json";

fn load_experiment() -> Experiment {
    let text = repo::read("assets/lab/failover.json");
    parse_experiment(&text).unwrap_or_else(|problems| panic!("{problems:?}"))
}

/// The trial results for one series at one point of the experiment.
struct CaseResults<'a> {
    experiment: &'a Experiment,
    series: usize,
    case: usize,
    rows: Vec<u64>,
}

impl<'a> CaseResults<'a> {
    fn new(experiment: &'a Experiment, series: usize, point: usize) -> CaseResults<'a> {
        let case = experiment.case_at(series, point).expect("a case");
        let rows = run_case(experiment, case, experiment.first_seed, experiment.trials).expect("valid scenario");
        CaseResults { experiment, series, case, rows }
    }

    fn values(&self, metric: Metric) -> Vec<u64> {
        let index = self.experiment.metric(metric).expect("the metric is measured");
        self.rows.chunks(self.experiment.metrics.len()).map(|row| row[index]).collect()
    }

    /// The URL of the first trial whose value matches `predicate`, or of the first trial if none does.
    fn run_url(&self, values: &[u64], predicate: impl Fn(u64) -> bool) -> String {
        let trial = values.iter().position(|&value| predicate(value)).unwrap_or(0) as u64;
        let algorithm = self.experiment.cases[self.case].scenario.algorithm.id();
        format!("#/play/{algorithm}?lab=failover&case={}&run={}", self.case, self.experiment.first_seed + trial)
    }

    fn median(&self, metric: Metric, format_value: impl Fn(u64) -> String) -> Measurement {
        let values = self.values(metric);
        let summary = Summary::new(metric, &values);
        assert_eq!(summary.not_started, 0, "{}", self.experiment.series[self.series].name);
        let median = summary.median().expect("a median");
        Measurement { text: format_value(median), url: self.run_url(&values, |value| value == median) }
    }
}

#[test]
fn cheat_sheet_matches_lab_results() {
    let text = repo::read(FILE);
    let rows = parse_trade_offs(&text).expect("rows");
    let experiment = load_experiment();
    let names = |row: &TradeOffRow| row.name.clone();
    let series: Vec<String> = experiment.series.iter().map(|series| series.name.clone()).collect();
    assert_eq!(rows.iter().map(names).collect::<Vec<_>>(), series);
    let remeasure = |(index, row): (usize, &TradeOffRow)| {
        let crash = CaseResults::new(&experiment, index, 0);
        TradeOffRow { failover: crash.median(Metric::NewLeader, format_duration), ..row.clone() }
    };
    let updated: Vec<TradeOffRow> = rows.iter().enumerate().map(remeasure).collect();
    assert_golden(FILE, &to_json(&updated));
}

fn to_json(rows: &[TradeOffRow]) -> String {
    let row = |row: &TradeOffRow| {
        let text_fields = [
            ("name", &row.name),
            ("idea", &row.idea),
            ("complexity", &row.complexity),
            ("consistency", &row.consistency),
            ("fence", &row.fencing),
            ("when", &row.when_to_use),
            ("used_by", &row.used_by),
        ];
        let measured = [("fail_over", &row.failover)];
        let text_fields = text_fields.map(|(name, text)| format!("\n  \"{name}\":{}", to_json_line(text)));
        let measured = measured
            .map(|(name, Measurement { text, url: run })| format!("\n  \"{name}\":{}", to_json_line(&[text, run])));
        format!("\n {{{}}}", [text_fields.as_slice(), measured.as_slice()].concat().join(","))
    };
    format!("{{\"rows\":[{}]}}\n", rows.iter().map(row).collect::<Vec<_>>().join(","))
}
