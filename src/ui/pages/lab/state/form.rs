//! Applies the user's input to the route, and keeps the URL in sync with it.
//!
//! Input that hasn't taken effect yet is a draft: a second route in the history entry, which survives a reload and Back.

use super::LabState;
use crate::ui::browser::history;
use conclave_formats::url::{AppRoute, LabRoute, Page};
use conclave_state::lab::cluster_timeouts::original_overrides;
use conclave_state::lab::experiment_run::RunPlan;
use leptos::prelude::*;
use std::collections::BTreeMap;

impl LabState {
    /// Applies `change` to the settings, and runs the experiment with them and with the seeds in the form.
    pub fn change_settings(&self, change: impl FnOnce(&mut LabRoute)) {
        self.route.update(change);
        self.apply_entered_plan();
        self.errors.set(Vec::new());
        self.update_url();
        self.load();
    }

    /// Restores the original settings. Back undoes this.
    pub fn reset_settings(&self) {
        history::push(&history::hash());
        self.change_settings(|route| route.overrides = original_overrides(route));
    }

    /// Opens another experiment as the user left it. Back returns to the current one.
    pub fn open_experiment(&self, id: &str) {
        let current = self.route.get_untracked();
        if current.experiment == id {
            return;
        }
        let mut visited = self.visited.write_value();
        visited.insert(current.experiment.clone(), current);
        let route = visited.remove(id).unwrap_or_else(|| LabRoute::new(id));
        history::push(&self.fragment(route.clone()));
        self.route.set(route);
        self.entered_plan.set(None);
        self.errors.set(Vec::new());
        self.field_errors.set(BTreeMap::new());
        self.load();
    }

    /// Records what is wrong with the text in the number field `label`. Nothing runs until every error is cleared.
    pub fn set_field_error(&self, label: &'static str, error: Option<String>) {
        let previous = self.field_errors.with_untracked(|errors| errors.get(label).cloned());
        if previous == error {
            return;
        }
        let Some(error) = error else {
            self.field_errors.write().remove(label);
            return self.change_settings(|_| {});
        };
        self.field_errors.write().insert(label, error);
        self.errors.set(Vec::new());
        self.load();
    }

    pub fn toggle_table(&self) {
        self.route.update(|route| route.show_table = !route.show_table);
        self.update_url();
    }

    pub fn set_spurious_limit(&self, per_hour: u32) {
        self.route.update(|route| route.spurious_limit = per_hour);
        self.update_url();
    }

    /// The seeds in the form, which the next start uses. `None` until an experiment has loaded.
    pub fn form_plan(&self) -> Option<RunPlan> {
        self.entered_plan.get().or_else(|| self.route_plan())
    }

    /// The seeds that the URL names, as if the experiment had never been stopped.
    fn route_plan(&self) -> Option<RunPlan> {
        let plan = self.with_experiment(|experiment| RunPlan::new(&self.route.read(), experiment))?;
        Some(RunPlan { stopped: None, ..plan })
    }

    /// Whether the form has other seeds than the results.
    pub fn has_new_seeds(&self) -> bool {
        self.form_plan() != self.route_plan()
    }

    pub fn enter_seeds(&self, change: impl FnOnce(&mut RunPlan)) {
        let Some(mut plan) = untrack(|| self.form_plan()) else { return };
        change(&mut plan);
        self.entered_plan.set(Some(plan));
        self.update_url();
    }

    /// Runs the seeds that the user has finished entering, like any other change of a setting.
    pub fn commit_seeds(&self) {
        if untrack(|| self.has_new_seeds()) {
            self.change_settings(|_| {});
        }
    }

    /// Makes the route run all the seeds in the form.
    pub(super) fn apply_entered_plan(&self) {
        let entered = self.entered_plan.get_untracked();
        self.entered_plan.set(None);
        self.route.update(|route| match entered {
            Some(plan) => plan.write_to(route),
            None => route.stopped = None,
        });
    }

    /// Formats `route` as a URL fragment, such as `#/lab/figure-16?seeds=1..1000`.
    pub fn fragment(&self, route: LabRoute) -> String {
        AppRoute { view: self.view.get_value(), ..AppRoute::new(Page::Lab(route)) }.to_string()
    }

    /// Updates the URL without adding a history entry.
    pub(super) fn update_url(&self) {
        self.save_draft(|_| {});
    }

    /// Saves a `change` that the user is still typing.
    pub fn save_draft(&self, change: impl FnOnce(&mut LabRoute)) {
        // After Back, the URL is no longer this page's, although the page stays until the next one has loaded.
        if history::is_navigation_pending() {
            return;
        }
        let route = self.route.get_untracked();
        let mut draft = route.clone();
        if let Some(plan) = self.entered_plan.get_untracked() {
            plan.write_to(&mut draft);
        }
        change(&mut draft);
        history::replace_with_state(&self.fragment(route), &self.fragment(draft));
    }

    /// Applies the draft's seeds and settings as if the user had left their field.
    pub(super) fn restore_draft(&self) {
        let Some(Page::Lab(draft)) = history::history_state().map(|state| AppRoute::parse(&state).page) else { return };
        let route = self.route.get_untracked();
        if draft.experiment != route.experiment {
            return;
        }
        if draft.seeds != route.seeds {
            self.entered_plan.set(draft.seeds.map(RunPlan::of_seeds));
        }
        if draft.seeds != route.seeds || draft.overrides != route.overrides || draft.custom != route.custom {
            self.route.set(LabRoute { overrides: draft.overrides, custom: draft.custom, ..route });
            self.apply_entered_plan();
            self.update_url();
        }
    }
}
