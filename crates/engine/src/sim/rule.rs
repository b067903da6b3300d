//! IDs of protocol rules and reasons. The text for each ID is in the catalog.

use std::fmt;

/// A rule in docs/protocols, such as `R-5`, `R-6b` or `Z-4`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Rule {
    pub prefix: char,
    pub number: u8,
    /// The letter after the rule's number, such as the `b` in `R-6b`, or a space for none.
    pub suffix: char,
}

impl Rule {
    pub const fn new(prefix: char, number: u8) -> Rule {
        Rule { prefix, number, suffix: ' ' }
    }

    pub const fn with_suffix(prefix: char, number: u8, suffix: char) -> Rule {
        Rule { prefix, number, suffix }
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.prefix, self.number)?;
        if self.suffix != ' ' {
            write!(f, "{}", self.suffix)?;
        }
        Ok(())
    }
}

/// A stable ID that explains why an event had no effect, such as `"not_a_candidate_any_more"`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Reason(pub &'static str);

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}
