//! Views whose code is in a lazily loaded chunk.
//!
//! The chunk returns a `ViewFn` instead of a view, so that a component is created and mounted in one step and its
//! effects find its elements in the document.

use super::chunk_macro::ChunkLoadError;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::scope::{BoxedFuture, Scope};
use leptos::prelude::*;

type ViewFuture = BoxedFuture<Result<ViewFn, ChunkLoadError>>;

/// A closure that downloads a view's code (through a `chunk!` function) and returns the view. It is boxed so that the
/// `Lazy` component is compiled only once.
pub struct ViewLoader(Box<dyn Fn() -> ViewFuture>);

impl<F, Fut> From<F> for ViewLoader
where
    F: Fn() -> Fut + 'static,
    Fut: Future<Output = Result<ViewFn, ChunkLoadError>> + 'static,
{
    fn from(load: F) -> ViewLoader {
        ViewLoader(Box::new(move || Box::pin(load())))
    }
}

/// Loads a view and leaves it mounted. If the user gives up on a failed download, it tries again the next time `when` changes.
#[component]
pub fn Lazy(
    #[prop(into)] load: ViewLoader,
    /// The view's code is not loaded until this signal first becomes true.
    #[prop(into, default = Signal::stored(true))]
    when: Signal<bool>,
    #[prop(optional)] on_error: Option<Callback<()>>,
) -> impl IntoView {
    let (scope, loaded) = (Scope::current(), RwSignal::new(None));
    let is_requested = StoredValue::new(false);
    render_effect(move || {
        if !when.get() || is_requested.get_value() {
            return;
        }
        is_requested.set_value(true);
        let view = load.0();
        scope.spawn(async move {
            let Ok(view) = view.await else {
                is_requested.set_value(false);
                if let Some(on_error) = on_error {
                    on_error.run(());
                }
                return;
            };
            loaded.set(Some(view));
        });
    });
    view! { <Loaded view=loaded/> }
}

/// Renders a lazily loaded view once the `view` signal holds it, and nothing until then.
#[component]
pub fn Loaded(view: RwSignal<Option<ViewFn>>) -> impl IntoView {
    move || view.get().map(|view| untrack(|| view.run()))
}
