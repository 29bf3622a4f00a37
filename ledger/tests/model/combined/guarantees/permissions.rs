//! What the reference manual lets each permission sign, and two officers approve.

use super::*;
use syndic_types::codec;
use syndic_types::schema::{Body, Schema, Shape};

/// The permissions of the wire schema.
pub(super) fn all() -> Vec<Permission> {
    let Shape::Named(definition) = Permission::SHAPE else { unreachable!() };
    let Body::Enum(variants) = definition().body else { unreachable!() };
    variants.iter().map(|each| codec::decode_trusted(&codec::encode(&each.tag)).unwrap()).collect()
}

/// Whether an instruction is of the kinds for which a permission exists.
pub(super) fn is_for(permission: Permission, any: &Any) -> bool {
    let family = any.family();
    if let Family::Direct(own) = family {
        use direct::Instruction::{Accept, Credit, Deposit, Message, Refuse, Reject};
        return matches!(
            (permission, own),
            (Permission::Direct, Credit { .. })
                | (Permission::Transfer, Deposit { .. })
                | (Permission::Transfer | Permission::Request | Permission::Collect, Message { .. })
                | (Permission::Interbank, Accept { .. } | Reject { .. })
                | (Permission::Refund, Refuse { .. })
        );
    }
    if let Any::Notice(own) = any {
        return permission
            == match **own {
                families::notice::Instruction::PullCode { .. } => Permission::Request,
                families::notice::Instruction::PullMandate { .. } => Permission::Collect,
                families::notice::Instruction::Refuse { .. } => Permission::Refund,
            };
    }
    match permission {
        Permission::Read | Permission::Capped | Permission::Direct => false,
        Permission::Transfer => {
            matches!(any, Any::Transfer(_) | Any::Split { .. } | Any::RequestPay { .. })
                || matches!(
                    family,
                    Family::Sealed(families::sealed::Instruction::Attach { .. })
                        | Family::Payout(payout::Instruction::Prepare { .. } | payout::Instruction::Cancel(_))
                )
        }
        Permission::Refund => matches!(any, Any::Refund { .. } | Any::PaymentReturn(_)),
        Permission::Hold => {
            matches!(family, Family::Hold(_) | Family::Checkout(families::checkout::Instruction::Accept { .. }))
        }
        Permission::Gift => {
            matches!(any, Any::GiftCreate(_) | Any::GiftReturn { .. } | Any::Campaign(_))
                || matches!(family, Family::Card(card::Instruction::Issue { .. } | card::Instruction::Cancel { .. }))
        }
        Permission::Offer => matches!(family, Family::Offer(_)),
        Permission::Auction => {
            matches!(any, Any::AuctionCreate(_) | Any::AuctionBid { .. } | Any::AuctionSettle { .. })
        }
        Permission::Request => {
            matches!(any, Any::RequestCreate(_) | Any::RequestCancel { .. })
                || matches!(family, Family::Checkout(families::checkout::Instruction::Offer { .. }))
        }
        Permission::Present => matches!(any, Any::VoucherShow { .. } | Any::VoucherWithdraw { .. }),
        Permission::Redeem => {
            matches!(any, Any::VoucherAccept { .. }) || matches!(family, Family::Card(card::Instruction::Pay { .. }))
        }
        Permission::Reverse => {
            matches!(any, Any::VoucherReverse { .. })
                || matches!(family, Family::Card(card::Instruction::Refund { .. }))
        }
        Permission::Record => matches!(family, Family::Record(_)),
        Permission::Campaign => campaign_asset(any).is_some(),
        Permission::Collect => {
            use families::mandate::Action::{Announce, Collect, Surrender};
            matches!(
                family,
                Family::Mandate(families::mandate::Instruction::Mandate(_, Announce(..) | Collect(_) | Surrender))
            )
        }
        Permission::Payout => {
            matches!(family, Family::Payout(payout::Instruction::Open(header)) if header.mode == payout::Mode::LineByLine)
        }
        Permission::Interbank
            if matches!(family, Family::Directory(families::directory::Instruction::Announce { .. })) =>
        {
            true
        }
        Permission::Interbank => matches!(any, Any::Interbank(_)),
        Permission::PayOnce => {
            matches!(any, Any::Transfer(Transfer { amount: TransferAmount::Exact(_), order: None, .. }))
        }
        Permission::Teller => match any {
            Any::AccountOpen { .. } | Any::AccountFreeze { .. } | Any::Sponsor { .. } => true,
            Any::KeyRecovery(own) => matches!(own.action, key_recovery::Action::Withdraw),
            Any::Rights(own) => matches!(**own, rights::Instruction::Grant { .. }),
            _ => grants_campaigns(any),
        },
        Permission::Officer => match any {
            Any::Hold(own) => matches!(own.action, hold::Action::Release { by: hold::Party::Payee }),
            _ => matches!(family, Family::Approvals(approvals::Instruction::Approve { .. })),
        },
    }
}

