//! Commands of `syndic` that are run again, on `syndic-node dev`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use syndic_client::test_network::TestNetwork;
use syndic_tests::network::processes::{Said, programs, text};
use syndic_tests::network::shell::Shell;
use syndic_types::account::AccountId;

const NAMES: &str = "A=AB11-1001 B=CD23-2002 S=AB83-3003 ALICE='--key net/keys/alice.key' \
                     BOB='--key net/keys/bob.key'";

pub(super) struct Scene {
    pub(super) network: TestNetwork,
    shell: Shell,
}

impl Scene {
    pub(super) fn start() -> Self {
        Self::under(syndic_types::protocol::PROTOCOL_NEWEST)
    }

    fn under(protocol: u32) -> Self {
        let protocol = protocol.to_string();
        let shell = Shell::installed();
        let directory = shell.path("net");
        let arguments = ["--dir", directory.to_str().unwrap(), "--protocol", &protocol];
        Self { network: TestNetwork::start_with(programs().join("syndic-node"), &arguments).unwrap(), shell }
    }

    pub(super) fn run(&self, command: &str) -> Said {
        let node = self.network.client().node();
        self.shell.run(&format!("export SYNDIC_NODE={node} no_proxy='*'; {NAMES}; syndic {command}"))
    }

    #[track_caller]
    pub(super) fn done(&self, command: &str) -> Value {
        self.run(&format!("{command} --json")).done().json()
    }

    #[track_caller]
    pub(super) fn refused(&self, command: &str, code: &str) {
        assert_eq!(self.run(&format!("{command} --json")).json()["code"], code, "{command}");
    }

    /// Runs a command twice, and returns the answer to the repeat.
    #[track_caller]
    fn twice(&self, command: &str) -> Value {
        let (first, again) = (self.done(command), self.done(command));
        assert_eq!(again["code"], "idempotency_key_repeated", "{command}");
        for field in ["transaction", "link", "voucher_code"] {
            assert_eq!(first[field], again[field], "{command}");
        }
        again
    }

    /// The exit statuses of two commands that both submit, in this order, before either's transaction is executed.
    fn race(&self, first: &str, second: &str) -> String {
        let node = self.network.client().node();
        let script = format!(
            "export SYNDIC_NODE={node} no_proxy='*'; {NAMES}
            queued() {{
                until curl -fsS {node}/metrics | grep \"waiting_to_seal $1$\" >&2; do kill -0 $2 || exit 1; sleep 0.1; done
            }}
            curl -fsS -X POST {node}/dev/blocks/pause >&2
            syndic {first} >&2 & first=$!
            queued 1 $first
            syndic {second} >&2 & second=$!
            queued 2 $second
            curl -fsS -X POST {node}/dev/blocks/resume >&2
            for each in $first $second; do wait $each && echo 0 || echo $?; done"
        );
        let said = self.shell.run(&script).done();
        eprintln!("{}", said.err);
        said.out.trim().replace('\n', " ")
    }

    /// Gives Alice's account the keys `m.key`, `p.key` and `q.key`, of which two must sign.
    fn replace_keys(&self) {
        let holders = [("m", "sm2"), ("p", "p256"), ("q", "p256")].map(|(name, scheme)| {
            let made = self.run(&format!("keys new --scheme {scheme} --unprotected --out {name}.key")).done();
            format!("--holder {}", made.out.trim())
        });
        self.done(&format!("account set-keys $A --threshold 2 {} $ALICE", holders.join(" ")));
    }
}

#[test]
fn a_reference_needs_the_same_keys_in_any_order() {
    let scene = Scene::start();
    scene.replace_keys();
    assert!(scene.run("account show $A").done().out.contains("(SM2) weight 1"));

    let pay = "transfer 7 DEM --from $A --to $B";
    let first = scene.done(&format!("{pay} --key m.key,p.key"));
    let retry = format!("{pay} --reference {}", text(&first, "reference"));
    assert_eq!(scene.done(&format!("{retry} --key p.key,m.key"))["transaction"], first["transaction"]);
    scene.refused(&format!("{retry} --key m.key,q.key"), "reference_reused");

    // A reference of an earlier release names no signers, so only the duplicate check stops this.
    let old = format!("{}{}", text(&first, "reference").get(..12).unwrap(), "7".repeat(20));
    let invoice = format!("{pay} --end-to-end-id INV1 --reference {old}");
    let paid = scene.done(&format!("{invoice} --key m.key,p.key"));
    assert_eq!(scene.done(&format!("{invoice} --key m.key,p.key"))["transaction"], paid["transaction"]);
    scene.refused(&format!("{invoice} --key m.key,q.key"), "similar_order");

    let gift = scene.done("gift create 1 DEM --from $A --key m.key,p.key");
    let retry = format!("gift create 1 DEM --from $A --reference {}", text(&gift, "reference"));
    assert_eq!(scene.done(&format!("{retry} --key p.key,m.key"))["link"], gift["link"]);
    let other = scene.run(&format!("{retry} --key m.key,q.key"));
    assert!(other.status == 2 && !other.err.contains("link:"), "{other:?}");

    let waiting = scene.run("gift create 1 DEM --from $A --key m.key --for-approval ap1").done();
    let (_, hint) = waiting.out.split_once("runs: syndic ").unwrap();
    scene.run(&hint.trim().replace("FILE", "p.key --yes")).done();
}

