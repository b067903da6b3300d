//! Lazy loaders for dialogs and menus, none of which is in the initial download.

use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::controls::advanced_settings::AdvancedSettingsDialog;
use crate::ui::controls::header_menus::{inspect_menu, main_menu};
use crate::ui::controls::setup_dialog::SetupDialog;
use crate::ui::controls::shortcuts_dialog::ShortcutsDialog;
use crate::ui::faults::context_menu::ContextMenu;
use crate::ui::faults::network_dialog::NetworkDialog;
use crate::ui::faults::partition_dialog::PartitionDialog;
use crate::ui::files::{EditorDialog, FilesDialog};
use crate::ui::loading::chunk_macro::{ChunkLoadError, part};
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy, lazy_overlay, rules as switches, with_style};
use crate::ui::panels::event_log::EventLogDialog;
use crate::ui::panels::node_table::NodeTableView;
use crate::ui::panels::presentation_mode::{PointerRing, Subtitle};
use crate::ui::panels::replicated_logs::ReplicatedLogsView;
use crate::ui::panels::why_panel::WhyPanel;
use crate::ui::piece::{Piece, held, html};
use crate::ui::search::counterexample_panel::CounterexamplePanel;
use crate::ui::search::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::search::rules_dialog::RulesDialog;
use crate::ui::search::saved_result::{has_saved_result, restore_result};
use crate::ui::search::search_dialog::SearchDialog;
use crate::ui::session::Session;
use crate::ui::share::dialog::ShareDialog;
use leptos::prelude::*;
use leptos::task::spawn_local;

part! { dialogs: fn load_shortcuts(_session: Session) -> Piece { held(view! { <ShortcutsDialog/> }.into_any()) } }
part! { dialogs: fn load_inspect_menu(_session: Session) -> Piece { inspect_menu() } }
part! { dialogs: fn load_main_menu(session: Session) -> Piece { main_menu(session) } }
part! { dialogs: fn load_rules(session: Session) -> Piece { held(view! { <AdvancedSettingsDialog session/> }.into_any()) } }
part! { dialogs: fn load_setup(session: Session) -> Piece { held(view! { <SetupDialog session/> }.into_any()) } }
part! { dialogs: fn load_partition(session: Session) -> Piece { held(view! { <PartitionDialog session/> }.into_any()) } }
part! { dialogs: fn load_network(session: Session) -> Piece { held(view! { <NetworkDialog session/> }.into_any()) } }
part! { dialogs: fn load_event_log(session: Session) -> Piece { held(view! { <EventLogDialog session/> }.into_any()) } }
part! { dialogs: fn load_files(session: Session) -> Piece { held(view! { <FilesDialog session/> }.into_any()) } }
part! { search:
    fn load_disable_rules(session: Session, state: RulesDialogState) -> Piece { held(view! { <RulesDialog session dialog=state/> }.into_any()) }
}
part! { search:
    fn load_search(session: Session, state: SearchDialogState) -> Piece { held(view! { <SearchDialog session dialog=state/> }.into_any()) }
}
part! { search:
    fn load_counterexample(session: Session, state: SearchDialogState) -> Piece { held(view! { <CounterexamplePanel session dialog=state/> }.into_any()) }
}
part! { share: fn load_share(session: Session) -> Piece { held(view! { <ShareDialog session/> }.into_any()) } }
part! { text: fn load_editor(session: Session) -> Piece { held(view! { <EditorDialog session/> }.into_any()) } }
part! { dialogs: fn load_context_menu(session: Session) -> Piece { held(view! { <ContextMenu session/> }.into_any()) } }
part! { dialogs: fn load_node_table(session: Session) -> Piece { held(view! { <NodeTableView session/> }.into_any()) } }
part! { dialogs: fn load_node_logs(session: Session) -> Piece { held(view! { <ReplicatedLogsView session/> }.into_any()) } }
part! { dialogs: fn load_subtitle(session: Session) -> Piece { held(view! { <Subtitle session/> }.into_any()) } }
part! { dialogs: fn load_pointer_ring(_session: Session) -> Piece { held(view! { <PointerRing/> }.into_any()) } }
part! { dialogs: fn load_explanation(session: Session) -> Piece { held(view! { <WhyPanel session/> }.into_any()) } }

/// Loads the full engine before the rules dialog, because the initial engine lacks some settings.
async fn load_rules_with_engine(session: Session) -> Result<Piece, ChunkLoadError> {
    switches().await?;
    load_rules(session).await
}

