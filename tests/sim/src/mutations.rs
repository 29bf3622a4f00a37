//! Deliberate faults in the agreement core: each breaks one rule, and the simulation or a scenario must notice. One
//! build has them all (`mutated_copy.rs`); the binary `mutate` tries them, and `docs/internals/testing.md` says
//! what came of it.
//!
//! - each says the rule that it breaks;
//! - a text that it replaces occurs once in its file, and is a whole expression, or one or more whole statements;
//! - so is what stands there instead: both are compiled, one beside the other.

/// A file of the copy, the text in it that is replaced, and what stands there instead.
pub type Change = (&'static str, &'static str, &'static str);

/// A fault.
#[derive(Debug, Clone, Copy)]
pub struct Mutation {
    /// Its name.
    pub name: &'static str,
    /// The rule that it breaks.
    pub why: &'static str,
    /// What it changes: one text, or more where one alone would not make the fault.
    pub changes: &'static [Change],
}

const fn mutation(name: &'static str, why: &'static str, changes: &'static [Change]) -> Mutation {
    Mutation { name, why, changes }
}

/// All of them.
pub const MUTATIONS: &[Mutation] = &[
    mutation(
        "quorum-off-by-one",
        "a quorum weighs more than two thirds, not just as much",
        &[(
            "types/src/numbers.rs",
            "u128::from(self.0).saturating_mul(3) > u128::from(total.0).saturating_mul(2)",
            "u128::from(self.0).saturating_mul(3) >= u128::from(total.0).saturating_mul(2)",
        )],
    ),
    mutation(
        "majority-suffices",
        "a quorum weighs more than two thirds, not more than half",
        &[(
            "types/src/numbers.rs",
            "u128::from(self.0).saturating_mul(3) > u128::from(total.0).saturating_mul(2)",
            "u128::from(self.0).saturating_mul(2) > u128::from(total.0)",
        )],
    ),
    mutation(
        "vote-before-its-write",
        "a vote is durable before it leaves: here the host sends first",
        &[(
            "tests/sim/src/simulation/world.rs",
            "if has_promised {\n            self.nodes[node].disk.sync();\n        }",
            "if has_promised { for output in outputs { if self.nodes[node].dies_now() { return self.die(node); } \
             if let Some(at) = honest { self.checkers.does(at, &output); } self.depart(node, output); } \
             return self.nodes[node].disk.sync(); }",
        )],
    ),
    mutation(
        "vote-not-written",
        "a vote is a promise: the core sends none past the journal",
        &[(
            "consensus/src/agreement/voting.rs",
            "self.out(Output::Promise(Promise::Vote(vote.clone())));",
            "self.send_all(Message::Vote(*vote));",
        )],
    ),
    mutation(
        "certificate-not-kept",
        "rule 8: the certificate by which a view is left is durable before any later vote",
        &[("consensus/src/agreement/certificates.rs", "self.out(Output::KeepCertificate(certificate.clone()));", "")],
    ),
    mutation(
        "certificate-kept-too-late",
        "rule 8: before, not after",
        &[
            (
                "consensus/src/agreement/certificates.rs",
                "self.out(Output::KeepCertificate(certificate.clone()));",
                "if !ends_view { self.out(Output::KeepCertificate(certificate.clone())); }",
            ),
            (
                "consensus/src/agreement/certificates.rs",
                "self.end_view(now, &certificate);",
                "self.end_view(now, &certificate); self.out(Output::KeepCertificate(certificate.clone()));",
            ),
        ],
    ),
    mutation(
        "certificates-not-recovered",
        "certificates count again after a restart: a view that was left stays left",
        &[("consensus/src/agreement/recovery.rs", "self.certificates.store(certificate);", "")],
    ),
    mutation(
        "block-not-kept",
        "the block of a vote is durable before the vote",
        &[("consensus/src/agreement/judging.rs", "self.out(Output::KeepBlock(block));", "")],
    ),
    mutation(
        "own-block-not-kept",
        "the block of a proposal is durable before it",
        &[("consensus/src/agreement/proposing.rs", "self.out(Output::KeepBlock(block));", "")],
    ),
    mutation(
        "votes-before-start",
        "nothing is signed before a quorum has recorded the start",
        &[(
            "consensus/src/agreement.rs",
            "self.stopped.is_none() && self.starts.is_confirmed()",
            "self.stopped.is_none()",
        )],
    ),
    mutation(
        "start-not-kept",
        "a start is durable before its record",
        &[("consensus/src/agreement/starting.rs", "self.out(Output::KeepStart(start.clone()));", "")],
    ),
    mutation(
        "own-record-suffices",
        "a quorum, not anybody, records a start",
        &[("consensus/src/agreement/starting.rs", "set.is_quorum(self.recorded_by.iter().copied())", "true")],
    ),
    mutation(
        "older-start-recorded",
        "nobody records a start older than one recorded",
        &[("consensus/src/agreement/starting.rs", "known.counter >= start.counter", "known.counter == start.counter")],
    ),
    mutation(
        "final-batches-forgotten",
        "no batch is ordered twice: not one of a final block",
        &[("consensus/src/agreement/chain.rs", "self.ordered.contains(batch)", "false")],
    ),
    mutation(
        "repeat-on-branch",
        "no batch is ordered twice: not one of a block on the branch",
        &[(
            "consensus/src/agreement/judging.rs",
            "branch.ordered.contains(digest) || self.chain.has_ordered(digest)",
            "self.chain.has_ordered(digest)",
        )],
    ),
    mutation(
        "repeat-in-block",
        "no batch is listed twice by a block",
        &[("consensus/src/agreement/judging.rs", "unique.len() != block.batches.len()", "false")],
    ),
    mutation(
        "leader-repeats-on-branch",
        "a leader lists nothing that its branch has ordered",
        &[(
            "consensus/src/agreement/proposing.rs",
            "branch.ordered.contains(digest) || self.chain.has_ordered(digest)",
            "self.chain.has_ordered(digest)",
        )],
    ),
    mutation(
        "batch-before-window",
        "a batch is ordered at or after its creation",
        &[("consensus/src/agreement/pool.rs", "batch.created <= timestamp", "true")],
    ),
    mutation(
        "batch-after-window",
        "a batch is ordered within an hour",
        &[(
            "consensus/src/agreement/pool.rs",
            "timestamp < batch.created.saturating_add(BATCH_WINDOW_MILLISECONDS)",
            "true",
        )],
    ),
    mutation(
        "batch-of-other-epoch",
        "a batch is ordered in its epoch or the next",
        &[(
            "consensus/src/agreement/pool.rs",
            "batch.epoch == epoch || batch.epoch.checked_add(1) == Some(epoch)",
            "batch.epoch >= epoch",
        )],
    ),
    mutation(
        "batch-not-held",
        "a voter holds every batch that the block lists",
        &[("consensus/src/agreement/judging.rs", "lacking.push(*digest)", "()")],
    ),
    mutation(
        "window-not-judged",
        "a voter checks window and epoch of each batch",
        &[("consensus/src/agreement/judging.rs", "!pool::is_in_window(info, block.timestamp, block.epoch)", "false")],
    ),
    mutation(
        "too-many-batches",
        "a block lists at most the set number of batches",
        &[(
            "consensus/src/agreement/judging.rs",
            "block.batches.len() > usize::from(parameters.block_batches_max)",
            "false",
        )],
    ),
    mutation(
        "too-many-bytes",
        "the batches of a block are at most the set number of bytes",
        &[("consensus/src/agreement/judging.rs", "bytes > parameters.block_bytes_max", "false")],
    ),
    mutation(
        "voter-ignores-k",
        "content is at most K heights above the newest attested one",
        &[(
            "consensus/src/agreement/judging.rs",
            "block.height.since(attested) > parameters.execution_lag_max",
            "false",
        )],
    ),
    mutation(
        "leader-ignores-k",
        "content is at most K heights above the newest attested one",
        &[(
            "consensus/src/agreement/proposing.rs",
            "height.since(attested) <= self.config.parameters.execution_lag_max",
            "true",
        )],
    ),
    mutation(
        "k-off-by-one",
        "K, not K + 1",
        &[(
            "consensus/src/agreement/judging.rs",
            "block.height.since(attested) > parameters.execution_lag_max",
            "block.height.since(attested) > parameters.execution_lag_max + 1",
        )],
    ),
    mutation(
        "time-not-after-parent",
        "a block is later than its parent",
        &[("consensus/src/agreement/judging.rs", "block.timestamp <= branch.timestamp", "false")],
    ),
    mutation(
        "time-equal-to-parent",
        "a block is later than its parent, not as old",
        &[(
            "consensus/src/agreement/judging.rs",
            "block.timestamp <= branch.timestamp",
            "block.timestamp < branch.timestamp",
        )],
    ),
    mutation(
        "drift-ignored",
        "a block is at most the drift bound ahead of the voter's clock",
        &[("consensus/src/agreement/judging.rs", "block.timestamp.since(now) > parameters.clock_drift_max", "false")],
    ),
    mutation(
        "lag-ignored",
        "a block is at most the lag bound behind the voter's clock",
        &[("consensus/src/agreement/judging.rs", "now.since(block.timestamp) > parameters.clock_lag_max", "false")],
    ),
    mutation(
        "height-not-checked",
        "heights follow each other",
        &[("consensus/src/agreement/judging.rs", "Some(block.height) != branch.next_height()", "false")],
    ),
    mutation(
        "reveal-not-checked",
        "the reveal is the leader's link of this turn",
        &[("consensus/src/agreement/judging.rs", "!self.check_reveal(block)", "self.check_reveal(block); false")],
    ),
    mutation(
        "reveal-of-any-turn",
        "the link is that of the turn, not any of the chain",
        &[(
            "consensus/src/agreement/proposing.rs",
            "u64::from(cursor.turn()) == turn && cursor.link() == block.reveal",
            "turn > 0",
        )],
    ),
    mutation(
        "leader-opens-next-link",
        "a leader opens the link of its turn",
        &[(
            "consensus/src/agreement/proposing.rs",
            "self.link(me.index, view)",
            "self.link(me.index, view).saturating_add(1)",
        )],
    ),
    mutation(
        "parent-not-notarized",
        "the parent is notarized",
        &[("consensus/src/agreement/judging.rs", "self.certificates.notarized(below) != Some(block.parent)", "false")],
    ),
    mutation(
        "views-between-not-nullified",
        "every view between parent and block is nullified",
        &[("consensus/src/agreement/judging.rs", "!self.certificates.is_nullified(view)", "false")],
    ),
    mutation(
        "leader-skips-nullification",
        "a leader builds on the newest notarized block, over nullified views only",
        &[("consensus/src/agreement/certificates.rs", "!self.is_nullified(view)", "false")],
    ),
    mutation(
        "notarizes-twice",
        "one notarization a view",
        &[("consensus/src/agreement/journal.rs", "own.notarize.is_none()", "true")],
    ),
    mutation(
        "nullifies-after-finalizing",
        "finalization and nullification exclude each other, also if a late timer asks for a view that was left",
        &[
            (
                "consensus/src/agreement/journal.rs",
                "own.nullify.is_none() && own.finalize.is_none()",
                "own.nullify.is_none()",
            ),
            (
                "consensus/src/agreement/timing.rs",
                "self.vote(now, view, Subject::Nullify);",
                "self.vote(now, view, Subject::Nullify); self.vote(now, view.saturating_sub(1), Subject::Nullify);",
            ),
        ],
    ),
    mutation(
        "finalized-view-not-guarded",
        "finalization and nullification exclude each other, also if the disk has lost the certificate",
        &[(
            "consensus/src/agreement/journal.rs",
            "own.nullify.is_none() && own.finalize.is_none()",
            "own.nullify.is_none()",
        )],
    ),
    mutation(
        "finalizes-after-nullifying",
        "finalization and nullification exclude each other",
        &[(
            "consensus/src/agreement/journal.rs",
            "own.finalize.is_none() && own.nullify.is_none()",
            "own.finalize.is_none()",
        )],
    ),
    mutation(
        "own-votes-not-recounted",
        "own votes count again after a restart",
        &[("consensus/src/agreement/recovery.rs", "self.tallies.count(vote, &self.config.set);", "")],
    ),
    mutation(
        "own-votes-not-recovered",
        "own votes bind after a restart",
        &[("consensus/src/agreement/recovery.rs", "self.journal.record_vote(&vote);", "")],
    ),
    mutation(
        "own-proposal-not-recovered",
        "own proposals bind after a restart",
        &[("consensus/src/agreement/recovery.rs", "self.journal.record_proposal(&proposal);", "")],
    ),
    mutation(
        "view-not-recovered",
        "a view that was left stays left",
        &[("consensus/src/agreement/recovery.rs", "self.view = next;", "")],
    ),
    mutation(
        "contradiction-counts",
        "a vote that contradicts a stored one counts for nothing and is evidence",
        &[("consensus/src/agreement/votes.rs", "votes.contradicted(&vote)", "None")],
    ),
    mutation(
        "contradiction-replaces",
        "a vote that contradicts a stored one counts for nothing: its validator's weight counts once",
        &[(
            "consensus/src/agreement/votes.rs",
            "return Counted::Contradiction((!is_reported).then_some(first));",
            "if is_reported { return Counted::Contradiction(None); } votes.of_kind(&subject).remove(&validator);",
        )],
    ),
    mutation(
        "vote-counts-twice",
        "each validator counts once",
        &[(
            "consensus/src/agreement/votes.rs",
            "return Counted::Known;",
            "votes.add_weight(subject, set.weight(validator)); return Counted::Known;",
        )],
    ),
    mutation(
        "finalizes-what-is-notarized",
        "only a quorum of votes to finalize makes a block final",
        &[(
            "consensus/src/agreement/certificates.rs",
            "self.views.values().rev().find_map(|of_view| of_view.finalization.as_ref())",
            "self.views.values().rev()\
             .find_map(|of_view| of_view.finalization.as_ref().or(of_view.notarization.as_ref()))",
        )],
    ),
    mutation(
        "nullification-does-not-end-view",
        "rule 6: a nullification ends the view",
        &[(
            "consensus/src/agreement/certificates.rs",
            "if let Some(next) = view.next() {\n            self.enter(now, next);\n        }",
            "if let Some(next) = view.next().filter(|_| certificate.subject != Subject::Nullify) { \
             self.enter(now, next); }",
        )],
    ),
    mutation(
        "no-vote-to-finalize",
        "rule 4: a notarization is followed by a vote to finalize",
        &[("consensus/src/agreement/certificates.rs", "self.vote(now, view, Subject::Finalize(digest));", "")],
    ),
    mutation(
        "late-blocks-not-final",
        "rule 7: what a finalization proves is final once its blocks are there",
        &[("consensus/src/agreement.rs", "self.try_finalize(now);", "")],
    ),
    mutation(
        "recovery-proves-nothing",
        "the block from which a recovery goes on is final, also where no certificate says so",
        &[("consensus/src/agreement/interface.rs", "vouched.block() == block", "false")],
    ),
    mutation(
        "attests-twice",
        "one attestation a height, and only the own result",
        &[(
            "consensus/src/agreement/attesting.rs",
            "return self.stop(StopReason::ForeignAttestation { height })",
            "()",
        )],
    ),
    mutation(
        "votes-not-resent",
        "rule 8: own votes are sent again while nothing moves",
        &[(
            "consensus/src/agreement/resending.rs",
            "newest.into_iter().skip(skipped).for_each(|message| self.send_all(message));",
            "",
        )],
    ),
    mutation(
        "certificates-not-resent",
        "rule 8: certificates are sent again while nothing moves",
        &[("consensus/src/agreement/resending.rs", "sent.insert((certificate.view, certificate.subject))", "false")],
    ),
    mutation(
        "content-after-last-block",
        "what is proposed after an epoch's last block is empty",
        &[("consensus/src/agreement/judging.rs", "branch.is_over", "false")],
    ),
    mutation(
        "leader-goes-on-after-last-block",
        "a leader lists nothing after an epoch's last block",
        &[(
            "consensus/src/agreement/proposing.rs",
            "branch.is_over || !self.may_have_content(branch)",
            "!self.may_have_content(branch)",
        )],
    ),
    mutation(
        "epoch-never-ends",
        "the first block at or after the end of an epoch is its last",
        &[("consensus/src/agreement/chain.rs", "block.timestamp >= self.ends", "false")],
    ),
    mutation(
        "timeouts-without-end",
        "timeouts double up to a cap",
        &[(
            "consensus/src/agreement/timing.rs",
            "doubled.unwrap_or(u64::MAX).min(parameters.leader_timeout_max)",
            "doubled.unwrap_or(u64::MAX).min(parameters.leader_timeout_max * 1_000)",
        )],
    ),
    mutation(
        "elects-who-is-not-ready",
        "elected is only whose node said that it is ready, and who is neither jailed nor barred",
        &[("consensus/src/election.rs", "self.candidate.filter(|_| self.is_ready)", "self.candidate")],
    ),
    mutation(
        "weight-reaches-a-third",
        "weights are cut until none reaches a third",
        &[("consensus/src/election.rs", "weights.values_mut().for_each(|weight| *weight = (*weight).min(low));", "")],
    ),
    mutation(
        "too-many-decline-to-lead",
        "the leaders keep more than two thirds of the weight",
        &[("consensus/src/election/leaders.rs", "without.is_quorum_of(total)", "without > Weight::ZERO")],
    ),
    mutation(
        "jail-ends-by-itself",
        "who is jailed stays out until its operator asks",
        &[("consensus/src/election/jail.rs", "!asked_back(*code, *since)", "asked_back(*code, *since)")],
    ),
    mutation(
        "every-turn-is-missed",
        "only turns that came to nothing count as missed",
        &[
            ("consensus/src/turns.rs", "u32::from(next < view)", "u32::from(next <= view)"),
            ("consensus/src/turns.rs", "u64::from(next < view)", "u64::from(next <= view)"),
        ],
    ),
    mutation(
        "leader-never-skipped",
        "a leader that is gone costs one timeout, and then nothing",
        &[("consensus/src/agreement/timing.rs", "self.is_skipped(self.view, now)", "false")],
    ),
    mutation(
        "leader-skipped-when-back",
        "a leader that was heard after its missed slot is waited for",
        &[("consensus/src/agreement/timing.rs", "self.heard.get(&leader).is_none_or(|heard| heard < since)", "true")],
    ),
    mutation(
        "leader-skipped-without-quorum",
        "a validator skips leaders with less than a third of the weight",
        &[("consensus/src/agreement/timing.rs", "!self.timing.is_gone(*index)", "true")],
    ),
    mutation(
        "leader-never-excused",
        "an author is to blame for the first slot that a leader loses with its batches",
        &[("consensus/src/agreement/timing.rs", "listed_batches && timing.excused.insert(leader)", "false")],
    ),
    mutation(
        "leader-never-prompt",
        "on long links a leader lists a batch without awaiting announcements",
        &[("consensus/src/agreement/listing.rs", "self.distance.is_long()", "false")],
    ),
    mutation(
        "leader-prompt-after-lost-slot",
        "a leader that has lost a slot awaits announcements for the rest of the epoch",
        &[("consensus/src/agreement/listing.rs", "!self.own_slots.has_lost_one", "true")],
    ),
    mutation(
        "leader-prompt-after-lost-view",
        "the leader after a lost view awaits announcements",
        &[(
            "consensus/src/agreement/listing.rs",
            "!self.timing.follows_lost_view()\n            && self.won_previous_slot(branch)",
            "self.won_previous_slot(branch)",
        )],
    ),
    mutation(
        "leader-prompt-after-restart",
        "a leader awaits announcements unless its previous slot gave a block",
        &[(
            "consensus/src/agreement/listing.rs",
            "!self.timing.follows_lost_view()\n            && self.won_previous_slot(branch)",
            "!self.timing.follows_lost_view()",
        )],
    ),
];

#[cfg(test)]
mod tests;
