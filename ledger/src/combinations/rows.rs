//! The rows: for each family, the objects through which N pays 10 GEM to B. A family without a function here does not compile.
//!
//! In the steps, `DUE` stands for the time at which the payment is tried, and `END` for a later deadline.

use syndic_types::with_families;

/// What GEM must be.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Unit {
    Any,
    Currency,
    /// A voucher for which C pays 10 CZK to the merchant B.
    Voucher,
}

#[derive(Clone, Copy)]
pub(super) struct Row {
    pub(super) name: &'static str,
    pub(super) unit: Unit,
    /// What GEM's policy must declare.
    pub(super) policy: &'static str,
    pub(super) setup: &'static str,
    /// What the parties send to have it paid. Nodes send the rest.
    pub(super) complete: &'static str,
    /// Whether N gets 1 PTS for the payment.
    pub(super) is_exchange: bool,
    /// How N confirms it after a suspension of its consents.
    pub(super) confirm: &'static str,
    /// What B sends at the very end, to have A paid in its place.
    pub(super) last_resort: &'static str,
}

pub(super) enum Value {
    Moves(Vec<Row>),
    MovesNone,
}

const fn row(name: &'static str, setup: &'static str, complete: &'static str) -> Row {
    Row { name, unit: Unit::Any, policy: "", setup, complete, is_exchange: false, confirm: "", last_resort: "" }
}

const fn exchange(name: &'static str, setup: &'static str, complete: &'static str) -> Row {
    Row { is_exchange: true, ..row(name, setup, complete) }
}

const fn in_currency(name: &'static str, setup: &'static str, complete: &'static str) -> Row {
    Row { unit: Unit::Currency, ..row(name, setup, complete) }
}

macro_rules! list {
    ([$($released:tt)*] [$($added:tt)*]) => {
        list!($($released)*, $($added)*);
    };
    ($($Name:ident $name:ident),*) => {
        /// Each family by its name.
        pub(super) fn families() -> Vec<(&'static str, Value)> {
            vec![$((stringify!($name), $name())),*]
        }
    };
}

with_families!(list);

macro_rules! moves_no_value {
    ($($name:ident),*) => {
        $(fn $name() -> Value {
            Value::MovesNone
        })*
    };
}

moves_no_value!(account, record, governance, validator, idempotency, key_recovery, alias, attestation);
moves_no_value!(kyc, sealed, campaign, authority, payment_order, standby, rights, checkout, directory, notice);

fn asset() -> Value {
    Value::Moves(vec![row("Mint", "", "mint 10 GEM B")])
}

fn payment() -> Value {
    Value::Moves(vec![
        row("Transfer", "", "pay N B 10 GEM"),
        row("Split", "", "split N 10 GEM B:rest"),
        row("Refund", "pay N B 10 GEM | pay B N 10 GEM refundable END", "refund 10 number 1"),
    ])
}

fn gift() -> Value {
    Value::Moves(vec![row("Gift", "give N 10 GEM for 1 until END", "claim B")])
}

fn offer() -> Value {
    Value::Moves(vec![exchange("Offer", "offer N 10GEM for 1PTS until END", "take B")])
}

fn voucher() -> Value {
    const ACCEPT: &str = "accept code1 B 20";
    Value::Moves(vec![
        Row { unit: Unit::Voucher, ..row("Shown voucher", "present N GEM code1 until END", ACCEPT) },
        in_currency(
            "Voucher's fund",
            "create TEA YZ 0 voucher; terms TEA 10 from N at B until END in GEM; mint 1 TEA A \
             | present A TEA code1 until END",
            ACCEPT,
        ),
    ])
}

fn card() -> Value {
    Value::Moves(vec![in_currency(
        "Gift card's fund (protocol 5)",
        "protocol 5 | create TEA YZ 2 voucher; terms TEA balance from N at B until END in GEM; mint 10 TEA N \
         | card code1 issue N 10",
        "card code1 pay B 10 of 20 code2",
    )])
}

fn auction() -> Value {
    Value::Moves(vec![
        exchange("Auction lot", "auction N 10GEM for 1PTS until DUE | bid B 1", ""),
        exchange("Auction bid", "auction B 1PTS for 10GEM until DUE | bid N 10", ""),
    ])
}

fn request() -> Value {
    Value::Moves(vec![row("Payment request", "ask B 10GEM of N times 1 until END", "answer N 10")])
}

fn hold() -> Value {
    Value::Moves(vec![row("Hold", "hold N B 10GEM", "charge N B 10 | defer N B 10")])
}

fn restricted_key() -> Value {
    Value::Moves(vec![row("Transfer by restricted key", "permit N till transfer 10GEM", "by till pay N B 10 GEM")])
}

fn payout() -> Value {
    Value::Moves(vec![
        row("Payout, line by line", "payout N B 10GEM each", "chunk N B 10GEM pay; line N B 10GEM"),
        row(
            "Payout, all or nothing",
            "payout N B 10GEM all until END",
            "chunk N B 10GEM stage; line N B 10GEM | chunk N B 10GEM settle; line N B 10GEM",
        ),
        row(
            "Committed payout",
            "payout N B 10GEM all until END | chunk N B 10GEM stage; line N B 10GEM",
            "chunk N B 10GEM settle; line N B 10GEM",
        ),
        row(
            "Scheduled file",
            "file N B 10GEM prepare DUE END | file N B 10GEM store DUE END | file N B 10GEM release DUE END",
            "",
        ),
    ])
}

