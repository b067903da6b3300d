//! The rows that tell the current account, and the bar that shows where the time of a failover went.

use crate::ui::browser::dom;
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::media::root_font_size;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::session::Session;
use conclave_engine::sim::journal::Mark;
use conclave_render::model::escape_xml;
use conclave_text::failover::{Row, RowKind, TimeSpent, telling_row};
use conclave_text::t;
use leptos::prelude::*;

/// The most rows that an account has.
const MAX_ROWS: usize = 7;
/// The height of a row that shows only its title, as in `style/phone_card.css`.
const FOLDED_ROW_REM: f64 = 1.5;
const SCROLLER: &str = ".headline-body";

/// The rows as they were when the user clicked one. They stay while the run rests there, so that later rows remain in reach.
#[derive(Clone, PartialEq)]
struct Visit {
    rows: Vec<Row>,
    index: usize,
    event_count: u64,
}

/// A narrow story shows only the current row, until the user asks for all of them.
#[component]
pub fn FailoverRows(
    session: Session,
    /// Whether every row shows its title, and a tap opens its sentence instead of rewinding to it.
    #[prop(optional, into)]
    is_folded: Signal<bool>,
    /// Names the marks of the picture, after the current row's sentence.
    #[prop(optional, into)]
    marks: ViewFn,
) -> impl IntoView {
    let visit = RwSignal::new(None::<Visit>);
    let is_expanded = RwSignal::new(false);
    Effect::new(move |_| {
        let event_count = session.with_sim_tracked(|sim| sim.event_count());
        if visit.with_untracked(|visit| visit.as_ref().is_some_and(|visit| visit.event_count != event_count)) {
            visit.set(None);
        }
    });
    let told =
        move || session.headline().with(|headline| headline.account.as_ref().map(|account| account.rows.clone()));
    let rows = Memo::new(move |_| visit.get().map(|visit| visit.rows).or_else(told).unwrap_or_default());
    let visited = Memo::new(move |_| visit.with(|visit| Some(visit.as_ref()?.index)));
    let latest = move || {
        rows.with(|rows| if is_folded.get() { telling_row(rows) } else { rows.iter().rposition(|row| !row.is_routine) })
    };
    let opened = RwSignal::new(None::<usize>);
    let account = Memo::new(move |_| (session.generation().get(), rows.with(|rows| rows.first().map(|row| row.mark))));
    Effect::new(move |_| account.with(|_| opened.set(None)));
    let current = Memo::new(move |_| opened.get().or(visited.get()).or_else(latest).unwrap_or(0));
    Effect::new(move |_| {
        rows.track();
        current.track();
        if is_folded.get() {
            on_next_frame(scroll_to_current_row);
        }
    });
    // The question below the rows changes their room.
    Effect::new(move |_| {
        if let Some(list) = dom::query(SCROLLER).filter(|_| is_folded.get()) {
            observe_size(&list, |_| scroll_to_current_row());
        }
    });
    let on_seek = Callback::new(move |(index, mark): (usize, Mark)| {
        let rows = rows.get_untracked();
        session.change(|run| run.go_to_event(mark.event));
        visit.set(Some(Visit { rows, index, event_count: session.with_sim(|sim| sim.event_count()) }));
    });
    let marks = StoredValue::new(marks);
    let row = move |index| view! { <FailoverRow rows index current opened is_folded on_seek marks=marks.get_value()/> };
    let has_row = move |kind| rows.with(|rows| rows.iter().any(|row| row.kind == kind));
    let list_label = move || {
        if has_row(RowKind::Action) {
            t!("account-rows")
        } else if has_row(RowKind::Lack) {
            t!("stall-rows")
        } else {
            t!("failover-rows")
        }
    };
    let toggle_label = move || if is_expanded.get() { t!("failover-show-less") } else { t!("failover-show-all") };
    view! {
        <Show when=move || rows.with(|rows| !rows.is_empty())>
            <div class="failover" class:expanded=is_expanded class:visiting=move || visited.get().is_some()>
                <ol aria-label=list_label>{(0..MAX_ROWS).map(row).collect_view()}</ol>
                <PhaseBar session/>
                <button
                    class="linkish failover-toggle"
                    aria-expanded=move || is_expanded.get().to_string()
                    on:click=move |_| is_expanded.update(|is_expanded| *is_expanded = !*is_expanded)
                >
                    {toggle_label}
                </button>
            </div>
        </Show>
    }
}

