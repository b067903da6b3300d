//! How today's scenario file differs from the one that an earlier release wrote for the same input. See docs/upgrading.md.

use conclave_engine::protocols::RETIRED_SETTINGS;
use conclave_formats::document::aliases;
use serde_json::{Value, json};

pub fn migrate(document: &mut Value, is_link: bool) {
    migrate_fields(document, is_link);
    // Options that differed only in a retired setting now share their settings.
    if let Some(Value::Array(options)) = document.pointer_mut("/figure/choices/options")
        && let Some(shared) = options[0].get("settings").cloned()
        && options.iter().all(|option| option["settings"] == shared)
    {
        options
            .iter_mut()
            .filter_map(Value::as_object_mut)
            .for_each(|option| option.retain(|name, _| name != "settings"));
        document["settings"] = shared;
    }
    if document["algorithm"] != "kafka" {
        return;
    }
    // Kafka's default app was the generic one. A link holds that app, whereas a file only names what differs.
    match document.get_mut("app") {
        Some(app) if *app == true && is_link => *app = json!({ "preset": "steady" }),
        Some(app) if *app == "kafka" => *app = json!(true),
        _ => {}
    }
}

fn migrate_fields(value: &mut Value, is_link: bool) {
    match value {
        Value::Object(fields) => {
            for (name, mut field) in std::mem::take(fields) {
                if RETIRED_SETTINGS.iter().any(|&(.., retired)| retired == name) {
                    continue;
                }
                match (name.rsplit('.').next(), field.as_str()) {
                    (Some("transport"), Some("default")) => field = json!("datagram"),
                    (Some("fencing"), Some("on")) if is_link => field = json!("auto"),
                    _ => migrate_fields(&mut field, is_link),
                }
                fields.insert(aliases::standard_path(&name), field);
            }
        }
        Value::Array(items) => {
            items.iter_mut().for_each(|item| migrate_fields(item, is_link));
            items.retain(|item| item.get("tune") != Some(&json!({})));
        }
        Value::String(text) if text == "appointed" => *text = "kafka".into(),
        Value::String(text) if text == "broken promise" => *text = "violation".into(),
        Value::String(text) if text == "cling_to_office" => *text = "no_step_down".into(),
        _ => {}
    }
}