#[test]
fn an_idempotency_key_tells_a_repeat_from_another_command() {
    let scene = Scene::start();
    let gift = scene.twice("gift create 10 DEM --from $A $ALICE --idempotency-key $A/gift");
    scene.done(&format!("gift claim {} --to $B", gift["link"]));
    scene.refused("gift create 11 DEM --from $A $ALICE --idempotency-key $A/gift", "idempotency_key_conflict");

    let hold = "hold reserve h 5 DEM --from $A --to $S $ALICE";
    scene.done(&format!("{hold} --idempotency-key $A/hold"));
    scene.done(hold);
    scene.refused(&format!("{hold} --for 30d --idempotency-key $A/longer"), "hold_exists");
    scene.refused(&format!("{hold} --remittance other"), "hold_exists");

    let pay = "transfer 10 DEM --from $A --to $B $ALICE --idempotency-key $A/pay";
    let paid = text(&scene.done(pay), "transaction");
    scene.twice(&format!("return {paid} 3 $BOB --idempotency-key $B/part"));
    let rest = scene.twice(&format!("return {paid} $BOB --idempotency-key $B/rest"));
    assert_eq!(rest["postings"][0]["amount"], "700");
    scene.refused(&format!("return {paid} $BOB --idempotency-key $B/part"), "idempotency_key_conflict");

    scene.twice("mandate grant m --payer $B --creditor $A --asset DEM --max-each 5 $BOB --idempotency-key $B/grant");
    let collect = "mandate collect m 5 --payer $B --creditor $A --run r --order 1 $ALICE";
    scene.done(collect);
    scene.replace_keys();
    assert_eq!(text(&scene.done(pay), "transaction"), paid);
    scene.refused(&pay.replace("10 DEM", "9 DEM"), "idempotency_key_conflict");
    scene.refused(collect, "order_repeated");
    scene.refused(&pay.replace("$A/pay", "$A/new"), "unauthorised");
}

#[test]
fn a_retry_while_the_first_attempt_is_queued_is_a_repeat_with_the_first_secret() {
    let scene = Scene::start();
    let gift = |amount: u8, key: &str| format!("gift create {amount} DEM --from $A $ALICE --idempotency-key $A/{key}");
    let logged = |file: &str| format!("{} 2>{file}", gift(1, "same"));
    assert_eq!(scene.race(&logged("first.log"), &logged("second.log")), "0 0");
    let link = text(&scene.done(&gift(1, "same")), "link");
    for file in ["first.log", "second.log"] {
        let log = std::fs::read_to_string(scene.shell.path(file)).unwrap();
        assert!(log.contains(&link) && log.matches("link:").count() == 1, "{log}");
    }
    assert_eq!(scene.race(&gift(2, "other"), &gift(3, "other")), "0 1");
}

#[test]
fn a_weekly_order_that_follows_daylight_saving_time_says_how_to_get_an_endless_one() {
    let scene = Scene::start();
    let weekly = "DEM --from $A --to $B --every week $ALICE --timezone";
    scene.done(&format!("standing-order create endless 1 {weekly} +01:00"));
    let listed = scene.done("standing-order list $A");
    let terms = &listed["standing_orders"][0]["terms"];
    assert!(terms["period"] == "week" && terms["count"].is_null(), "{listed}");
    let dated = scene.run(&format!("standing-order create dated 2 {weekly} Europe/Berlin")).done();
    assert!(dated.err.contains("ends after 520 payments") && dated.err.contains("--timezone +01:00"), "{dated:?}");
}

#[test]
fn two_first_enrolments_at_once_both_succeed() {
    let scene = Scene::start();
    let add = |name: &str| format!("staff add AB net/keys/{name}.key --role officer --key net/keys/AB.key");
    assert_eq!(scene.race(&add("bob"), &add("carol")), "0 0");
    assert_eq!(scene.done("staff list AB")["keys"].as_array().unwrap().len(), 2);
}

#[test]
fn two_roles_at_once_do_not_hide_a_tellers_power_over_cash() {
    let scene = Scene::under(4);
    let add = |name: &str, role: &str| format!("staff add AB net/keys/{name}.key --role {role} --key net/keys/AB.key");
    scene.done(&add("bob", "teller"));
    assert_eq!(scene.race(&add("carol", "officer"), &add("carol", "teller")), "0 1");
    assert!(scene.run("staff list AB").out.contains("officer of the cash account only"));
    scene.done(&add("carol", "teller"));
    let listed = scene.run("staff list AB").done().out;
    assert!(listed.matches("teller").count() == 2 && !listed.contains("officer"), "{listed}");
}

