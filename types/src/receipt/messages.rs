//! The code, permanence and message of each refusal that has a variant of its own in [`RefusalReason`].

use super::key_fault::key_fault_text;
use super::reason::RefusalReason;
use crate::asset::AssetCode;
use crate::families::auction::SEALED_BIDS_MAX;
use crate::families::refusal::{Money, refusals};
use crate::institution::INSTITUTIONS_MAX;
use crate::time_text::utc;
use crate::with_families;

impl RefusalReason {
    /// The message for people. Use [`Self::message`] where the asset of the refused instruction is known too.
    pub fn describe(&self, decimals_of: impl Fn(&AssetCode) -> Option<u8>) -> String {
        self.message(&Money::new(&|asset| decimals_of(&asset)))
    }
}

with_families! { refusals RefusalReason, money;
    // Accounts
    Unauthorised(actor) => "unauthorised", Transient, Public,
        "not authorised: the signatures do not meet the key threshold of {actor}";
    NoInstitution(code) => "no_institution", Transient, Public, "institution {code} does not exist";
    NoAccount(account) => "no_account", Transient, Public, "account {account} does not exist";
    AccountExists(account) => "account_exists", Permanent, Public, "account {account} already exists";
    AccountClosed(account) => "account_closed", Permanent, Public, "account {account} is closed";
    AccountFrozen { account, grade } => "account_frozen", Transient, Public,
        "account {account} is frozen ({grade}) by its institution";
    NotFrozen(account) => "not_frozen", Transient, Public, "account {account} is not frozen";
    AccountNotEmpty { account, holdings } => "account_not_empty", Transient,
        Private(*account, "the account cannot be closed: it still holds assets"),
        "account {account} cannot be closed: it still holds {holdings} asset(s)";
    BadKeys(fault) => "bad_keys", Permanent, Public, "invalid keys: {fault}", fault = key_fault_text(*fault);
    // Assets
    NoAsset(asset) => "no_asset", Transient, Public, "asset {asset} does not exist";
    AssetExists(asset) => "asset_exists", Permanent, Public, "asset {asset} already exists";
    AssetCodeReserved(asset, issuer) => "asset_code_reserved", Transient, Public,
        "the asset code {asset} is reserved for institution {issuer}";
    TooManyDecimals { found, max } => "too_many_decimals", Permanent, Public,
        "an asset has at most {max} decimals, not {found}";
    SupplyExceeded { asset, max } => "supply_exceeded", Transient, Public,
        "the supply would exceed its limit of {max}",
        max = money.of(*max, *asset);
    NoPower(asset) => "no_power", Permanent, Public, "{asset} was created without the issuer's power to freeze holders";
    HoldingFrozen { account, asset, grade } => "holding_frozen", Transient, Public,
        "the {asset} balance of {account} is frozen ({grade}) by the issuer";
    HoldingNotFrozen { account, asset } => "holding_not_frozen", Transient, Public,
        "the {asset} balance of {account} is not frozen by the issuer";
    HoldingOverflow { account, asset } => "holding_overflow", Transient, Public,
        "the {asset} balance of {account} would exceed the largest possible amount";
    // Payments
    Short { account, asset, free, wanted } => "short", Transient, Private(*account, "insufficient funds"),
        "insufficient funds: {account} has {free} available, {wanted} required",
        free = money.of(*free, *asset), wanted = money.of(*wanted, *asset);
    AmountZero => "amount_zero", Permanent, Public, "the amount is zero";
    SelfTransfer(account) => "self_transfer", Permanent, Public, "account {account} cannot pay itself";
    AmountBounds { min, max } => "amount_bounds", Permanent, Public,
        "the minimum amount {min} exceeds the maximum {max}",
        min = money.paid(*min), max = money.paid(*max);
    OrderRepeated(payment) => "order_repeated", Permanent, Public, "the order was already paid, by payment {payment}";
    TimePassed { time, now } => "time_passed", Permanent, Public,
        "the deadline {time} has passed: the ledger's time is {now}",
        time = utc(*time), now = utc(*now);
    TimeTooFar { time, latest } => "time_too_far", Transient, Public,
        "the deadline {time} is too far ahead: the latest allowed is {latest}",
        time = utc(*time), latest = utc(*latest);
    PartsDiffer { parts, whole } => "parts_differ", Permanent, Public,
        "the parts add up to {parts}, but the total is {whole}",
        parts = money.paid(*parts), whole = money.paid(*whole);
    PartsMalformed => "parts_malformed", Permanent, Public,
        "a split needs at least one part, at most one remainder, and at most 100% in percentages";
    PartZero(part) => "part_zero", Transient, Public, "part {part} of the split would receive nothing";
    NoPayment(payment) => "no_payment", Transient, Public,
        "payment {payment} does not exist, is not refundable, or its refund period has ended";
    RefundSequence { found, .. } => "refund_sequence", Transient, Public,
        "refund number {found} was used before or is out of order: check the account's history";
    RefundExceeds { left, wanted } => "refund_exceeds", Transient, Public,
        "the refund of {wanted} exceeds the {left} that can still be refunded",
        left = money.paid(*left), wanted = money.paid(*wanted);
    RequiredBalance { account, asset, free, bound } => "required_balance", Transient, Private(*account, "balance condition not met"),
        "balance condition not met: {account} has {free} available, and the limit is {bound}",
        free = money.of(*free, *asset), bound = money.of(*bound, *asset);
    RequiredSupply { asset, supply, wanted } => "required_supply", Transient, Public,
        "supply condition not met: the supply is {supply}, not {wanted}",
        supply = money.of(*supply, *asset), wanted = money.of(*wanted, *asset);
    RequiredTime { now, from, until } => "required_time", Transient, Public,
        "{state}: valid from {from} until {until}",
        state = if now < from { "not yet valid" } else { "expired" }, from = utc(*from), until = utc(*until);
    // Records
    RecordExists(at) => "record_exists", Permanent, Public, "the author already recorded this document, at {at}", at = utc(*at);
    NoRecord => "no_record", Transient, Public, "the author has no record of the document to supersede";
    RecordCountZero => "record_count_zero", Permanent, Public, "a batch record must cover at least one document";
    // Governance
    ApprovalsMalformed => "approvals_malformed", Permanent, Public,
        "the approved candidates must be listed once each, in ascending order";
    NoCandidate(code) => "no_candidate", Transient, Public, "{code} is not a candidate";
    InstitutionInactive(code) => "institution_inactive", Transient, Public, "institution {code} is suspended or removed";
    InstitutionExists(code) => "institution_exists", Permanent, Public,
        "the institution code {code} is or was in use: choose another";
    TooManyInstitutions => "too_many_institutions", Permanent, Public,
        "the consortium has reached its limit of {INSTITUTIONS_MAX} institutions";
    KeyInUse(code) => "key_in_use", Transient, Public, "the key is already a node key or vote key of {code}";
    CandidateWithoutNode(code) => "candidate_without_node", Transient, Public,
        "{code} cannot be a candidate without a node key";
    NoChange => "no_change", Transient, Public, "the proposal changes nothing";
    ParameterRefused => "parameter_refused", Transient, Public,
        "a parameter is out of range, or cannot be changed to that value on a running chain";
    TooFewCandidates { left, needed } => "too_few_candidates", Transient, Public,
        "{left} candidates would remain, but elections need {needed}";
    NoProposal(number) => "no_proposal", Transient, Public, "proposal {number} does not exist";
    ProposalOver(number) => "proposal_over", Permanent, Public,
        "voting on proposal {number} has ended: it was enacted, rejected or voided, or has expired";
    NoOffence(code) => "no_offence", Permanent, Public,
        "the evidence shows no equivocation by the validator of {code}, or was already settled";
    BarredAlready(code) => "barred_already", Transient, Public, "the validator of {code} is already banned for equivocation";
    RevealMalformed => "reveal_malformed", Transient, Public,
        "the reveal chain has an invalid length, or is not for the current epoch";
    // Gifts
    GiftExists(key) => "gift_exists", Permanent, Public, "a gift with the key {key} already exists: use a new key";
    NoGift(key) => "no_gift", Transient, Public, "no gift has the key {key}";
    NoLink(key) => "no_link", Transient, Public, "not authorised: the key {key} of the gift link or voucher code did not sign";
    SharesMalformed => "shares_malformed", Permanent, Public,
        "a gift needs 1 to 100 shares, each of at least the asset's smallest unit";
    GiftClaimed { by, at } => "gift_claimed", Permanent, Public, "{by} already claimed a share, at {at}", at = utc(*at);
    GiftOver(until) => "gift_over", Permanent, Public,
        "the gift has expired or was cancelled (its deadline was {until})",
        until = utc(*until);
    GiftEmpty(at) => "gift_empty", Permanent, Public,
        "the gift is fully claimed: the last share was claimed at {at}",
        at = utc(*at);
    NotSponsored(code) => "not_sponsored", Transient, Public,
        "{code} does not open accounts for gift recipients now: claim into an existing account";
    ClaimNotLast => "claim_not_last", Permanent, Public,
        "a claim of a random share must be the last instruction of its transaction";
    // Offers
    OfferMalformed => "offer_malformed", Permanent, Public,
        "invalid offer: each side needs 1 to 8 different assets with amounts above zero, and the taker must be \
         another account; a divisible offer has one asset on each side, and only its takers name an amount";
    NoOffer(offer) => "no_offer", Transient, Public, "offer {offer} does not exist";
    OfferTaken { by, at } => "offer_taken", Permanent, Public, "{by} already took the offer, at {at}", at = utc(*at);
    OfferOver(until) => "offer_over", Permanent, Public,
        "the offer has expired or was cancelled (its deadline was {until})",
        until = utc(*until);
    OfferForAnother(account) => "offer_for_another", Permanent, Public, "only {account} can take this offer";
    OfferShort { left, wanted } => "offer_short", Transient, Public,
        "the offer has {left} left, but the payment would buy {wanted}: pay less",
        left = money.received(*left), wanted = money.received(*wanted);
    // Vouchers
    TermsFixed(asset) => "terms_fixed", Permanent, Public,
        "{asset} already has voucher terms or issued units: terms are set once, before the first issue";
    TermsMalformed => "terms_malformed", Permanent, Public,
        "invalid voucher terms: they need a voucher asset without decimals (or with the currency's, for a stored \
         balance), a value above zero, a transfer limit of at most 8, merchants in ascending order other than the \
         funding account, and an end after the start";
    NoVoucher(asset) => "no_voucher", Transient, Public, "{asset} is not a voucher";
    CodeUsed(code) => "code_used", Permanent, Public,
        "the redemption code {code} was used before: present the voucher with a new one";
    NoCode(code) => "no_code", Transient, Public, "no voucher was presented with the redemption code {code}";
    CodeOver(until) => "code_over", Permanent, Public,
        "the redemption code has expired or was withdrawn (its deadline was {until}): present the voucher again",
        until = utc(*until);
    NotYetValid(from) => "not_yet_valid", Transient, Public,
        "not yet valid: the validity period begins at {from}",
        from = utc(*from);
    Expired(until) => "expired", Permanent, Public, "expired: the validity period ended at {until}", until = utc(*until);
    VoucherRedeemed { by, at } => "voucher_redeemed", Permanent, Public,
        "{by} already redeemed the voucher, at {at}",
        at = utc(*at);
    NoRedeemer(account) => "no_redeemer", Permanent, Public, "{account} is not a merchant that accepts this voucher";
    SpendTooLittle { least } => "spend_too_little", Permanent, Public,
        "the voucher needs a purchase of at least {least}",
        least = money.paid(*least);
    NotRedeemed(code) => "not_redeemed", Transient, Public,
        "the voucher with the code {code} was not redeemed, or its redemption was already reversed";
    OneAtATime(asset) => "one_at_a_time", Permanent, Public, "{asset} vouchers are presented one at a time";
    OnePerSale(group) => "one_per_sale", Transient, Public,
        "a sale takes one voucher of the group {group}, and needs a sale number";
    SaleCovered => "sale_covered", Transient, Public,
        "other vouchers already cover this sale in full, or are in another currency";
    BudgetSpent { asset, left } => "budget_spent", Transient, Public,
        "the campaign budget of {asset} is too low: {left} remains",
        left = money.paid(*left);
    RedeemedEnough { account, asset, most } => "redeemed_enough", Transient, Public,
        "{account} has reached the limit of {most} {asset} redemption(s) for one holder";
    PassedEnough { account, asset, wanted, passes } => "passed_enough", Transient, Public,
        "transfer limit reached: {account} cannot transfer {wanted}, since each can change hands {passes} time(s) \
         and then only be redeemed",
        wanted = money.of(*wanted, *asset);
    // Auctions
    AuctionMalformed => "auction_malformed", Permanent, Public,
        "invalid auction: it needs a lot above zero, a price in another asset, a step above zero and an extension of \
         at most an hour; sealed bids need a reveal period as long as the bidding, or of an hour";
    NoAuction(auction) => "no_auction", Transient, Public, "auction {auction} does not exist";
    AuctionOver(until) => "auction_over", Transient, Public,
        "the auction takes no more bids (its deadline was {until})",
        until = utc(*until);
    AuctionRunning(until) => "auction_running", Transient, Public,
        "the auction has bids, and runs until {until}",
        until = utc(*until);
    BidTooLow { least } => "bid_too_low", Permanent, Public, "bid too low: the minimum is {least}", least = money.paid(*least);
    OtherBids { is_sealed } => "other_bids", Permanent, Public,
        "this auction takes only {kind} bids",
        kind = if *is_sealed { "sealed" } else { "open" };
    NoSealedBid(account) => "no_sealed_bid", Transient, Public, "{account} has no unrevealed bid with this amount and salt";
    AuctionFull => "auction_full", Permanent, Public,
        "bid limit reached: an auction takes {SEALED_BIDS_MAX} sealed bids, and an institution may add one only \
         while it holds fewer bids than there are free slots";
    PriceHigher { price } => "price_higher", Transient, Public,
        "bid too low: the current price is {price}",
        price = money.paid(*price);
    SettleNotLast => "settle_not_last", Permanent, Public,
        "settling a sealed-bid auction must be the last instruction of its transaction";
    // Payment requests
    NoRequest(request) => "no_request", Transient, Public, "payment request {request} does not exist";
    RequestPaid { by, at } => "request_paid", Permanent, Public, "the request was already paid, by {by} at {at}", at = utc(*at);
    RequestOver(until) => "request_over", Permanent, Public,
        "the request has expired or was cancelled (its deadline was {until})",
        until = utc(*until);
    RequestForAnother(account) => "request_for_another", Permanent, Public, "only {account} can pay this request";
    RequestAmount { amount } => "request_amount", Permanent, Public,
        "the request is for exactly {amount}",
        amount = money.paid(*amount);
    // Any instruction
    NotActive(needed) => "protocol_not_active", Permanent, Public,
        "the instruction needs protocol {needed}, which is not in force on this chain";
    TooManyPostings => "too_many_postings", Permanent, Public,
        "the transaction makes more postings or events than a receipt can hold: split it";
    StateFull => "state_full", Transient, Public,
        "the quota for new state entries is used up: retry later, or propose a higher state_entries_max";
    InvariantViolated(invariant) => "invariant_violated", Permanent, Public,
        "the transaction would violate the ledger invariant {invariant:?}: this is a bug, please report it";
}
