//! The dialogs of single-decree Paxos, in which the user types the values to propose.

use super::node_actions::ButtonAction;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::storage::{storage_key, tab_work};
use crate::ui::session::Session;
use crate::ui::session::setup_changes::start_run;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::{Fault, ProcessId, ShortText, Target};
use conclave_formats::proposals::parse_value;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::{FocusEvent, HtmlInputElement, SubmitEvent};

const STORAGE_PREFIX: &str = storage_key!("proposal:");

/// A proposer and its value, as far as the user has entered them.
#[derive(Clone, Copy)]
struct Draft {
    node: RwSignal<ProcessId>,
    text: RwSignal<String>,
}

impl Draft {
    /// `field` names the text that the tab keeps until it is proposed.
    fn new((node, text): (ProcessId, String), field: &str) -> Draft {
        Draft { node: RwSignal::new(node), text: tab_work::field([STORAGE_PREFIX, field].concat(), &text) }
    }

    fn proposal(self) -> Option<(ProcessId, ShortText)> {
        Some((self.node.get_untracked(), self.text.with_untracked(|text| parse_value(text)).ok()?))
    }
}

#[component]
pub fn ProposalDialog(session: Session, open: RwSignal<bool>) -> impl IntoView {
    let form = move || {
        let node = ButtonAction::Write.target(session).unwrap_or(ProcessId::Node(1));
        let is_first = session.with_sim(|sim| sim.clients().count() == 0);
        let example = if is_first { t!("propose-first-example") } else { t!("propose-second-example") };
        let draft = Draft::new((node, example.into()), "single");
        let acceptor = session.with_sim(|sim| sim.inspect(ProcessId::Node(1)).acceptor);
        let is_too_late = acceptor.is_some_and(|acceptor| acceptor.truly_chosen.is_some());
        let submit = move |event: SubmitEvent| {
            event.prevent_default();
            if let Some((node, value)) = draft.proposal() {
                forget("single");
                open.set(false);
                session.apply_action(Fault::Write(value, Target::Process(node)));
            }
        };
        view! {
            <form on:submit=submit>
                {is_too_late.then(|| view! { <p>{t!("propose-too-late")}</p> })}
                {fields(session, draft, t!("propose-title"), true)}
                <p class="hint">{t!("propose-limit")}</p>
                <div class="dialog-foot"><button class="btn primary">{t!("propose-submit")}</button></div>
            </form>
        }
    };
    view! { <Dialog open title=t!("propose-title") class="narrow">{untrack(form)}</Dialog> }
}

#[component]
pub fn DuelDialog(session: Session, open: RwSignal<bool>) -> impl IntoView {
    let form = move || {
        let [first, second] = previous_duel(session);
        let first = Draft::new(first, "first");
        let second = Draft::new(second, "second");
        let is_simultaneous = RwSignal::new(false);
        let is_same_node = move || first.node.get() == second.node.get();
        let submit = move |event: SubmitEvent| {
            event.prevent_default();
            let Some(proposals) = first.proposal().zip(second.proposal()).filter(|_| !untrack(is_same_node)) else {
                return;
            };
            let simultaneous = is_simultaneous.get_untracked();
            forget("first");
            forget("second");
            open.set(false);
            start_run(session, move |setup| {
                session.set_playing(!prefers_reduced_motion());
                setup.with_duel(proposals.into(), simultaneous)
            });
        };
        view! {
            <form on:submit=submit>
                <p class="hint">{t!("duel-about")}</p>
                {fields(session, first, t!("duel-first"), true)}
                {fields(session, second, t!("duel-second"), false)}
                <p class="proposal-error" role="alert">{move || is_same_node().then(|| t!("duel-error-same-node"))}</p>
                <label class="switch-row">
                    <input type="checkbox" role="switch" on:change=move |event| is_simultaneous.set(event_target_checked(&event))/>
                    {t!("duel-simultaneous")}
                </label>
                <p class="hint">{t!("propose-limit")}</p>
                <div class="dialog-foot"><button class="btn primary">{t!("duel-submit")}</button></div>
            </form>
        }
    };
    view! { <Dialog open title=t!("duel-title") class="narrow">{untrack(form)}</Dialog> }
}

fn forget(field: &str) {
    tab_work::write(&[STORAGE_PREFIX, field].concat(), None);
}

/// The two proposals in the run's script, or else examples for the first and the last node.
fn previous_duel(session: Session) -> [(ProcessId, String); 2] {
    session.setup().with_untracked(|setup| {
        let mut proposals = setup.scenario.script.iter().filter_map(|entry| match entry.action {
            Fault::Write(value, Target::Process(node)) => Some((node, value.to_string())),
            _ => None,
        });
        [(1, t!("propose-first-example")), (setup.scenario.nodes, t!("propose-second-example"))]
            .map(|(node, example)| proposals.next().unwrap_or((ProcessId::Node(node), example.into())))
    })
}

fn fields(session: Session, draft: Draft, label: &'static str, has_focus: bool) -> AnyView {
    let nodes: Vec<ProcessId> = session.with_sim(|sim| sim.topology().nodes().collect());
    let option = move |node: ProcessId| {
        let (name, is_selected) = (session.with_names(node.to_string()), node == draft.node.get_untracked());
        view! { <option value=node.number().to_string() selected=is_selected>{name}</option> }
    };
    let pick_node = move |event| draft.node.set(ProcessId::Node(event_target_value(&event).parse().unwrap_or(1)));
    let select_all = |event: FocusEvent| event_target::<HtmlInputElement>(&event).select();
    let error = Memo::new(move |_| draft.text.with(|text| parse_value(text).err()));
    view! {
        <div class="proposal" role="group" aria-label=label>
            <label class="field">
                {t!("propose-node")}
                <select class="pick" on:change=pick_node>{nodes.into_iter().map(option).collect_view()}</select>
            </label>
            <label class="field">
                {t!("propose-value")}
                <input
                    class="pick"
                    autofocus=has_focus
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck="false"
                    aria-invalid=move || error.get().is_some().to_string()
                    value=draft.text.get_untracked()
                    on:focus=select_all
                    on:input=move |event| draft.text.set(event_target_value(&event))
                />
            </label>
            <p class="proposal-error" role="alert">{move || error.get().map(|error| error.to_string())}</p>
        </div>
    }
    .into_any()
}
