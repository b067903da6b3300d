//! Connects a run to its script. A script has no settings of its own.

use crate::script::Script;
use crate::shared_text::{TextTable, printable};
use crate::timeout::timeout_range;
use conclave_engine::sim::protocol::{ElectionRequirements, ProtocolSettings, ScriptNames};
use conclave_engine::sim::{END_OF_TIME, Field, Settings, Value};

#[derive(Clone, Default, Debug)]
pub struct CustomSettings {
    pub script: Option<&'static Script>,
    pub texts: TextTable,
}

impl PartialEq for CustomSettings {
    fn eq(&self, other: &CustomSettings) -> bool {
        self.script.map(|script| script.hash) == other.script.map(|script| script.hash)
    }
}

impl Eq for CustomSettings {}

impl Settings for CustomSettings {
    const FIELDS: &'static [Field] = &[];
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("default", CustomSettings::default)];

    fn value(&self, _key: u8) -> Value {
        Value::UNSET
    }

    fn set(&mut self, _key: u8, _value: Value) {}
}

impl ProtocolSettings for CustomSettings {
    /// Nothing is known about how a script copes with a slow or unreachable peer, so it is expected to elect a leader
    /// only while all running nodes reach each other within half of its election timeout.
    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements::new(self.script.map_or(END_OF_TIME, |script| timeout_range(script).0 / 2))
    }

    fn use_code(&mut self, code: Option<&'static str>) {
        self.script = code.and_then(Script::find);
    }

    fn script_names(&self) -> Option<ScriptNames> {
        self.script.map(|script| script.names)
    }

    fn text(&self, id: u64) -> Option<String> {
        self.texts.get(id).map(|text| printable(text.as_str()))
    }
}