/// All dialogs and menus of the Play page, each loaded when it first opens.
pub fn lazy_dialogs(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    html("div", "held").put_all([
        lazy_context_menu(session),
        lazy_overlay(session, overlays.inspect_menu, |session| Box::pin(load_inspect_menu(session))),
        lazy_overlay(session, overlays.main_menu, |session| Box::pin(load_main_menu(session))),
        lazy_overlay(session, overlays.shortcuts, |session| Box::pin(load_shortcuts(session))),
        lazy_overlay(session, overlays.rules, |session| Box::pin(load_rules_with_engine(session))),
        lazy_overlay(session, overlays.setup, |session| Box::pin(load_setup(session))),
        lazy_overlay(session, overlays.partition, |session| Box::pin(load_partition(session))),
        lazy_overlay(session, overlays.network, |session| Box::pin(load_network(session))),
        lazy_overlay(session, overlays.files, |session| Box::pin(load_files(session))),
        lazy_overlay(session, overlays.editor, |session| with_style("text", Box::pin(load_editor(session)))),
        lazy_overlay(session, overlays.share, |session| with_style("share", Box::pin(load_share(session)))),
        lazy_overlay(session, overlays.event_log, |session| Box::pin(load_event_log(session))),
        lazy_when_presenting(session, |session| Box::pin(load_pointer_ring(session))),
        lazy_rules_and_search(session),
    ])
}

/// The dialog for disabling rules, and the search dialog on pages that offer it. Both need the full engine.
fn lazy_rules_and_search(session: Session) -> Piece {
    let state = RulesDialogState::provide();
    let load = move |session| -> ElementFuture {
        Box::pin(async move {
            switches().await?;
            load_disable_rules(session, state).await
        })
    };
    let rules = lazy(session, Box::new(move || state.0.get()), Box::new(move || state.0.set(false)), Box::new(load));
    let search = SearchDialogState::from_context().map(|state| {
        let load = move |session| -> ElementFuture {
            Box::pin(async move {
                switches().await?;
                load_search(session, state).await
            })
        };
        lazy(session, Box::new(move || state.open.get()), Box::new(move || state.open.set(false)), Box::new(load))
    });
    html("div", "held").put(rules).put_all(search)
}

/// The main menu and the keyboard shortcuts dialog, for pages that have no other dialogs.
pub fn lazy_menu_and_shortcuts(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    html("div", "held")
        .put(lazy_overlay(session, overlays.main_menu, |session| Box::pin(load_main_menu(session))))
        .put(lazy_overlay(session, overlays.shortcuts, |session| Box::pin(load_shortcuts(session))))
}

/// The context menu of a node or link.
pub fn lazy_context_menu(session: Session) -> Piece {
    let overlay = Overlays::from_context().context_menu;
    let is_open = move || overlay.with(Option::is_some);
    lazy(
        session,
        Box::new(is_open),
        Box::new(move || overlay.set(None)),
        Box::new(|session| Box::pin(load_context_menu(session))),
    )
}

/// The node table and the side-by-side node logs, which cover the stage.
pub fn lazy_node_views(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    html("div", "held")
        .put(lazy_overlay(session, overlays.node_table, |session| Box::pin(load_node_table(session))))
        .put(lazy_overlay(session, overlays.node_logs, |session| Box::pin(load_node_logs(session))))
}

/// The latest event in large type, for presentation mode.
pub fn lazy_subtitle(session: Session) -> Piece {
    lazy_when_presenting(session, |session| Box::pin(load_subtitle(session)))
}

/// Loads an element when presentation mode is first turned on.
fn lazy_when_presenting(session: Session, load: fn(Session) -> ElementFuture) -> Piece {
    let presentation = Preferences::from_context().presentation;
    lazy(session, Box::new(move || presentation.get()), Box::new(|| ()), Box::new(load))
}

/// The side panel that walks through a counterexample found by a search.
pub fn lazy_counterexample(session: Session) -> Piece {
    let state = SearchDialogState::provide();
    if has_saved_result() {
        spawn_local(async move { drop(restore_result(session, state).await) });
    }
    let load = move |session| -> ElementFuture { Box::pin(load_counterexample(session, state)) };
    let is_open = move || state.counterexample.with(Option::is_some);
    lazy(session, Box::new(is_open), Box::new(move || state.counterexample.set(None)), Box::new(load))
}

/// The panel that explains why something happened. It covers the sidebar.
pub fn lazy_explanation(session: Session) -> Piece {
    let overlay = Overlays::from_context().question;
    let is_open = move || overlay.with(Option::is_some);
    lazy(
        session,
        Box::new(is_open),
        Box::new(move || overlay.set(None)),
        Box::new(|session| Box::pin(load_explanation(session))),
    )
}
