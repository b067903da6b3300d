//! Draws the state of a single-server service: the lease holder, or the leader that the controller appointed.

use super::geometry::{Point, Rect, fmt_num};
use super::glyphs::render_seal;
use super::labels::escape_xml;
use super::layout::Layout;
use super::leader_countdown::{LeaderCountdown, row_value};
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{DisplayValue, Inspection, Micros, ProcessId};
use conclave_text::messages::captions::{controller_rows, lease_rows};
use conclave_text::t;

/// The height of the service box at which text is drawn at scale 1.
const BASE_HEIGHT_PX: f64 = 130.0;

/// The state of a lease store or Kafka controller for display: two columns, each with a label and a value.
pub type ServiceRecord = [(&'static str, String); 2];

/// The lease or appointed leader that a server has on record. `None` for ZooKeeper, which shows its znode queue
/// instead.
pub fn service_record(inspection: &Inspection) -> Option<ServiceRecord> {
    let row = |id| row_value(inspection, id);
    let number = |id| if let Some(DisplayValue::Number(number)) = row(id) { Some(*number) } else { None };
    let process = |id| if let Some(DisplayValue::Process(process)) = row(id) { Some(*process) } else { None };
    if let Some(transitions) = number("transitions") {
        return Some(lease_rows(process("holder"), transitions, number("version").unwrap_or(0)));
    }
    let Some(DisplayValue::Processes(in_sync)) = row("in_sync") else { return None };
    Some(controller_rows(process("leader"), number("epoch").unwrap_or(0), in_sync))
}

fn render_text(class: &str, x: f64, y: f64, font_size: f64, text: &str) -> String {
    let [x, y, size] = [x, y, font_size].map(fmt_num);
    let text = escape_xml(text);
    format!("<text class=\"record{class}\" x=\"{x}\" y=\"{y}\" style=\"font-size:{size}px\">{text}</text>")
}

/// Draws the state of a lease store or controller in two columns, one on each side of the server, scaled to fit its
/// box.
pub fn render_record(
    record: &ServiceRecord,
    leader: Option<(ProcessId, Option<Term>, bool)>,
    layout: &Layout,
) -> String {
    let Some(rect) = layout.service_box else { return String::new() };
    let [(left, left_value), (right, right_value)] = record;
    if layout.config.is_compact() {
        let (x, end, top) = (rect.x + 12.0, rect.right() - 12.0, rect.y + 18.0);
        return [
            render_text(" name", x, top, 12.0, left),
            render_text("", x, top + 16.0, 12.0, left_value),
            render_text(" name end", end, top, 12.0, right),
            render_text(" end", end, top + 16.0, 12.0, right_value),
        ]
        .concat();
    }
    let scale = rect.h / BASE_HEIGHT_PX;
    let (x, end, y) = (rect.x + 20.0 * scale, rect.right() - 20.0 * scale, |offset: f64| rect.y + offset * scale);
    let seal = leader.map(|(_, term, _)| render_seal(Point::new(x + 17.0 * scale, y(64.0)), 17.0 * scale, term));
    let indent = if seal.is_some() { 44.0 * scale } else { 0.0 };
    [
        render_text(" name", x, y(30.0), 17.0 * scale, left),
        seal.unwrap_or_default(),
        render_text(" name", x + indent, y(71.0), 21.0 * scale, left_value),
        render_text(" name end", end, y(30.0), 14.0 * scale, right),
        render_text(" end", end, y(70.0), 15.0 * scale, right_value),
    ]
    .concat()
}

/// Where to draw the last line of text inside the coordination service's box `rect`, and its font size in pixels.
fn footer_position(rect: Rect, layout: &Layout) -> (Point, f64) {
    let scale = if layout.config.is_compact() { 0.75 } else { rect.h / BASE_HEIGHT_PX };
    let inset = if layout.config.is_compact() { (12.0, 14.0) } else { (20.0 * scale, 24.0 * scale) };
    (Point::new(rect.x + inset.0, rect.bottom() - inset.1), 16.0 * scale)
}

/// Draws the leader's countdown at the bottom of the service box.
pub fn render_record_countdown(countdown: &LeaderCountdown, layout: &Layout, now: Micros) -> String {
    let Some(rect) = layout.service_box else { return String::new() };
    let (at, font_size) = footer_position(rect, layout);
    countdown.render(at, (0.3 * rect.w, rect.right() - at.x - font_size), font_size, now)
}

/// Draws the notice that replaces the countdown while the service is down or paused.
pub fn render_unavailable(layout: &Layout) -> String {
    let Some(rect) = layout.service_box else { return String::new() };
    let (at, font_size) = footer_position(rect, layout);
    render_text(" name", at.x, at.y + 0.35 * font_size, font_size, t!("stage-service-unavailable"))
}

/// Describes the state of a lease store or controller for screen readers.
pub fn describe_record(record: &ServiceRecord) -> String {
    let [(left, left_value), (right, right_value)] = record;
    format!("{left}: {left_value}. {right}: {right_value}.")
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::scenarios::Scenario;
    use conclave_engine::scenarios::algorithm_registry::Algorithm;
    use conclave_engine::sim::{Fault, Initiator, SECOND, Target};

    #[test]
    fn record_describes_lease_holder_or_appointed_leader() {
        let description = |protocol: &str, crash: bool| {
            let mut sim = Scenario::new(Algorithm::by_id(protocol).expect("a known protocol")).open().expect("opens");
            sim.run_until(5 * SECOND);
            if crash {
                sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
                sim.run_until(20 * SECOND);
            }
            service_record(&sim.inspect(ProcessId::Server(1))).map(|record| describe_record(&record))
        };
        let lease_text = description("lease", false).expect("a lease");
        assert!(lease_text.starts_with("Lease: held by N") && lease_text.contains("acquired 1×"), "{lease_text}");
        assert!(description("lease", true).expect("a lease").contains("acquired 2×"));
        let controller_text = description("appointed", false).expect("a partition");
        assert!(
            controller_text.contains("epoch 1") && controller_text.ends_with("ISR: N1 N2 N3 N4 N5."),
            "{controller_text}"
        );
        let controller_text = description("appointed", true).expect("a partition");
        assert!(controller_text.contains("epoch 2") && controller_text.matches(" N").count() == 5, "{controller_text}");
        assert_eq!(description("zookeeper", false), None);
    }
}
