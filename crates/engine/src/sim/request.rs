//! Client requests, their responses and admin commands.

use super::ProcessId;
use super::cluster::term_and_role::FencingToken;
use super::rule::Reason;
use std::fmt;

/// Up to eight bytes of text, used for the keys and values of client requests.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct ShortText([u8; 8]);

impl ShortText {
    pub(crate) const EMPTY: ShortText = ShortText([0; 8]);

    /// Returns `None` if the text is longer than eight bytes or contains a NUL byte.
    pub fn new(text: &str) -> Option<ShortText> {
        let bytes = text.as_bytes();
        if bytes.len() > 8 || bytes.contains(&0) {
            return None;
        }
        let mut buffer = [0; 8];
        buffer[..bytes.len()].copy_from_slice(bytes);
        Some(ShortText(buffer))
    }

    pub(crate) fn to_u64(self) -> u64 {
        u64::from_be_bytes(self.0)
    }

    pub fn from_u64(number: u64) -> ShortText {
        ShortText(number.to_be_bytes())
    }

    /// Whether a read of `key` sees this write. `x=1` writes to key `x`, a value without `=` writes to every key, and
    /// an empty key reads every write.
    pub fn is_visible_to(self, key: ShortText) -> bool {
        let key_len =
            |text: &ShortText| text.0.iter().position(|&byte| matches!(byte, 0 | b'=')).unwrap_or(text.0.len());
        let (write_key_len, read_key_len) = (key_len(&self), key_len(&key));
        let has_key = self.0.get(write_key_len) == Some(&b'=');
        !has_key || write_key_len == 0 || read_key_len == 0 || self.0[..write_key_len] == key.0[..read_key_len]
    }
}

impl fmt::Display for ShortText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let len = self.0.iter().position(|&byte| byte == 0).unwrap_or(8);
        f.write_str(std::str::from_utf8(&self.0[..len]).unwrap_or("?"))
    }
}

/// Identifies a client request within a run, starting at 1.
pub type RequestId = u32;

/// A client request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Request {
    Write(ShortText),
    Read(ShortText),
}

/// A node's response to a client request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Response {
    /// The write is committed at this log index, slot or zxid.
    Written { index: u64 },
    /// The read was served from the state after `as_of` committed writes.
    Read { as_of: u64 },
    /// The request had no effect, for a reason such as `"not_the_leader"`.
    Rejected(Reason),
    /// The write was started, but the node can't tell whether it will commit.
    Unknown(Reason),
}

/// The reasons that election-only protocols give for rejecting all client requests.
pub const ELECTION_ONLY_REASONS: [Reason; 2] = [Reason("keeps_no_log"), Reason("keeps_no_values")];

/// A command from an operator, or a notification from the store, that is delivered to one process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AdminCommand {
    /// Tells the receiving process to expire its election timer immediately.
    TimeoutNow,
    /// Transfers leadership to the given process, or to a successor that the protocol chooses.
    Transfer(Option<ProcessId>),
    /// Tells the receiving leader to step down.
    Resign,
    /// Tells the receiving follower to forget its current leader, like etcd's `ForgetLeader`.
    ForgetLeader,
    /// Notifies a leader that the store rejected its write. Holds the highest fencing token the store has seen.
    Fenced(FencingToken),
    /// Notifies a process that a setting changed during the run. The new values are in `Effects::settings`.
    SettingsChanged,
}