#[test]
fn new_operator_keys_are_not_approved_unawares_while_the_old_ones_keep_the_cash_account() {
    let scene = Scene::under(4);
    scene.done("staff add AB net/keys/bob.key --role officer --key net/keys/AB.key");
    let new = scene.run("keys new --unprotected --out new.key").done().out.trim().to_owned();
    scene.done(&format!("proposal create --by AB --key net/keys/AB.key --operator-key AB={new}"));
    let vote = |code: &str| format!("proposal vote 1 --approve --by {code} --key net/keys/{code}.key");
    let stopped = scene.run(&vote("CD"));
    assert!(stopped.status == 2 && stopped.err.contains("keep control of the cash account"), "{stopped:?}");
    for code in ["CD", "EF"] {
        scene.done(&format!("{} --force", vote(code)));
    }
    assert!(scene.run("staff list AB").out.contains("officer of the cash account only"));
    let cash = syndic_client::api::bank::cash_account("AB".parse().unwrap());
    assert!(scene.run("staff remove AB net/keys/bob.key --key new.key").err.contains("syndic account freeze"));
    scene.done(&format!("account set-keys {cash} --holder {new} --key net/keys/AB.key"));
    assert!(scene.run("staff list AB").out.contains("AB has no staff keys"));
}

#[test]
fn a_proposal_of_operator_keys_warns_until_only_they_can_control_the_cash_account() {
    let scene = Scene::under(4);
    scene.done("staff add AB net/keys/bob.key --key net/keys/AB.key");
    let (old, cash) =
        (scene.network.operator("AB").unwrap().public(), syndic_client::api::bank::cash_account("AB".parse().unwrap()));
    let new = scene.run("keys new --unprotected --out new.key").done().out.trim().to_owned();
    scene.done(&format!("proposal create --by AB --key net/keys/AB.key --operator-key AB={new}"));
    for (command, warns) in [
        (format!("account set-keys {cash} --holder {new} --holder {old}"), true),
        (format!("account set-keys {cash} --holder {new}"), false),
        (format!("key-recovery start {cash} --holder {old}"), true),
        (format!("key-recovery withdraw {cash}"), false),
    ] {
        scene.done(&format!("{command} --key net/keys/AB.key"));
        assert_eq!(scene.run("proposal show 1").done().out.contains("control of the cash account"), warns, "{command}");
        let pending = Vec::from_iter(command.contains("start").then(|| cash.to_string()));
        assert_eq!(scene.done("key-recovery list AB")["accounts"], serde_json::json!(pending), "{command}");
    }
    scene.done(&format!("account set-keys {cash} --holder {new} --holder {old} --key new.key"));
    for (number, [one, other]) in [(2, [&new, &old.to_string()]), (3, [&old.to_string(), &new])] {
        scene.done(&format!("proposal create --by AB --key net/keys/AB.key --operator-key AB={one} --operator-key AB={other} --operator-threshold 1"));
        assert!(!scene.run(&format!("proposal show {number}")).done().out.contains("cash account"));
    }
}

#[test]
fn two_uploads_of_a_module_at_once_both_succeed() {
    let module = syndic_testkit::checkout().join("sdk/contracts/compiled/stamp-card.wasm");
    let deploy = format!("contract deploy '{}' --by AB --key net/keys/AB.key", module.display());
    assert_eq!(Scene::start().race(&deploy, &deploy), "0 0");
}

#[test]
fn a_file_pays_an_account_that_was_opened_meanwhile_only_if_it_has_the_intended_keys() {
    let scene = Scene::start();
    let [own, foreign] = ["AB", "CD"].map(|code| scene.network.operator(code).unwrap().public());
    for (number, holder, statuses) in [(7000u64, own, "0 0"), (8000, foreign, "0 1")] {
        let [contested, other] =
            [number, number + 1].map(|number| AccountId { institution: "AB".parse().unwrap(), number: number.into() });
        let rows = format!("Reference,Account,Amount\nR{number},{contested},1.00\nS{number},{other},2.00\n");
        std::fs::write(scene.shell.path(&format!("{number}.csv")), rows).unwrap();
        scene.done(&format!("file inspect {number}.csv --payer $A --asset DEM --save-layout {number}.toml"));
        let open = format!("account open {contested} --holder {holder} --key net/keys/AB.key");
        let keys = "--payer-key net/keys/alice.key --operator-key AB=net/keys/AB.key";
        let pay = format!("pay-file {number}.csv --layout {number}.toml --run r{number} --open-accounts {keys}");
        assert_eq!(scene.race(&open, &pay), statuses);
    }
}
