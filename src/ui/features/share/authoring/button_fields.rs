//! Chooses the figure's button: its action, its label and the captions that follow a press.

use super::caption_list::take_enter;
use super::draft::{Draft, single_line};
use crate::ui::session::Session;
use conclave_engine::scenarios::{Caption, FigureButton, Trigger};
use conclave_engine::sim::{Fault, ResumeOrder, Target};
use conclave_formats::MAX_LABEL_CHARS;
use conclave_text::t;
use leptos::prelude::*;

/// The actions on offer, with their names. Those that take a target have the leader as a stand-in.
fn actions() -> [(Fault, &'static str); 7] {
    [
        (Fault::Crash(Target::Leader), t!("authoring-action-crash")),
        (Fault::Restart(Target::Leader), t!("authoring-action-restart")),
        (Fault::Pause(Target::Leader), t!("authoring-action-pause")),
        (Fault::Resume(Target::Leader, ResumeOrder::Random), t!("authoring-action-resume")),
        (Fault::Isolate(Target::Leader), t!("authoring-action-isolate")),
        (Fault::Rejoin(Target::Leader), t!("authoring-action-rejoin")),
        (Fault::Heal, t!("authoring-action-heal")),
    ]
}

/// The roles, nodes and regions that the button can act on, with their names.
fn targets(session: Session) -> Vec<(Target, String)> {
    let mut targets = vec![
        (Target::Leader, t!("authoring-target-leader").into()),
        (Target::Follower, t!("authoring-target-follower").into()),
    ];
    session.setup().with_untracked(|setup| {
        let nodes = setup.scenario.topology().nodes();
        targets.extend(nodes.map(|node| (Target::Process(node), session.with_names(node.to_string()))));
        let regions = setup.scenario.labels.regions.iter();
        targets.extend(regions.map(|region| (Target::Region(region.nodes), region.name.clone())));
    });
    targets
}

/// What the two lists show.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Choice {
    NoButton,
    /// Indexes into `actions` and `targets`.
    Listed {
        action: usize,
        target: usize,
    },
    /// The scenario file has a button that the lists can't express.
    FromFile,
}

/// The form's state. It keeps the label and the captions while there is no button, in case the author changes back.
#[derive(Clone, Copy)]
struct ButtonForm {
    draft: Draft,
    targets: StoredValue<Vec<(Target, String)>>,
    original: StoredValue<Option<FigureButton>>,
    choice: RwSignal<Choice>,
    /// Empty for the default label.
    label: RwSignal<String>,
    captions: StoredValue<Vec<Caption>>,
    error: RwSignal<String>,
}

impl ButtonForm {
    fn new(draft: Draft) -> ButtonForm {
        let original = untrack(|| draft.with_scenario(|scenario| scenario.button().cloned()));
        let targets = targets(draft.session());
        let choice = original.as_ref().map_or(Choice::NoButton, |button| find_choice(&button.actions, &targets));
        let mut captions = original.as_ref().map(|button| button.captions.clone()).unwrap_or_default();
        if captions.is_empty() {
            captions.push(Caption { position: 0, trigger: Trigger::After(0, 0), text: String::new() });
        }
        let label = original.as_ref().map(|button| button.label.clone());
        let form = ButtonForm {
            draft,
            targets: StoredValue::new(targets),
            original: StoredValue::new(original),
            choice: RwSignal::new(choice),
            label: RwSignal::new(String::new()),
            captions: StoredValue::new(captions),
            error: RwSignal::new(String::new()),
        };
        form.label.set(label.filter(|label| *label != untrack(|| form.default_label())).unwrap_or_default());
        form
    }

    fn default_label(self) -> String {
        let Choice::Listed { action, target } = self.choice.get() else {
            return self.original.get_value().map(|button| button.label).unwrap_or_default();
        };
        let (fault, action) = &actions()[action];
        let label = t!("authoring-button-default", action, target = self.targets.get_value()[target].1);
        // A node's name can be longer than a label.
        if fault.target().is_some() && label.chars().count() <= MAX_LABEL_CHARS { label } else { (*action).into() }
    }

