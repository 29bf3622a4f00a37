//! `sealing YZ` publishes a sealing key named after the institution; `sealing YZ KEY AUDITOR` names the keys.
//!
//! `bundle YZ BK 1` names a bundle of CZK on lane 0, unless `lane 3` or a final `in GEM` say otherwise. It is followed by:
//!
//! - `send 10,20`, with these lines. It takes `net`, `until TIME` (an hour after the start), `total 5`, `mark TEXT`, `unsealed`
//!   and `readers YZ,BK` (the two banks);
//! - `empty`, which takes `mark` and `total`;
//! - `accept`, or `accept 10,20 except 0,1` to reject lines. It takes `readers` for a note, and `forged` to overstate amounts;
//! - `reject CODE` or `expire`.

use crate::execution::listed;
use crate::testing::shared::currency_of;
use crate::testing::{after, amount, key, option};
use syndic_types::families::interbank::tree::{Tree, inner, leaf};
use syndic_types::families::interbank::{Channel, Instruction, Mode, RejectedLine};
use syndic_types::families::sealed::{self, Envelope, Note, SealingKey};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Amount;

fn sealing_key(name: &str) -> SealingKey {
    *key(name).as_bytes()
}

pub(super) fn note(readers: &str) -> Note {
    let envelope = |name: &str| Envelope { reader: sealing_key(name), ciphertext: vec![9; 80].try_into().unwrap() };
    Note { commitment: Digest::ZERO, envelopes: listed(readers.split(',').map(envelope)) }
}

fn amounts(lines: &str) -> Vec<Amount> {
    lines.split(',').map(amount).collect()
}

fn tree(amounts: &[Amount]) -> Tree {
    Tree::new(&std::array::from_fn(|index| {
        leaf(amounts.get(index).copied().unwrap_or_default(), inner(&[index as u8]))
    }))
}

fn rejected_lines(lines: &str, indexes: &str, is_forged: bool) -> Vec<RejectedLine> {
    let amounts = amounts(lines);
    let tree = tree(&amounts);
    let line = |index: &str| {
        let index: u8 = index.parse().unwrap();
        let amount = amounts.get(usize::from(index)).copied().unwrap_or_default().saturating_add(is_forged.into());
        RejectedLine { index, amount, inner: inner(&[index]), path: tree.path(index).unwrap_or_default() }
    };
    indexes.split(',').map(line).collect()
}

/// Without lines, the bundle is empty.
fn send(channel: Channel, sequence: u64, lines: Option<&str>, words: &[&str]) -> Instruction {
    let amounts = lines.map(amounts).unwrap_or_default();
    let sum = amounts.iter().fold(Amount::ZERO, |sum, each| sum.saturating_add(each.get()));
    let banks = format!("{},{}", channel.from, channel.to);
    let is_sealed = lines.is_some() && !words.contains(&"unsealed");
    Instruction::Send {
        channel,
        sequence,
        total: option(words, "total").map_or(sum, amount),
        root: if lines.is_some() { tree(&amounts).root() } else { Digest::ZERO },
        mode: if words.contains(&"net") { Mode::Net } else { Mode::Gross },
        expires: after(option(words, "until").unwrap_or("3600000")),
        bookmark: option(words, "mark").unwrap_or_default().as_bytes().to_vec().try_into().unwrap(),
        note: is_sealed.then(|| note(option(words, "readers").unwrap_or(&banks))),
        body: vec![7; 16 * amounts.len()].try_into().unwrap(),
    }
}

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    if let ["sealing", bank, ref keys @ ..] = *words {
        let (key, auditor) = (sealing_key(keys.first().unwrap_or(&bank)), keys.get(1).copied().map(sealing_key));
        return Some(sealed::Instruction::Register { institution: bank.parse().unwrap(), key, auditor }.into());
    }
    let (words, currency) = currency_of(words);
    let ["bundle", from, to, sequence, ref rest @ ..] = *words else { return None };
    let lane = option(rest, "lane").map_or(0, |lane| lane.parse().unwrap());
    let channel = Channel { currency, from: from.parse().unwrap(), to: to.parse().unwrap(), lane };
    let sequence = sequence.parse().unwrap();
    let instruction = match *rest {
        ["send", lines, ..] => send(channel, sequence, Some(lines), rest),
        ["empty", ..] => send(channel, sequence, None, rest),
        ["accept", ..] => {
            let lines =
                option(rest, "except").map(|indexes| rejected_lines(rest[1], indexes, rest.contains(&"forged")));
            let (rejected, note) = (listed(lines.unwrap_or_default()), option(rest, "readers").map(note));
            Instruction::Accept { channel, sequence, rejected, note }
        }
        ["reject", code, ..] => Instruction::Reject { channel, sequence, code: code.parse().unwrap() },
        ["expire", ..] => Instruction::Expire { channel, sequence },
        _ => return None,
    };
    Some(instruction.into())
}
