//! Previous and Next for two runs on a shared clock: both move to the nearest change in either one.

use crate::ui::session::Session;
use futures_channel::{mpsc, oneshot};
use futures_util::StreamExt;
use leptos::prelude::*;

/// Returns the handler of both buttons. A press waits for the earlier ones, and Cancel drops those that wait.
pub fn step_both(sides: [Session; 2]) -> Callback<bool> {
    let (sender, mut presses) = mpsc::unbounded();
    sides[0].spawn(async move {
        while let Some(is_forward) = presses.next().await {
            if step(sides, is_forward).await.is_err() {
                while presses.try_recv().is_ok() {}
            }
        }
    });
    Callback::new(move |is_forward| {
        sides[0].set_playing(false);
        let _ = sender.unbounded_send(is_forward);
    })
}

/// Fails if the user cancels the work, or another jump replaces it.
async fn step(sides: [Session; 2], is_forward: bool) -> Result<(), oneshot::Canceled> {
    let mut changes = Vec::new();
    for side in sides {
        let (sender, found) = oneshot::channel();
        side.change(|run| run.find_change(is_forward, move |_, change| _ = sender.send(change)));
        changes.extend(found.await?.map(|change| (change, side)));
    }
    let now = sides[0].with_run(|run| run.now());
    let (change, side) = changes.into_iter().min_by_key(|(change, _)| change.at.abs_diff(now)).unzip();
    let (sender, arrived) = oneshot::channel();
    side.unwrap_or(sides[0]).change(|run| {
        run.go_to_change(change, is_forward);
        run.after_work(move |_| _ = sender.send(()));
    });
    arrived.await
}
