//! `conclave-cli list`: prints the built-in scenarios, experiments, exercises, presets and rules.

use crate::builtin::EXPERIMENTS;
use crate::output::print_text;
use crate::table::format_table;
use clap::ValueEnum;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::document::aliases::{standard, standard_algorithm, standard_scenario};
use conclave_formats::document::parse_experiment;
use conclave_learn::exercise::parse_index;
use conclave_text::{Words, localized_scenario};
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  conclave-cli list
  conclave-cli list rules")]
pub struct ListArgs {
    /// List only this kind, without a heading. [default: all kinds]
    kind: Option<Kind>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Kind {
    Scenarios,
    Experiments,
    Exercises,
    Presets,
    Rules,
}

pub fn list(args: &ListArgs) -> ExitCode {
    let table = |kind: Kind| format_table(&kind.rows(), usize::MAX);
    let section = |&kind: &Kind| format!("{}\n\n{}", kind.heading(), table(kind));
    print_text(
        args.kind.map_or_else(|| Kind::value_variants().iter().map(section).collect::<Vec<_>>().join("\n"), table),
    )
}

impl Kind {
    fn heading(self) -> &'static str {
        match self {
            Kind::Scenarios => "Scenarios (conclave-cli run NAME --text)",
            Kind::Experiments => "Experiments (conclave-cli lab NAME --text)",
            Kind::Exercises => "Exercises (conclave-cli grade NAME ANSWERS.csv)",
            Kind::Presets => "Presets, by algorithm (in a scenario file, settings: {preset: NAME})",
            Kind::Rules => "Rules that can be disabled (conclave-cli search SCENARIO --for violation --without NAME)",
        }
    }

    /// The table rows that `conclave-cli list` prints for this kind, one per item. Each starts with the name that
    /// commands and files accept.
    fn rows(self) -> Vec<Vec<String>> {
        let words = |algorithm: Algorithm| Words::for_algorithm(algorithm.id());
        match self {
            Kind::Scenarios => {
                let row = |builtin: &BuiltinScenario| {
                    let scenario = localized_scenario(builtin);
                    vec![standard_scenario(builtin), standard_algorithm(scenario.algorithm.id()).into(), scenario.title]
                };
                BuiltinScenario::all().map(row).collect()
            }
            Kind::Experiments => {
                let row = |&(id, text): &(&str, &str)| Some(vec![id.into(), parse_experiment(text).ok()?.title]);
                EXPERIMENTS.iter().filter_map(row).collect()
            }
            Kind::Exercises => {
                let index = parse_index(include_str!("../../assets/exercises/index.en.json")).unwrap_or_default();
                index
                    .into_iter()
                    .map(|exercise| vec![exercise.id, standard_algorithm(&exercise.algorithm).into(), exercise.title])
                    .collect()
            }
            Kind::Presets => {
                let rows = |algorithm: Algorithm| {
                    let row = move |id: &str| {
                        vec![id.into(), standard_algorithm(algorithm.id()).into(), words(algorithm).name("preset", id)]
                    };
                    algorithm.presets().into_iter().map(row)
                };
                Algorithm::all().flat_map(rows).collect()
            }
            Kind::Rules => {
                let rows = |algorithm: Algorithm| {
                    algorithm.switches().iter().map(move |switch| {
                        let effect = words(algorithm).name("without", switch.id);
                        vec![
                            standard(switch.id).into(),
                            standard_algorithm(algorithm.id()).into(),
                            switch.rule.to_string(),
                            effect,
                        ]
                    })
                };
                Algorithm::all().flat_map(rows).collect()
            }
        }
    }
}
