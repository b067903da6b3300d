//! Rule switches, which disable individual rules of a protocol to show why each is needed.

/// The first `COUNT` items of `all`, for a build that omits the rest.
pub const fn prefix<T: Copy, const COUNT: usize>(all: &[T]) -> [T; COUNT] {
    let mut items = [all[0]; COUNT];
    let mut index = 0;
    while index < COUNT {
        items[index] = all[index];
        index += 1;
    }
    items
}

/// Defines `Switch` and `Switches` for a settings type that has a `switches` field. Each line gives a variant, its id,
/// the rule that it disables and, optionally, the condition under which that has an effect. Links encode switches by
/// position, so add new ones at the end.
macro_rules! switches {
    (shows) => { $crate::sim::config::settings::Relevance::Always };
    (shows $shows:expr) => { $shows };
    ($settings:ident: $($(#[$doc:meta])* $name:ident = $id:literal, $rule:expr $(, $shows:expr)?;)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub enum Switch {
            $($(#[$doc])* $name,)*
        }

        /// The set of rules that are disabled in a run.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
        pub struct Switches(u32);

        /// Whether this is a full build. False only for the minimal build of Raft.
        #[allow(dead_code, reason = "most protocols have only a full build")]
        pub(super) const RULES_CAN_GO: bool = true;

        impl Switches {
            pub(super) const ALL: &'static [$crate::sim::config::settings::DisableableRule] =
                if RULES_CAN_GO {
                    &[$($crate::sim::config::settings::DisableableRule {
                        id: $id,
                        rule: $rule,
                        relevance: $crate::protocols::rule_switches::switches!(shows $($shows)?),
                    }),*]
                } else {
                    &[]
                };

            pub fn of(switches: &[Switch]) -> Switches {
                Switches(switches.iter().fold(0, |set, &switch| set | 1 << switch as u32))
            }

            pub(super) fn read(bits: u64) -> Switches {
                Switches(bits as u32)
            }

            pub(super) fn value(self) -> $crate::sim::config::settings::Value {
                $crate::sim::config::settings::Value::Count(self.0.into())
            }

            #[inline(always)]
            pub(super) const fn has(self, switch: Switch) -> bool {
                RULES_CAN_GO && self.0 & 1 << switch as u32 != 0
            }
        }

        /// Whether `switch` is on, which disables its rule.
        #[inline(always)]
        pub(super) const fn switched(settings: &$settings, switch: Switch) -> bool {
            settings.switches.has(switch)
        }

        impl $settings {
            /// Returns these settings with only the given rule disabled.
            #[must_use]
            pub fn without(mut self, switch: Switch) -> $settings {
                self.switches = Switches::of(&[switch]);
                self
            }
        }
    };
}
pub(super) use switches;