/// Whether a key with a permission may sign an instruction of a transaction, whatever it spends.
pub(super) fn allows(
    step: Step<'_>,
    signer: restricted_key::Key,
    permission: Permission,
    prefix: &str,
    any: &Any,
) -> bool {
    use Permission::{Auction, Gift, Hold, Offer, Officer, Record, Refund, Teller};
    let Step { before, after, sent } = step;
    let may_ask =
        matches!(permission, Permission::Transfer | Refund | Hold | Gift | Offer | Auction | Teller | Officer);
    match (any, any.family()) {
        (Any::Idempotency(_), _) => {
            let mut others = sent.all.iter().filter(|other| !matches!(other, Any::Idempotency(_)));
            may_ask || permission != Permission::PayOnce && others.any(|other| allows(step, signer, permission, prefix, other))
        }
        (_, Family::Approvals(approvals::Instruction::Submit { .. })) => {
            may_ask || matches!((permission, signer.owner), (Record, Actor::Institution(_)))
        }
        (_, Family::Approvals(own @ approvals::Instruction::Reject { .. })) => {
            let Some(StateValue::Approvals(state)) = before.value(StateKey::Approvals(own.key())) else { return false };
            state.submitted_by == signer.key || permission == Officer && is_for_officers(&state.terms)
        }
        // A payment code also signs its transfer's note.
        _ if permission == Permission::PayOnce && step.before.protocol >= 5
            && matches!(any.family(), Family::Sealed(families::sealed::Instruction::Attach { payer, payee, .. }) if payer != payee) => true,
        _ if !is_for(permission, any) => false,
        (_, Family::Approvals(approvals::Instruction::Approve { terms, .. })) => is_for_officers(terms),
        (_, Family::Payout(payout::Instruction::Cancel(id))) => {
            before.prepared_file(*id).is_some_and(|file| file.prepared_by == signer.key)
        }
        (_, Family::Payout(payout::Instruction::Open(header))) => header.until.get() <= before.now + 2 * HOUR,
        (Any::AccountFreeze { account, grade, .. }, _) => before.account_freeze(*account) <= Some(*grade),
        (_, Family::RestrictedKey(restricted_key::Instruction::Grant(_, terms))) => sent.all.iter().any(|other| {
            matches!(other, Any::AccountOpen { account, .. } if shop_prefix(*account) == terms.asset_prefix.as_str())
        }),
        (_, Family::Rights(rights::Instruction::Grant { account, asset_prefix, .. })) => {
            before.key_set(*account).is_none() && shop_prefix(*account) == asset_prefix.as_str()
        }
        _ => campaign_asset(any).is_none_or(|asset| {
            asset.as_str().starts_with(prefix)
                && after.asset(asset).is_some_and(|state| state.kind != AssetKind::Currency)
                && before.policy(asset).is_none_or(|own| !own.terms.is_security)
        }),
    }
}

pub(super) fn is_for_officers(terms: &approvals::Terms) -> bool {
    let is_account = matches!(terms.owner, Actor::Account(_));
    terms.decoded().unwrap().iter().all(|any| match any {
        Any::Idempotency(_) => true,
        Any::RestrictedKey(own) => matches!(**own, restricted_key::Instruction::Revoke(_)) || grants_campaigns(any),
        Any::Rights(own) => !is_account && !matches!(**own, rights::Instruction::Consent { .. }),
        Any::Settlement(own) => {
            use settlement::Instruction::{AcceptTariff, CreditLine, EndTariff, ProposeTariff};
            !is_account
                && matches!(**own, AcceptTariff { .. } | CreditLine { .. } | EndTariff { .. } | ProposeTariff { .. })
        }
        Any::Transfer(_) | Any::AssetBurn { .. } => is_account,
        Any::Hold(own) => {
            is_account && matches!(own.action, hold::Action::Capture { .. } | hold::Action::Release { .. })
        }
        Any::AccountOpen { .. }
        | Any::AccountFreeze { .. }
        | Any::AccountUnfreeze { .. }
        | Any::AccountClose { .. }
        | Any::AssetMint { .. }
        | Any::AssetFreezeHolder { .. }
        | Any::KeyRecovery(_)
        | Any::Kyc(_)
        | Any::Sponsor { .. }
        | Any::Vote { .. } => !is_account,
        _ => false,
    })
}

pub(super) fn campaign_asset(any: &Any) -> Option<AssetCode> {
    match any {
        Any::AssetCreate { asset, .. } | Any::AssetMint { asset, .. } | Any::VoucherTerms { asset, .. } => Some(*asset),
        _ => None,
    }
}

pub(super) fn shop_prefix(shop: AccountId) -> String {
    format!("{}{}", shop.institution, shop.number)
}

fn grants_campaigns(any: &Any) -> bool {
    matches!(any.family(), Family::RestrictedKey(restricted_key::Instruction::Grant(_, terms))
        if terms.permissions.iter().all(|each| *each == Permission::Campaign))
}
