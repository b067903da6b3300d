//! Finds overlaps in a picture, and anything that leaves the stage or points at nothing.

use conclave_engine::sim::{Micros, ProcessId};
use conclave_render::model::motion::VisibleMessage;
use conclave_render::model::{Point, Rect};
use conclave_render::picture::{Mark, Picture, Place, labels_in};

/// A line of text in stage coordinates.
struct Placed {
    text: String,
    bounds: Rect,
    /// The node that the text is written in.
    inside: Option<ProcessId>,
    /// The node that the text belongs to.
    owner: Option<ProcessId>,
}

fn placed(marks: &[Mark], origin: Point, owner: Option<ProcessId>, inside: Option<ProcessId>) -> Vec<Placed> {
    let labels = labels_in(marks).into_iter().map(|label| (label.text.clone(), label.bounds()));
    labels
        .map(|(text, rect)| Placed {
            text,
            bounds: Rect { x: rect.x + origin.x, y: rect.y + origin.y, ..rect },
            inside,
            owner,
        })
        .collect()
}

/// Vote boxes must keep clear of everything, just like text.
fn vote_boxes(marks: &[Mark], origin: Point, owner: Option<ProcessId>) -> Vec<Placed> {
    let [Mark::Colored(_, marks)] = marks else { return Vec::new() };
    let bounds = marks.iter().filter_map(|mark| match mark {
        Mark::Circle(at, radius, _) => Some(Rect::from_center(origin.offset(at.x, at.y), 2.0 * radius, 2.0 * radius)),
        _ => None,
    });
    bounds.map(|bounds| Placed { text: "a vote box".into(), bounds, inside: None, owner }).collect()
}

/// The boxes among `marks`, which hide the links behind them.
fn opaque_boxes(marks: &[Mark], origin: Point) -> Vec<Rect> {
    let rects = |mark: &Mark| match mark {
        Mark::Box(rect, ..) => vec![Rect { x: rect.x + origin.x, y: rect.y + origin.y, ..*rect }],
        Mark::Colored(_, inner) => opaque_boxes(inner, origin),
        _ => Vec::new(),
    };
    marks.iter().flat_map(rects).collect()
}

/// The values keep clear of each other, of the other nodes, of the boxes and of the `texts`. So does the client.
fn value_problems(picture: &Picture, texts: &[Placed]) -> Vec<String> {
    let (layout, mut problems) = (&picture.layout, Vec::new());
    let mut client = opaque_boxes(&picture.client, Point::default()).into_iter();
    let card = client.next();
    for rect in client.chain(labels_in(&picture.client).iter().map(|label| label.bounds())) {
        if !card.is_some_and(|card| card.contains(rect)) {
            problems.push("something leaves the client's card".to_owned());
        }
    }
    let mut boxes = Vec::from_iter(card.map(|card| (card, None, "the client")));
    for node in &picture.nodes {
        let rects = opaque_boxes(&node.values, node.place.center);
        boxes.extend(rects.into_iter().map(|rect| (rect, Some(node.place.process), "a value")));
    }
    for (index, &(rect, owner, name)) in boxes.iter().enumerate() {
        let cards = [layout.hub, layout.store, layout.board, layout.ranking].into_iter().flatten();
        let mut others = cards.chain(boxes[..index].iter().map(|other| other.0));
        let hits = |place: &Place| Some(place.process) != owner && rect.intersects_circle(place.center, place.radius);
        if !layout.bounds.contains(rect) || others.any(|other| other.intersects(rect)) || layout.places.iter().any(hits)
        {
            problems.push(format!("{name} overlaps a box, a node or the edge"));
        }
        let covered = texts.iter().filter(|text| text.bounds.intersects(rect));
        problems.extend(covered.map(|text| format!("{name} covers {:?}", text.text)));
    }
    problems
}

pub fn problems(picture: &Picture, messages: &[VisibleMessage], now: Micros) -> Vec<String> {
    [text_problems(picture, now), node_problems(picture), message_problems(picture, messages)].concat()
}

fn text_problems(picture: &Picture, now: Micros) -> Vec<String> {
    let (layout, mut problems) = (&picture.layout, Vec::new());
    let mut texts = placed(&picture.backdrop, Point::default(), None, None);
    texts.extend(placed(&picture.system, Point::default(), None, None));
    // The bar and its text are in the hub. The standbys' own countdowns are beside the nodes.
    let mut countdown = picture.countdown(now);
    texts.extend(placed(&countdown.split_off(countdown.len().min(2)), Point::default(), None, None));
    let boxed = [
        (&picture.hub, layout.hub),
        (&countdown, layout.hub),
        (&picture.store, layout.store),
        (&picture.ranking, layout.ranking),
        (&picture.board, layout.board),
    ];
    for (marks, rect) in boxed {
        for text in placed(marks, Point::default(), None, None) {
            if !rect.is_some_and(|rect| rect.contains(text.bounds)) {
                problems.push(format!("{:?} leaves its box", text.text));
            }
            texts.push(text);
        }
    }
    problems.extend((layout.board.is_some() && picture.board.is_empty()).then(|| "the board is empty".to_owned()));
    for node in &picture.nodes {
        let (process, center) = (Some(node.place.process), node.place.center);
        if labels_in(&node.text).is_empty() {
            problems.push(format!("{} has no name", node.place.process));
        }
        texts.extend(placed(&node.text, center, process, process));
        texts.extend(placed(&node.note, center, process, None));
        texts.extend(vote_boxes(&node.votes, center, process));
    }
    // A delay is written on its own link, and on no other.
    let first_delay = texts.len() + picture.timing.iter().take_while(|mark| matches!(mark, Mark::Text(_))).count();
    texts.extend(placed(&picture.timing, Point::default(), None, None));
    for (index, Placed { text, bounds, inside, owner }) in texts.iter().enumerate() {
        let mut check = |is_wrong: bool, what: &str| problems.extend(is_wrong.then(|| format!("{text:?} {what}")));
        check(!layout.bounds.contains(*bounds), "leaves the stage");
        for other in texts[..index].iter().filter(|other| other.bounds.intersects(*bounds)) {
            check(true, &format!("overlaps {:?}", other.text));
        }
        for node in &picture.nodes {
            let place = node.place;
            match *inside == Some(place.process) {
                true => check(bounds.w > 2.0 * place.radius + 2.0, "is wider than its node"),
                false => check(bounds.intersects_circle(place.center, place.radius), "overlaps a node"),
            }
        }
        // Nodes are opaque and cover the links.
        let is_timing = index + labels_in(&picture.timing).len() >= texts.len();
        let crossings = picture.links.iter().filter(|link| (link.is_lit || !is_timing) && link.route.crosses(*bounds));
        check(inside.is_none() && crossings.count() > usize::from(index >= first_delay), "overlaps a link");
        check(
            layout.walls.iter().any(|&x| {
                bounds.x < x && x < bounds.right() && bounds.intersects(Rect { x, w: 1.0, ..layout.areas[0] })
            }),
            "overlaps a wall",
        );
        let is_on_box = [layout.hub, layout.store, layout.board].iter().flatten().any(|rect| rect.intersects(*bounds));
        check(owner.is_some() && inside.is_none() && is_on_box, "overlaps a box");
    }
    problems.extend(value_problems(picture, &texts));
    problems
}