    fn button(self) -> Option<FigureButton> {
        let actions = match self.choice.get() {
            Choice::NoButton => return None,
            Choice::FromFile => self.original.get_value()?.actions,
            Choice::Listed { action, target } => {
                vec![actions()[action].0.with_target(self.targets.get_value()[target].0)]
            }
        };
        let label = Some(single_line(&self.label.get())).filter(|label| !label.is_empty());
        let mut captions = self.captions.get_value();
        if captions.iter().all(|caption| caption.text.is_empty()) {
            captions.clear();
        }
        Some(FigureButton { label: label.unwrap_or_else(|| self.default_label()), actions, captions })
    }

    fn save(self) {
        let button = untrack(|| self.button());
        self.draft.edit_figure(self.error, |figure| figure.button = button);
    }

    fn choose(self, choice: Choice) {
        self.choice.set(choice);
        self.save();
    }

    /// The chosen action and target, if they are from the lists.
    fn listed(self) -> Option<(usize, usize)> {
        if let Choice::Listed { action, target } = self.choice.get() { Some((action, target)) } else { None }
    }
}

fn find_choice(faults: &[Fault], targets: &[(Target, String)]) -> Choice {
    let find_target = |fault: &Fault| targets.iter().position(|&(target, _)| faults == [fault.with_target(target)]);
    let found = actions().iter().enumerate().find_map(|(action, (fault, _))| Some((action, find_target(fault)?)));
    found.map_or(Choice::FromFile, |(action, target)| Choice::Listed { action, target })
}

#[component]
pub fn ButtonFields(draft: Draft) -> impl IntoView {
    let form = ButtonForm::new(draft);
    let initial = form.choice.get_untracked();
    let (initial_action, initial_target) = untrack(|| form.listed()).unzip();
    let option = |index: usize, name: String, selected: Option<usize>| {
        view! { <option value=index.to_string() selected=selected == Some(index)>{name}</option> }
    };
    let action_options =
        actions().into_iter().enumerate().map(|(index, (_, name))| option(index, name.into(), initial_action));
    let target_options =
        form.targets.get_value().into_iter().enumerate().map(|(index, (_, name))| option(index, name, initial_target));
    let target = StoredValue::new(initial_target.unwrap_or(0));
    let on_action = move |event| {
        form.choose(match event_target_value(&event).as_str() {
            "file" => Choice::FromFile,
            value => {
                value.parse().map_or(Choice::NoButton, |action| Choice::Listed { action, target: target.get_value() })
            }
        });
    };
    let on_target = move |event| {
        target.set_value(event_target_value(&event).parse().unwrap_or(0));
        if let Some((action, _)) = untrack(|| form.listed()) {
            form.choose(Choice::Listed { action, target: target.get_value() });
        }
    };
    let has_target = move || form.listed().is_some_and(|(action, _)| actions()[action].0.target().is_some());
    let caption_field = move |(index, caption): (usize, Caption)| {
        let on_input = move |event| {
            form.captions.update_value(|captions| captions[index].text = single_line(&event_target_value(&event)));
            form.save();
        };
        view! {
            <label class="author-label">
                {if index == 0 { t!("authoring-button-caption") } else { t!("authoring-button-next-caption") }}
                <textarea class="author-text" rows="2" prop:value=caption.text on:input=on_input on:keydown=|event| { take_enter(&event); }></textarea>
            </label>
        }
    };
    view! {
        <section>
            <h3>{t!("authoring-button")}</h3>
            <div class="author-action">
                <select class="pick" aria-label=t!("authoring-button-action") on:change=on_action>
                    <option value="none">{t!("authoring-button-none")}</option>
                    {(initial == Choice::FromFile).then(|| view! { <option value="file" selected>{t!("authoring-button-from-file")}</option> })}
                    {action_options.collect_view()}
                </select>
                <select class="pick" class:gone=move || !has_target() aria-label=t!("authoring-button-target") on:change=on_target>
                    {target_options.collect_view()}
                </select>
            </div>
            <div class:gone=move || form.choice.get() == Choice::NoButton>
                <label class="author-label">
                    {t!("authoring-button-label")}
                    <input class="author-text" placeholder=move || form.default_label() prop:value=form.label.get_untracked() on:input=move |event| {
                        form.label.set(event_target_value(&event));
                        form.save();
                    }/>
                </label>
                {form.captions.get_value().into_iter().enumerate().map(caption_field).collect_view()}
            </div>
            <p class="hint wrong" role="alert">{form.error}</p>
        </section>
    }
}
