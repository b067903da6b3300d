//! The legend names the symbols that a failover shows most, and fits on a phone.

use crate::picture::{laptop, messages, picture};
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MILLISECOND, SECOND, Target};
use conclave_formats::Setup;
use conclave_render::model::Rect;
use conclave_render::picture::{LEGEND_HEIGHT_PX, Mark, labels_in, render_marks};

/// Identifies a symbol. Tags that name different nodes are the same symbol.
fn symbol_id(marks: &[Mark]) -> String {
    match (marks, labels_in(marks).first()) {
        ([Mark::Colored(_, marks)], _) => symbol_id(marks),
        (_, Some(label)) => label.text.replace(char::is_numeric, ""),
        _ => render_marks(marks),
    }
}

/// The symbol of each message that is drawn from the leader's crash until shortly after the next election.
fn failover_symbols(setup: &Setup) -> Vec<String> {
    let mut player = Player::without_timeline(setup.recording()).expect("a valid scenario");
    player.advance(setup.preview_time() + SECOND);
    player.apply_action(Fault::Crash(Target::Leader));
    let (crashed_at, mut seen, mut symbols) = (player.now(), Vec::new(), Vec::new());
    let elected_at = |player: &Player| player.sim().facts().tenures().last().expect("a leader").from;
    while elected_at(&player) < crashed_at || player.now() < elected_at(&player) + 200 * MILLISECOND {
        player.advance(10 * MILLISECOND);
        for message in messages(player.sim()) {
            if !seen.contains(&message.id) {
                seen.push(message.id);
                symbols.extend(
                    picture(player.sim(), &laptop()).sprite(&message).map(|sprite| symbol_id(&sprite.symbol())),
                );
            }
        }
    }
    symbols
}

#[test]
fn the_legend_names_the_common_symbols_of_a_failover_in_three_rows_on_a_phone() {
    for algorithm in Algorithm::all() {
        let (id, setup) = (algorithm.id(), Setup::default_for(algorithm));
        let legend = picture(setup.scenario.open().expect("a valid scenario").as_ref(), &laptop()).legend();
        let symbols: Vec<String> = (1..=3).flat_map(|seed| failover_symbols(&setup.clone().with_seed(seed))).collect();
        assert!(symbols.len() > 50, "{id}");
        for symbol in
            symbols.iter().filter(|&symbol| legend.entries.iter().all(|entry| symbol_id(&entry.icon) != *symbol))
        {
            let percent = 100 * symbols.iter().filter(|&other| other == symbol).count() / symbols.len();
            assert!(percent <= 5, "{id}: {percent}% of the messages are {symbol}");
        }
        let svg = legend.render(Rect::new(0.0, 0.0, 351.0, 3.0 * LEGEND_HEIGHT_PX));
        assert!(legend.entries.iter().all(|entry| svg.contains(&format!(">{}<", entry.name))), "{id}");
    }
}