fn node_problems(picture: &Picture) -> Vec<String> {
    let (layout, mut problems) = (&picture.layout, Vec::new());
    for (index, place) in layout.places.iter().enumerate() {
        let mut check =
            |is_wrong: bool, what: &str| problems.extend(is_wrong.then(|| format!("{} {what}", place.process)));
        let bounds = Rect::from_center(place.center, 2.0 * place.outer_radius, 2.0 * place.outer_radius).inflate(-0.1);
        check(!layout.areas.iter().any(|area| area.contains(bounds)), "leaves its area");
        check(!layout.bounds.contains(bounds), "leaves the stage");
        let touches = |center: Point, radius: f64| center.distance(place.center) < radius + place.outer_radius - 0.1;
        check(
            layout.places[..index].iter().any(|other| touches(other.center, other.outer_radius)),
            "overlaps another node",
        );
        let is_on_box = [layout.hub, layout.store, layout.board]
            .iter()
            .flatten()
            .any(|rect| rect.intersects_circle(place.center, place.outer_radius));
        check(is_on_box != place.is_in_hub, "is on the wrong side of a box's edge");
    }
    problems
}

fn message_problems(picture: &Picture, messages: &[VisibleMessage]) -> Vec<String> {
    let (layout, mut problems) = (&picture.layout, Vec::new());
    let is_at = |process: ProcessId, at: Point| {
        let is_near = |rect: Option<Rect>| rect.is_some_and(|rect| rect.intersects_circle(at, 28.0));
        match layout.place(process).filter(|place| !place.is_in_hub) {
            // A line may start at the node's label, and the store's place holds the results.
            Some(Place { slot: Some(slot), .. }) if layout.is_fixed() && is_near(Some(slot.rect.inflate(8.0))) => true,
            None if layout.is_fixed() && process == ProcessId::Store => {
                picture.system.iter().any(|mark| matches!(mark, Mark::Box(rect, ..) if is_near(Some(*rect))))
            }
            Some(place) if layout.areas.len() > 1 && layout.walls.is_empty() => {
                layout.areas.iter().any(|area| area.intersects_circle(place.center, 1.0) && is_near(Some(*area)))
            }
            Some(place) => place.center.distance(at) < place.radius + 28.0,
            None if process == ProcessId::Store => is_near(layout.store),
            None => is_near(layout.hub),
        }
    };
    for message in messages {
        let Some(sprite) = picture.sprite(message) else { continue };
        let (from, to) = (message.id.from, message.id.to);
        let end = sprite.route.point_at(sprite.stop);
        let hits_wall = sprite.stop < 1.0 && layout.walls.iter().any(|wall| (wall - end.x).abs() < 14.0);
        if !is_at(from, sprite.route.from) || !is_at(to, sprite.route.to) && !hits_wall {
            problems.push(format!("a message from {from} to {to} ends at nothing"));
        }
        let glyph_at =
            |step: u8| Rect::from_center(sprite.route.point_at(sprite.stop * f64::from(step) / 4.0), 12.0, 12.0);
        if !(0..=4).all(|step| layout.bounds.contains(glyph_at(step))) {
            problems.push(format!("a message from {from} to {to} leaves the stage"));
        }
    }
    problems
}

/// Asserts that the checks notice when a node of a sound `picture` is moved onto another one, a link or the edge.
pub fn assert_detects_problems(picture: &Picture) {
    assert_eq!(problems(picture, &[], 0), [""; 0]);
    let labeled = picture.nodes.iter().position(|node| !node.note.is_empty()).expect("a node with a label");
    let label = labels_in(&picture.nodes[labeled].note)[0].at;
    let other = picture.nodes[(labeled + 1) % picture.nodes.len()].place.center;
    let spots = [
        (other, "overlaps a node"),
        (picture.links[0].route.point_at(0.5), "overlaps a link"),
        (Point::default(), "leaves the stage"),
    ];
    for (spot, expected) in spots {
        let mut broken = picture.clone();
        broken.nodes[labeled].place.center = spot.offset(-label.x, 3.0 - label.y);
        assert!(problems(&broken, &[], 0).iter().any(|problem| problem.ends_with(expected)), "{expected}");
    }
}
