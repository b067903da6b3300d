//! Pieces of the page: elements made by plain calls, for whatever is in the first load.
//!
//! A view of Leptos is a type of its own, with code of its own to build, change and drop it; on the first picture those
//! weighed more than the engine. A `Piece` is one type. What changes is a [fact](super::fact), and what comes later
//! with its part of the program is written as views: `held` puts a view into a piece, and `Piece::view` a piece into a view.
//!
//! What keeps a piece up to date, and what listens to it, ends with the owner under which it was made.

pub mod held;

pub use held::held;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, HtmlInputElement};

/// An element, with what keeps it up to date. Copies are the same element.
#[derive(Clone)]
pub struct Piece(Element);

/// An HTML element of this class; `""` for none.
pub fn html(tag: &str, class: &str) -> Piece {
    made(document().create_element(tag), class)
}

/// An element of a drawing.
pub fn svg(tag: &str, class: &str) -> Piece {
    made(document().create_element_ns(Some("http://www.w3.org/2000/svg"), tag), class)
}

fn made(element: Result<Element, JsValue>, class: &str) -> Piece {
    // Not `expect`: it would bring along everything that can print whatever a browser throws.
    let Ok(element) = element else { panic!("an unknown tag") };
    let piece = Piece(element);
    if class.is_empty() { piece } else { piece.with("class", class) }
}

/// Does this now, and again whenever a signal changes that it read. What it makes lasts until then.
pub fn keep(work: impl FnMut() + 'static) {
    keep_boxed(Box::new(work));
}

fn keep_boxed(mut work: Box<dyn FnMut()>) {
    StoredValue::new_local(RenderEffect::new(move |_: Option<()>| work()));
}

