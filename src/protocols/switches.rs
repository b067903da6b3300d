//! Rule switches, which disable individual rules of a protocol to show why each is needed.

use super::MINIMAL_BUILD_MODULE;

/// Whether the protocol whose switches are in `module` is a full build. The only exception is the minimal build of Raft
/// in the web app's first load, which compiles out rule switches and optional features.
pub const fn is_full_build(module: &str) -> bool {
    let (module, minimal) = (module.as_bytes(), MINIMAL_BUILD_MODULE.as_bytes());
    let mut common_len = 0;
    while common_len < minimal.len() && common_len < module.len() && module[common_len] == minimal[common_len] {
        common_len += 1;
    }
    cfg!(not(feature = "ui")) || common_len < minimal.len() || common_len < module.len()
}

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
    (shows) => { $crate::sim::settings::Relevance::Always };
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
        pub(super) const RULES_CAN_GO: bool = $crate::protocols::switches::is_full_build(module_path!());

        impl Switches {
            pub(super) const ALL: &'static [$crate::sim::settings::DisableableRule] =
                if RULES_CAN_GO {
                    &[$($crate::sim::settings::DisableableRule {
                        id: $id,
                        rule: $rule,
                        relevance: $crate::protocols::switches::switches!(shows $($shows)?),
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

            pub(super) fn value(self) -> $crate::sim::settings::Value {
                $crate::sim::settings::Value::Count(self.0.into())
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