/// Scrolls no further than the current row needs, so that the first rows stay in view if they can. It scrolls by whole
/// rows, and adds the room for that below the last one.
fn scroll_to_current_row() {
    let (Some(list), Some(row)) = (dom::query(SCROLLER), dom::query(".failover [aria-current]")) else {
        return;
    };
    let overhang = row.get_bounding_client_rect().bottom() - list.get_bounding_client_rect().bottom();
    let row_height = FOLDED_ROW_REM * root_font_size();
    let needed = (f64::from(list.scroll_top()) + overhang).floor().max(0.0);
    let top = (needed / row_height).ceil() * row_height;
    let _ = list.set_attribute("style", &format!("--scroll-room:{}px", top - needed));
    list.set_scroll_top(top as i32);
}

#[component]
fn FailoverRow(
    rows: Memo<Vec<Row>>,
    index: usize,
    current: Memo<usize>,
    /// The folded row that the user has opened.
    opened: RwSignal<Option<usize>>,
    is_folded: Signal<bool>,
    on_seek: Callback<(usize, Mark)>,
    marks: ViewFn,
) -> impl IntoView {
    let row = Memo::new(move |_| rows.with(|rows| rows.get(index).cloned()));
    let number = Memo::new(move |_| {
        rows.with(|rows| rows.iter().take(index + 1).filter(|row| row.kind != RowKind::Meanwhile).count())
    });
    move || {
        let Row { kind, mark, title, text, is_alarming, .. } = row.get()?;
        let (class, symbol) = match kind {
            _ if is_alarming => ("alarming", "!".into()),
            RowKind::Cost | RowKind::Impact => ("unnumbered", "=".into()),
            RowKind::Missing => ("unnumbered", "!".into()),
            RowKind::Meanwhile => ("unnumbered", "+".into()),
            _ if mark.is_none() => ("unnumbered", "…".into()),
            _ => ("", number.get().to_string()),
        };
        let is_current = move || current.get() == index;
        let seek = move || mark.iter().for_each(|&mark| on_seek.run((index, mark)));
        let on_click = move |_| if is_folded.get_untracked() { opened.set(Some(index)) } else { seek() };
        let offers_rewind = move || is_folded.get() && mark.is_some() && opened.get() == Some(index);
        let marks = marks.clone();
        Some(view! {
            <li class=class aria-current=move || is_current().then_some("step")>
                <span class="failover-number" aria-hidden="true">{symbol}</span>
                <button
                    title=kind.label()
                    disabled=move || mark.is_none() && !is_folded.get()
                    aria-expanded=move || is_folded.get().then(|| is_current().to_string())
                    on:click=on_click
                >
                    {title}
                </button>
                <p data-words="1" inner_html=escape_xml(&text)></p>
                {move || is_current().then(|| marks.run())}
                <Show when=offers_rewind>
                    <div><button class="btn" on:click=move |_| seek()>{t!("failover-rewind")}</button></div>
                </Show>
            </li>
        })
    }
}

/// The phases of the current failover, each with a bar for its share of the time.
#[component]
pub fn PhaseBar(session: Session) -> impl IntoView {
    let phases =
        Memo::new(move |_| session.headline().with(|headline| Some(headline.account.as_ref()?.phases.clone())));
    let item = |phase: TimeSpent| view! { <li style=format!("--share:{}%", phase.percent)>{phase.text}</li> };
    move || {
        let items = phases.get().filter(|phases| !phases.is_empty())?.into_iter().map(item).collect_view();
        Some(view! { <ul class="phase-bar" aria-label=t!("failover-label-phases")>{items}</ul> })
    }
}
