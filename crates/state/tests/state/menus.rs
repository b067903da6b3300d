//! The speed menu and the scenario list stay short, and always show the current choice.

use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::Setup;
use conclave_render::story::{SPEEDS, menu_speeds};
use conclave_state::scenario_menu::folded_scenarios;

#[test]
fn the_speed_menu_has_six_speeds_including_the_current_one_and_real_time() {
    for current in 0..SPEEDS.len() {
        let speeds = menu_speeds(Some(current));
        assert!(speeds.len() == 6 && speeds.is_sorted() && speeds.contains(&current), "{speeds:?}");
        assert!(speeds.iter().any(|&index| SPEEDS[index] == (1, 1)));
    }
}

#[test]
fn the_scenario_list_has_fewer_than_twelve_including_the_current_one() {
    for builtin in BuiltinScenario::all() {
        let setup = Setup::from_builtin(builtin);
        let total = BuiltinScenario::all().filter(|other| other.scenario().algorithm == setup.algorithm()).count();
        let folded = folded_scenarios(&setup);
        assert_eq!(total - folded.len(), total.min(11));
        assert!(!folded.contains(&builtin.id) && !folded.contains(&"raft-paused-leader"), "{}", builtin.id);
    }
}