/// What of an element a text is kept in.
#[derive(Clone, Copy)]
enum Place {
    Attribute(&'static str),
    /// Spoken, and shown under the pointer.
    Name,
    Text,
    Markup,
}

/// What of an element is there or not.
#[derive(Clone, Copy)]
enum Mark {
    /// An attribute that says `true` or `false`.
    Flag(&'static str),
    Attribute(&'static str),
    Class(&'static str),
}

impl Piece {
    pub fn element(&self) -> &Element {
        &self.0
    }

    // ---- attributes ---------------------------------------------------------------------------------------

    pub fn with(self, name: &str, value: &str) -> Piece {
        let _ = self.element().set_attribute(name, value);
        self
    }

    /// What it is called: spoken, and shown under the pointer.
    pub fn named(self, name: &str) -> Piece {
        self.with("aria-label", name).with("title", name)
    }

    /// An attribute that is always what this says.
    pub fn keep(self, name: &'static str, value: impl Fn() -> String + 'static) -> Piece {
        self.keep_text(Place::Attribute(name), Box::new(value))
    }

    /// The name, kept to what this says.
    pub fn keep_named(self, name: impl Fn() -> String + 'static) -> Piece {
        self.keep_text(Place::Name, Box::new(name))
    }

    /// An attribute that says `true` or `false`.
    pub fn flag(self, name: &'static str, is_so: impl Fn() -> bool + 'static) -> Piece {
        self.keep_mark(Mark::Flag(name), Box::new(is_so))
    }

    /// An attribute that is there or not, such as `hidden`.
    pub fn only_while(self, name: &'static str, is_so: impl Fn() -> bool + 'static) -> Piece {
        self.keep_mark(Mark::Attribute(name), Box::new(is_so))
    }

    /// A class that it has while this is so.
    pub fn class_while(self, class: &'static str, is_so: impl Fn() -> bool + 'static) -> Piece {
        self.keep_mark(Mark::Class(class), Box::new(is_so))
    }

    /// In the order of Tab while this is so, else reached by script alone.
    pub fn tab_stop(self, is_so: impl Fn() -> bool + 'static) -> Piece {
        self.keep("tabindex", move || if is_so() { "0" } else { "-1" }.into())
    }

    /// The value of a field or of a list of choices.
    pub fn keep_value(self, value: impl Fn() -> String + 'static) -> Piece {
        self.keep_value_boxed(Box::new(value))
    }

    fn keep_value_boxed(self, value: Box<dyn Fn() -> String>) -> Piece {
        let field: HtmlInputElement = self.element().clone().unchecked_into();
        // Whatever was typed since: not only when the text is another one.
        keep(move || field.set_value(&value()));
        self
    }

    // ---- what is in it ------------------------------------------------------------------------------------

    pub fn put(self, child: Piece) -> Piece {
        let _ = self.element().append_child(child.element());
        self
    }

    pub fn put_all(self, children: impl IntoIterator<Item = Piece>) -> Piece {
        children.into_iter().fold(self, Piece::put)
    }

    /// A text behind what is in it already.
    pub fn text(self, text: &str) -> Piece {
        let _ = self.element().append_with_str_1(text);
        self
    }

    /// A text, and nothing else, kept to what this says.
    pub fn says(self, text: impl Fn() -> String + 'static) -> Piece {
        self.keep_text(Place::Text, Box::new(text))
    }

    /// Markup of our own making, and nothing else.
    pub fn markup(self, markup: &str) -> Piece {
        self.element().set_inner_html(markup);
        self
    }

    /// The same, kept to what this says.
    pub fn draws(self, markup: impl Fn() -> String + 'static) -> Piece {
        self.keep_text(Place::Markup, Box::new(markup))
    }

    /// What this makes, and nothing else, made anew whenever a signal changes that it read.
    pub fn holds(self, make: impl Fn() -> Vec<Piece> + 'static) -> Piece {
        self.holds_boxed(Box::new(make))
    }

    fn holds_boxed(self, make: Box<dyn Fn() -> Vec<Piece>>) -> Piece {
        let element = self.clone();
        keep(move || {
            let inside = js_sys::Array::new();
            for piece in make() {
                inside.push(piece.element());
            }
            element.element().replace_children_with_node(&inside);
        });
        self
    }

    /// As many rows as this counts. A row that stays is not made anew, and keeps the focus: it follows what it shows.
    pub fn rows(self, count: impl Fn() -> usize + 'static, row: impl Fn(usize) -> Piece + 'static) -> Piece {
        self.rows_boxed(Box::new(count), Box::new(row))
    }

    fn rows_boxed(self, count: Box<dyn Fn() -> usize>, row: Box<dyn Fn(usize) -> Piece>) -> Piece {
        let element = self.clone();
        let owner = Owner::current().unwrap_or_default();
        let mut rows = Vec::<(Owner, Piece)>::new();
        keep(move || {
            let count = count();
            for (owner, row) in rows.drain(count.min(rows.len())..) {
                row.element().remove();
                owner.cleanup();
            }
            while rows.len() < count {
                let owner = owner.child();
                let row = owner.with(|| untrack(|| row(rows.len())));
                element.clone().put(row.clone());
                rows.push((owner, row));
            }
        });
        self
    }

    /// Gives its place on the page to another.
    pub fn make_way_for(&self, other: &Piece) {
        let _ = self.element().replace_with_with_node_1(other.element());
    }

    // ---- what happens to it -------------------------------------------------------------------------------

    pub fn on<E: JsCast>(self, event: &'static str, mut heard: impl FnMut(E) + 'static) -> Piece {
        self.listen(event, Box::new(move |event| heard(event.unchecked_into())));
        self
    }

    pub fn on_click(self, pressed: impl Fn() + 'static) -> Piece {
        self.listen("click", Box::new(move |_| pressed()));
        self
    }

    /// Keeps a text of it to what this says, and touches the page only when that is another one.
    fn keep_text(self, place: Place, text: Box<dyn Fn() -> String>) -> Piece {
        let piece = self.clone();
        let mut before = None::<String>;
        keep(move || {
            let text = text();
            if before.as_ref() == Some(&text) {
                return;
            }
            match place {
                Place::Attribute(name) => drop(piece.clone().with(name, &text)),
                Place::Name => drop(piece.clone().named(&text)),
                Place::Text => piece.element().set_text_content(Some(&text)),
                Place::Markup => piece.element().set_inner_html(&text),
            }
            before = Some(text);
        });
        self
    }

    /// The same for something that is so or not.
    fn keep_mark(self, mark: Mark, is_so: Box<dyn Fn() -> bool>) -> Piece {
        let piece = self.clone();
        let mut before = None::<bool>;
        keep(move || {
            let now = is_so();
            if before.replace(now) == Some(now) {
                return;
            }
            match mark {
                Mark::Flag(name) => drop(piece.clone().with(name, if now { "true" } else { "false" })),
                Mark::Attribute(name) => drop(piece.element().toggle_attribute_with_force(name, now)),
                Mark::Class(class) => drop(piece.element().class_list().toggle_with_force(class, now)),
            }
        });
        self
    }

    fn listen(&self, event: &'static str, heard: Box<dyn FnMut(Event)>) {
        let heard = Closure::wrap(heard);
        let _ = self.element().add_event_listener_with_callback(event, heard.as_ref().unchecked_ref());
        StoredValue::new_local(Listener { piece: self.clone(), event, heard });
    }
}

/// Listens until it is dropped.
struct Listener {
    piece: Piece,
    event: &'static str,
    heard: Closure<dyn FnMut(Event)>,
}

impl Drop for Listener {
    fn drop(&mut self) {
        let heard = self.heard.as_ref().unchecked_ref();
        let _ = self.piece.element().remove_event_listener_with_callback(self.event, heard);
    }
}
