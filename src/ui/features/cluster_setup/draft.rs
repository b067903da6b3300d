//! The state of a setup form. It outlasts its dialog and a reload, and belongs to the run that it was typed for.

use crate::ui::browser::storage::tab_work;
use conclave_engine::sim::NodeSet;
use conclave_formats::{ClusterForm, FormInput, FormProblem, Setup};
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Draft {
    pub form: RwSignal<ClusterForm>,
    pub result: Memo<Result<Setup, Vec<FormProblem>>>,
    /// The form before the user's edits.
    origin: RwSignal<ClusterForm>,
    storage_key: &'static str,
}

impl Draft {
    pub fn new(setup: &Setup, storage_key: &'static str) -> Draft {
        let form = RwSignal::new(ClusterForm::new(setup));
        let result = Memo::new(move |_| form.with(ClusterForm::build));
        Draft { form, result, origin: RwSignal::new(form.get_untracked()), storage_key }
    }

    /// Shows `origin`, or what the user last made of it. In that case, returns the nodes that were marked beside it.
    pub fn start_from(self, origin: ClusterForm) -> Option<Vec<NodeSet>> {
        let (form, marked_nodes) = tab_work::read(self.storage_key).and_then(|text| origin.restore(&text)).unzip();
        self.form.set(form.unwrap_or_else(|| origin.clone()));
        self.origin.set(origin);
        marked_nodes
    }

    /// Stores each edit of the form or of `marked_nodes`.
    pub fn keep(self, marked_nodes: impl Fn() -> Vec<NodeSet> + 'static) {
        Effect::new(move |previous: Option<ClusterForm>| {
            let origin = self.origin.get();
            let text = self.form.read().save(&origin, &marked_nodes());
            if previous.as_ref() == Some(&origin) {
                tab_work::write(self.storage_key, Some(&text));
            }
            origin
        });
    }

    /// Call this once the edits are part of a run, so that they don't return with the run that they were typed for.
    pub fn forget(self) {
        tab_work::write(self.storage_key, None);
    }

    pub fn discard(self) {
        self.form.set(self.origin.get_untracked());
    }

    pub fn problem(self, input: FormInput) -> Option<String> {
        self.result.with(|result| {
            let problem = result.as_ref().err()?.iter().find(|problem| problem.input == input)?;
            Some(problem.message.clone())
        })
    }
}
