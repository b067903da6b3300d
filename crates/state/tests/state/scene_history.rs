//! Undo in the scene editor, and scenes that two tabs changed at once.

use crate::open_run::raft;
use conclave_learn::scenes::{MAX_SCENES, Scene, Scenes, parse_scenes, with_concurrent_scenes};
use conclave_state::scene_history::SceneHistory;

fn scenes(captions: &[&str]) -> Scenes {
    let link = raft().link();
    let scene = |caption: &&str| Scene { notes: "Ask why".into(), ..Scene::new(link.clone(), (*caption).into()) };
    Scenes { title: String::new(), scenes: captions.iter().map(scene).collect() }
}

#[test]
fn undo_survives_a_reload_and_keeps_later_edits() {
    let mut list = scenes(&["a", "b", "c"]);
    let mut history = SceneHistory::default();
    history.remove(&mut list, 1);
    history.remove(&mut list, 0);
    history.import(&mut list, scenes(&["d", "e"])).unwrap();
    list.scenes[0].caption = "c2".into();
    list.scenes[2].caption = "e2".into();
    let mut list = parse_scenes(&list.to_json()).unwrap();
    let mut history = SceneHistory::parse(&history.to_json());
    while history.describe_latest().is_some() {
        history.undo(&mut list).unwrap();
    }
    assert_eq!(list.to_json(), scenes(&["a", "b", "c2", "e2"]).to_json());
}

#[test]
fn undoing_an_import_takes_back_only_the_title_that_it_set() {
    for own_title in ["", "Mine", "Imported"] {
        let mut list = Scenes { title: own_title.into(), ..scenes(&["a"]) };
        let mut history = SceneHistory::default();
        history.import(&mut list, Scenes { title: "Imported".into(), ..scenes(&["b"]) }).unwrap();
        assert_eq!(list.title, if own_title.is_empty() { "Imported" } else { own_title });
        history.undo(&mut list).unwrap();
        assert_eq!(list.title, own_title);
    }
}

#[test]
fn a_removed_scene_waits_until_the_list_has_room() {
    let mut list = scenes(&["a"]);
    let mut history = SceneHistory::default();
    history.remove(&mut list, 0);
    assert!(history.undo(&mut scenes(&["b"; MAX_SCENES])).is_err());
    history.undo(&mut list).unwrap();
    assert_eq!(list.scenes[0].caption, "a");
}

#[test]
fn unsaved_scenes_gain_those_that_another_tab_added_or_edited() {
    let file = |captions: &[&str]| scenes(captions).to_json();
    let merged = with_concurrent_scenes(&file(&["b", "mine"]), &file(&["a", "b"]), &file(&["a", "b2", "theirs"]));
    assert_eq!(merged, file(&["b", "mine", "b2", "theirs"]));
}
