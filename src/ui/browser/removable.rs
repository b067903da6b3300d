//! Stops a view's effects at the moment that the view is removed.

use leptos::prelude::*;
use leptos::tachys::reactive_graph::OwnedView;

/// Wraps a view that can be removed in the same update that changes the signals it reads.
///
/// Leptos disposes a removed view's signals at once, but drops its nested effects one level per task. Without this
/// wrapper, an effect that is due in between runs, and panics on a disposed signal.
#[component]
pub fn Removable(children: Children) -> impl IntoView {
    // An owner's cleanup handlers run when it has already let go of its descendants, so an earlier sibling pauses them.
    let (sibling, owner) = (Owner::new(), Owner::new());
    let paused = owner.clone();
    sibling.with(|| on_cleanup(move || paused.pause()));
    on_cleanup(move || drop(sibling));
    OwnedView::new_with_owner(owner.with(children), owner)
}