fn approvals() -> Value {
    Value::Moves(vec![row("Approval request", "approval N B 10GEM submit END", "approval N B 10GEM approve END")])
}

fn payment_return() -> Value {
    Value::Moves(vec![row("Return", "pay N B 10 GEM | pay B N 10 GEM", "return N B 10GEM")])
}

fn mandate() -> Value {
    Value::Moves(vec![
        Row {
            confirm: "mandate N B 10GEM resume",
            ..row("Direct debit", "mandate N B 10GEM grant", "mandate N B 10GEM collect 1")
        },
        row(
            "Refund of a direct debit",
            "pay N B 10 GEM | mandate B N 10GEM grant | mandate B N 10GEM collect 1",
            "mandate B N 10GEM reclaim",
        ),
    ])
}

fn standing_order() -> Value {
    Value::Moves(vec![row("Standing order", "schedule N B 10GEM DUE", "")])
}

fn agreement() -> Value {
    Value::Moves(vec![
        row("Agreement, escrow", "sign N of N,B by DUE when secret:1 pays N>B:10GEM until END; sign B", "reveal 1"),
        exchange(
            "Agreement, exchange",
            "sign N of N,B by DUE when after:DUE pays N>B:10GEM,B>N:1PTS until END; sign B",
            "",
        ),
    ])
}

fn settlement() -> Value {
    let setup = "clearing DUE in GEM | join N in GEM; join B in GEM | owe NEW YZ:10 in GEM";
    Value::Moves(vec![in_currency("Clearing obligation", setup, "")])
}

const CONVERT: &str = "send A B 1PTS 10GEM N:GEM";

fn fx() -> Value {
    const QUOTE: &str = "quote N 1PTS 10GEM limit 10 until END";
    Value::Moves(vec![Row { confirm: QUOTE, ..exchange("Quote", QUOTE, CONVERT) }])
}

fn firm_quote() -> Value {
    Value::Moves(vec![exchange("Firm quote", "quote N 1PTS 10GEM limit 10 until END firm", CONVERT)])
}

fn policy() -> Value {
    Value::Moves(vec![Row { policy: "claw", ..row("Claw-back", "", "claw N B 10GEM") }])
}

fn distribution() -> Value {
    let setup = "create SHR BK 0; declare SHR security; mint 1 SHR B | announce 10GEM DUE from N";
    Value::Moves(vec![in_currency("Distribution", setup, "")])
}

fn contract() -> Value {
    Value::Moves(vec![
        row(
            "Contract, cap",
            "contract upload timer:DUE nothing pay:N:B:10GEM+finish \
             | contract sign N of N,B by DUE until END cap=N:10GEM:10; contract sign B",
            "",
        ),
        row(
            "Contract, reserved cap",
            "contract upload timer:DUE nothing pay:N:B:10GEM+finish \
             | contract sign N of N,B by DUE until END cap=N:10GEM:10:reserved; contract sign B",
            "",
        ),
        row(
            "Contract, deposit",
            "contract upload timer:DUE nothing collect:N:B:10GEM+finish \
             | contract sign B of B by DUE until END public | contract call N join deposit 10GEM",
            "",
        ),
    ])
}

fn entitlement() -> Value {
    let claim = |name: &'static str, setup: &'static str| Row {
        last_resort: "redeem SHR B N GEM to A",
        ..in_currency(name, setup, "")
    };
    Value::Moves(vec![
        claim(
            "Unpaid coupon",
            "create SHR BK 0; declare SHR security; mint 1 SHR B | announce 10GEM 0 from N \
             | freeze B all | distribute | unfreeze B",
        ),
        claim(
            "Waiting principal",
            "create SHR BK 0; declare SHR security redeemable in GEM; mint 1 SHR B \
             | announce 0GEM 0 principal 10 from N | freeze B SHR all | distribute | unfreeze B SHR",
        ),
    ])
}

fn direct() -> Value {
    Value::Moves(vec![
        in_currency(
            "Direct credit",
            "protocol 5 | clearing 1000 in GEM | join N in GEM | sealing NEW",
            "bundle NEW YZ 1 empty in GEM; direct credit N B 10 in GEM",
        ),
        in_currency(
            "Deposit",
            "protocol 5 | clearing 1000 in GEM | join B in GEM | sealing YZ",
            "pay N B 10 GEM; direct deposit N B | direct accept",
        ),
    ])
}

fn interbank() -> Value {
    Value::Moves(vec![
        in_currency(
            "Gross bundle",
            "clearing 1000 in GEM | join N in GEM; join B in GEM | sealing NEW; sealing YZ \
             | bundle NEW YZ 1 send 10 until END in GEM",
            "bundle NEW YZ 1 accept in GEM",
        ),
        in_currency(
            "Net bundle",
            "clearing 1000 in GEM | join N in GEM; join B in GEM | sealing NEW; sealing YZ \
             | limit YZ NEW none 10 in GEM | bundle NEW YZ 1 send 10 net until END in GEM",
            "bundle NEW YZ 1 accept in GEM | cycle 1 in GEM",
        ),
    ])
}
