//! Builds a server's initial epochs and history from a scenario file.

use super::disk::{Disk, Txn};
use super::zxid::Zxid;
use crate::sim::{DataValue, DiskKind, ValidationError};

/// Maximum number of transactions that a scenario file may put in a server's initial history.
const MAX_HISTORY_LEN: u64 = 10_000;

impl Disk {
    /// Applies one field of the server's `initial` entry:
    ///
    /// - `accepted_epoch`, `current_epoch`: numbers. Both default to the epoch of the last transaction.
    /// - `zxid`: `[epoch, count]`, a history within one epoch. A count of 0 marks the start of the epoch.
    /// - `log`: all transactions in order, each as an epoch or as `[epoch, count]`, which allows gaps.
    /// - `in_snapshot`: the number of oldest transactions that are not in the log.
    ///
    /// # Errors
    /// Fails if the field is unknown or its value is invalid.
    pub(super) fn seed(&mut self, field: &str, value: &DataValue) -> Result<(), ValidationError> {
        match field {
            "zxid" | "log" if self.last_zxid() > Zxid::ZERO => return Err(ValidationError::InitialZxidAndLog),
            "accepted_epoch" => self.accepted_epoch = self.accepted_epoch.max(parse_u32(value)?),
            "current_epoch" => {
                self.current_epoch = parse_u32(value)?;
                self.accepted_epoch = self.accepted_epoch.max(self.current_epoch);
            }
            "zxid" => match value.as_numbers()?[..] {
                [0, 0] => self.seed_history(&[])?,
                [_, 0] => self.seed_history(std::slice::from_ref(value))?,
                [epoch, count] if count <= MAX_HISTORY_LEN => {
                    self.seed_history(&vec![DataValue::Number(epoch); count as usize])?
                }
                _ => return Err(ValidationError::InitialZxid { max: MAX_HISTORY_LEN }),
            },
            "log" => self.seed_history(value.as_list()?)?,
            "in_snapshot" => {
                let history_len = self.history.len() as u32;
                self.snapshot_len = Some(parse_u32(value)?)
                    .filter(|count| *count <= history_len)
                    .ok_or(ValidationError::InitialBeyondHistory { max: history_len.into() })?;
            }
            _ => return Err(DiskKind::Zab.unknown_field(field)),
        }
        Ok(())
    }

    fn seed_history(&mut self, txns: &[DataValue]) -> Result<(), ValidationError> {
        if txns.len() as u64 > MAX_HISTORY_LEN {
            return Err(ValidationError::InitialTooManyEntries { max: MAX_HISTORY_LEN });
        }
        self.history.clear();
        self.empty_epoch = 0;
        for txn in txns {
            let zxid = self.next_zxid(txn)?;
            if zxid <= self.last_zxid() {
                return Err(ValidationError::InitialTransactionOrder);
            }
            if zxid.is_epoch_start() {
                self.empty_epoch = zxid.epoch;
            } else {
                self.history.push(Txn { zxid, value: 0, origin: 0, request: 0 });
            }
        }
        let epoch = self.last_zxid().epoch;
        if self.current_epoch == 0 {
            self.current_epoch = epoch;
        }
        // A server must have accepted the epoch of every transaction that it logged.
        self.accepted_epoch = self.accepted_epoch.max(self.current_epoch).max(epoch);
        Ok(())
    }

    /// Parses one item of a scenario file's initial `log` into a zxid. The item is an `[epoch, counter]` pair, or an
    /// epoch, which stands for the next zxid in that epoch.
    fn next_zxid(&self, txn: &DataValue) -> Result<Zxid, ValidationError> {
        let last = self.last_zxid();
        if let DataValue::List(pair) = txn {
            return match pair.as_slice() {
                [epoch, counter] => Ok(Zxid::new(parse_u32(epoch)?, parse_u32(counter)?)),
                _ => Err(ValidationError::InitialZabLog),
            };
        }
        let epoch = parse_u32(txn)?;
        Ok(Zxid::new(epoch, if epoch == last.epoch { last.counter + 1 } else { 1 }))
    }
}

fn parse_u32(value: &DataValue) -> Result<u32, ValidationError> {
    u32::try_from(value.as_number()?).map_err(|_| ValidationError::NotBelowLimit { limit: 1 << 32 })
}
