//! What nodes store: keys and values of every table, notes, the vote journal with its mark, and write-ahead logs.
//! There is one way to store a value: what is accepted is stored again as the same bytes.

use super::codec::made;
use super::targets::Target;
use syndic_storage::decoders::{READERS, with_right_sums};

pub(super) fn targets() -> Vec<Target> {
    let target = |(name, read): &(&'static str, syndic_storage::decoders::Reader)| {
        let (name, read) = (*name, *read);
        Target::new(&format!("stored_{name}"), seeds(name), move |bytes| {
            let again = read(bytes);
            assert!(again.as_ref().is_none_or(|again| again == bytes), "{name}: it is stored again as other bytes");
            again.is_some()
        })
    };
    READERS.iter().map(target).collect()
}

/// What all other keys and values look like, of which each reader takes some: digests, integers in short and long
/// forms, one beside the other or in a list, and a code.
const SMALL: &[&[u8]] = &[
    &[7],
    &[7, 7],
    &[7, 3, 0, 1],
    &[2, 5, 251, 0, 1],
    &[2, b'Y', b'Z', 0, 5],
    &[7, 2, b'Y', b'Z', 0, 5],
    &[0; 8],
    &[0; 16],
    &[7; 32],
    &[7; 36],
    &[7; 40],
    &[7; 64],
];

fn seeds(name: &str) -> Vec<Vec<u8>> {
    match name {
        "attestations_value" => made("attestation_certificate"),
        "batch_bodies_value" => made("batch"),
        "blocks_value" => made("block"),
        "epochs_value" => made("epoch_terms"),
        "finalizations_value" => made("certificate"),
        "state_key" => made("state_key"),
        "state_value" => made("state_value"),
        "histories_key" => made("account").into_iter().map(|account| [account, vec![0; 8]].concat()).collect(),
        "receipts_value" => receipts(),
        "vote_journal_group" | "journal_groups_value" => groups(),
        "vote_journal_mark" => vec![format!("syndic vote journal 1\n{}\n{:020}\n", "ab".repeat(32), 1207).into_bytes()],
        "metadata_key" => {
            ["format", "chain", "head", "clean", "vote_key", "starts", "floor", "origin", "looked_through"]
                .iter()
                .map(|name| name.as_bytes().to_vec())
                .collect()
        }
        "write_ahead_log" => vec![with_right_sums(&log())],
        "note_of_the_followed_recovery" => vec![vec![7; 33]],
        // Numbered roots of subtrees, and two numbers of parts.
        "snapshot_manifest" => vec![vec![0, 1, 2], [&[2, 0][..], &[7; 32], &[251, 1, 3], &[9; 32], &[3, 1]].concat()],
        // Height and time of the first block, and the steps that lead there.
        "note_of_the_beginning" => {
            made("epoch_step").into_iter().map(|step| [vec![7, 9, 1], step].concat()).chain([vec![7, 9, 0]]).collect()
        }
        _ => SMALL.iter().map(|seed| seed.to_vec()).collect(),
    }
}

fn receipts() -> Vec<Vec<u8>> {
    let all = made("receipt");
    let of = |receipts: &[Vec<u8>]| {
        let mut end = 0;
        let mut value = (receipts.len() as u32).to_be_bytes().to_vec();
        for receipt in receipts {
            end += receipt.len();
            value.extend((end as u32).to_be_bytes());
        }
        [value, receipts.concat()].concat()
    };
    all.chunks(3).map(of).chain([of(&[])]).collect()
}

/// Records of every kind: its tag, its length, and its bytes. The last kind is a stop: its own kind, and two numbers.
fn groups() -> Vec<Vec<u8>> {
    let kinds = ["proposal", "vote", "attestation_vote", "start", "start_record", "block", "certificate", "start"];
    let records: Vec<Vec<u8>> = kinds
        .iter()
        .zip(0u8..)
        .flat_map(|(name, tag)| made(name).into_iter().take(3).map(move |value| (tag, value)))
        .map(|(tag, value)| [vec![tag], (value.len() as u32).to_be_bytes().to_vec(), value].concat())
        .collect();
    let stop = vec![8, 0, 0, 0, 3, 0, 5, 6];
    records.chunks(2).map(<[Vec<u8>]>::concat).chain([records.concat(), stop]).collect()
}

/// A log of three writes, the second of them in three records, without checksums. Each write begins with the number of
/// its first change and how many it has.
fn log() -> Vec<u8> {
    let record =
        |part: u8, payload: &[u8]| [&[0u8; 4][..], &(payload.len() as u16).to_le_bytes(), &[part], payload].concat();
    let write = |number: u64| [&number.to_le_bytes()[..], &1u32.to_le_bytes(), b"hello"].concat();
    [record(1, &write(7)), record(2, &write(8)), record(3, b"and"), record(4, b"on"), record(1, &write(9))].concat()
}
