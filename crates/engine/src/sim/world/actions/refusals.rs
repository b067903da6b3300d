//! Why an action is refused. Each reason has a message `common-reason-ID`.

use super::ActionResult;
use crate::sim::protocol::{Protocol, ProtocolSettings};
use crate::sim::world::World;
use crate::sim::{FIRST_STORE_KIND, Fault, MessageSelector, ProcessId, Reason, SettingScope, Target};

pub(super) const NO_SUCH_TARGET: Reason = Reason("nobody_fits");
pub(super) const NOT_A_PROCESS: Reason = Reason("not_a_process");
pub(super) const NOT_A_NODE: Reason = Reason("not_a_node");
pub(super) const ALREADY_DOWN: Reason = Reason("already_down");
pub(super) const ALREADY_UP: Reason = Reason("already_up");
pub(super) const NOT_RUNNING: Reason = Reason("not_running");
pub(super) const NOT_PAUSED: Reason = Reason("not_paused");
pub(super) const NO_TIMER: Reason = Reason("no_running_timer");
pub(super) const FIXED_MEMBERSHIP: Reason = Reason("members_stay");
pub(super) const ALL_ON_ONE_SIDE: Reason = Reason("all_on_one_side");
pub(super) const NO_SUCH_MESSAGE: Reason = Reason("no_such_message");
pub(super) const NO_TRAFFIC: Reason = Reason("no_such_traffic");
pub(super) const CLIENT_DOWN: Reason = Reason("client_down");
pub(super) const CLIENT_CUT_OFF: Reason = Reason("client_cut_off");
pub(super) const BAD_VALUE: Reason = Reason("bad_value");
pub(super) const FIXED_SETTING: Reason = Reason("setting_is_fixed");
pub(super) const UNUSED_SETTING: Reason = Reason("setting_is_unused");

pub(super) const NOTHING_TO_HEAL: Reason = Reason("nothing_to_heal");
pub(super) const ALREADY_CUT: Reason = Reason("already_cut");
pub(super) const ALREADY_SET: Reason = Reason("already_set");
pub(super) const NO_SUCH_LINK: Reason = Reason("no_such_link");
pub(super) const NO_DISK: Reason = Reason("no_disk");
pub(super) const NO_PENDING_WRITE: Reason = Reason("no_pending_write");
pub(super) const MESSAGE_STALLED: Reason = Reason("message_stalled");
pub(super) const DISCARDS_DUPLICATES: Reason = Reason("discards_duplicates");
pub(super) const TOO_MANY_MESSAGES: Reason = Reason("too_many_messages");

/// Whether the action found its target, but had nothing to change. Like a command that a node declines, it then has
/// only its own event, which gives the reason.
pub(super) fn is_declined(reason: Reason) -> bool {
    [
        NOTHING_TO_HEAL,
        ALREADY_CUT,
        ALREADY_SET,
        NO_SUCH_LINK,
        NO_DISK,
        NO_PENDING_WRITE,
        MESSAGE_STALLED,
        DISCARDS_DUPLICATES,
        TOO_MANY_MESSAGES,
    ]
    .contains(&reason)
}

impl<P: Protocol> World<P> {
    /// Refuses an action whose target lacks the thing that it acts on.
    pub(super) fn check_target(&self, fault: &Fault) -> ActionResult {
        match *fault {
            Fault::Drop(selector)
            | Fault::Duplicate(selector)
            | Fault::Delay(selector, _)
            | Fault::Deliver(selector) => self.check_selector(selector),
            Fault::CutLink { from, to, both } => {
                let links = self.resolve_links(from, to, both)?;
                // The members of a service that is simulated as one server have no links of their own.
                let joins_regions = matches!((from, to), (Target::Region(one), Target::Region(other)) if one != other);
                require(joins_regions || links.iter().any(|&(from, to)| is_link(from, to)), NO_SUCH_LINK)
            }
            Fault::ConfigureLink { from, to, both, .. } => {
                let links = self.resolve_links(from, to, both)?;
                require(links.iter().any(|&(from, to)| is_link(from, to)), NO_SUCH_LINK)?;
                require(links.iter().any(|&(from, to)| self.may_carry(None, Some(from), Some(to))), NO_TRAFFIC)
            }
            Fault::SlowDisk(target, _) | Fault::Flush(target) if !matches!(target, Target::Region(_)) => {
                let slot = self.process_slot(target)?;
                require(self.settings[slot].writes_to_disk(self.resolve(target)?), NO_DISK)
            }
            Fault::Transfer { to: Some(target), .. } | Fault::ChangeMember(_, target, _) => {
                require(self.resolve(target)?.is_node(), NOT_A_NODE)
            }
            Fault::ChangeSetting(SettingScope::Store, ..) => require(self.kernel.app.is_none(), UNUSED_SETTING),
            _ => Ok(()),
        }
    }

    /// A drop or delay can wait for messages, but not for ones that are never sent.
    fn check_selector(&self, selector: MessageSelector) -> ActionResult {
        let (MessageSelector::Matching { kind, from, to } | MessageSelector::All { kind, from, to }) = selector else {
            return Ok(());
        };
        let fixed_process = |end| match end {
            Some(target @ (Target::Process(_) | Target::Region(_))) => self.resolve(target).map(Some),
            _ => Ok(None),
        };
        require(self.may_carry(kind, fixed_process(from)?, fixed_process(to)?), NO_TRAFFIC)
    }

    /// Whether such a message can exist. `None` stands for any kind, sender or receiver.
    fn may_carry(&self, kind: Option<u8>, from: Option<ProcessId>, to: Option<ProcessId>) -> bool {
        let involves_store = [from, to].contains(&Some(ProcessId::Store));
        if from.zip(to).is_some_and(|(from, to)| involves_store && !is_link(from, to)) {
            return false;
        }
        match kind {
            // A later `tune` can still add a workload.
            Some(FIRST_STORE_KIND..) => self.kernel.app.is_none(),
            Some(_) => !involves_store,
            None => !involves_store || !self.kernel.is_store_unused(),
        }
    }
}

/// The store, the app and the client talk only to nodes.
fn is_link(from: ProcessId, to: ProcessId) -> bool {
    from != to && (from.is_node() || to.is_node() || ![from, to].contains(&ProcessId::Store))
}

pub(super) fn require(condition: bool, reason: Reason) -> ActionResult {
    if condition { Ok(()) } else { Err(reason) }
}
