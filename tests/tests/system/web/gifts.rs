//! Gifts on a network: the link of one opened in a real browser, claimed by friends with and without an account, and by many at a
//! time.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::browser::Browser;
use syndic_tests::network::processes::{Network, Said, text};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// A network in which Alice has 100 points; her account.
fn with_points() -> (Network, String) {
    let network = Network::running(&CODES);
    let operator = network.argument("AB.key");
    let create =
        ["asset", "create", "PTS", "--issuer", "AB", "--name", "Points", "--kind", "points", "--decimals", "0"];
    network.syndic(&[&create[..], &["--key", &operator]].concat()).done();
    let alice = network.open("AB", 1, &network.new_key("alice.key"));
    network.syndic(&["asset", "mint", "PTS", "100", "--to", &alice, "--key", &operator]).done();
    (network, alice)
}

fn give(network: &Network, alice: &str, options: &[&str]) -> String {
    let key = network.argument("alice.key");
    let create = ["gift", "create", "30", "PTS", "--from", alice, "--key", &key, "--json"];
    text(&network.syndic(&[&create[..], options].concat()).done().json(), "link")
}

#[test]
#[ignore = "needs browser"]
fn friends_open_a_link_and_have_their_share_and_the_secret_stays_with_them() {
    let (network, alice) = with_points();
    network.syndic(&["institution", "sponsor", "AB", "5", "--key", &network.argument("AB.key")]).done();
    let link = give(&network, &alice, &["--shares", "3", "--random", "--note", "Happy new year"]);
    let (_, secret) = link.split_once('#').unwrap();

    // A preview, as a chat makes one, claims nothing: it asks for the page without what stands behind #.
    assert_eq!(network.nodes[0].get("/gift").unwrap().0, 200);

    let friend = Browser::start("en-US");
    friend.open(&link);
    friend.wait_text("Happy new year");
    assert!(friend.text().contains("30 PTS") && friend.text().contains("3 shares left of 3"), "{}", friend.text());
    friend.act("#new", None);
    friend.wait_text("It is yours:");
    let shown = friend.text();
    assert!(shown.contains("in account AB"), "{shown}");
    // The key that it offers to save spends from the new account.
    let saved = friend.run(
        "return import('/pages/syndic.js').then(async (own) => own.keyFile(await own.keyOf(own.bytesOf(localStorage['syndic.key']))))",
    );
    std::fs::write(network.argument("friend.key"), saved.as_str().unwrap()).unwrap();
    let account = shown.split("in account ").nth(1).and_then(|rest| rest.split_whitespace().next()).unwrap().to_owned();
    let key = network.argument("friend.key");
    network.syndic(&["transfer", "1", "PTS", "--from", &account, "--to", &alice, "--key", &key]).done();
    // Opened again it shows the first receipt, and offers nothing.
    friend.open("about:blank");
    friend.open(&link);
    friend.wait_text("It is yours:");
    assert_eq!(friend.run("return document.getElementById('form').hidden"), true);

    // Another friend has an account, a Chinese browser, and mistypes at first.
    let bob = network.open("CD", 7, &network.new_key("bob.key"));
    let other = Browser::start("zh-CN");
    other.open(&link);
    other.wait_text("送给你的礼物");
    other.act("#account", Some("CD00-7"));
    other.act("#claim", None);
    other.wait_text("账户号码有误");
    other.run("document.getElementById('account').value = ''");
    other.act("#account", Some(&bob));
    other.act("#claim", None);
    other.wait_text("已到账");

    for browser in [&friend, &other] {
        let errors: Vec<String> = browser.log("browser");
        assert!(errors.is_empty(), "{errors:?}");
        // The empty page with which the browser begins is its own.
        let of_page = |event: &String| !event.contains("\"documentURL\":\"chrome:");
        for event in browser.log("performance").into_iter().filter(of_page) {
            if event.contains("\"Network.requestWillBeSent\"") && !event.contains("\"url\":\"data:") {
                let is_own = event.contains(&format!("\"url\":\"{}/", network.nodes[0].url()))
                    || event.contains("\"url\":\"blob:");
                assert!(is_own, "a request leaves the node: {event}");
            }
            // The driver itself is told the whole address; what is sent never has it.
            let sent = event.replace(&format!("\"urlFragment\":\"#{secret}\""), "").replace(&link, "");
            assert!(!(event.contains("\"Network.") && sent.contains(secret)), "the secret is sent: {event}");
        }
    }
    assert!(network.nodes.iter().all(|node| !node.log().contains(secret)));

    // The last share, by the command line; then everybody sees who got what.
    let claim = |to: &str| network.syndic(&["gift", "claim", &link, "--to", to]);
    assert!(claim(&bob).err.contains("already claimed a share"));
    let carol = network.open("EF", 9, &network.new_key("carol.key"));
    claim(&carol).done();
    let late = network.open("GH", 9, &network.new_key("late.key"));
    assert!(claim(&late).err.contains("the gift is fully claimed"));
    assert!(network.syndic(&["gift", "show", &link]).done().out.contains("fully claimed"));
    let claimed: u64 = [&bob, &carol].iter().map(|account| network.available(&network.nodes[0], account, "PTS")).sum();
    assert!((2..30).contains(&claimed), "{claimed}");

    // What nobody claims comes back by itself.
    give(&network, &alice, &["--for", "2s"]);
    assert_eq!(network.available(&network.nodes[0], &alice, "PTS"), 41);
    network.wait("the gift is back", || (network.available(&network.nodes[0], &alice, "PTS") == 71).then_some(()));
    network.check_logs();
}

#[test]
#[ignore = "needs browser"]
fn a_browser_that_keeps_nothing_or_can_not_sign_says_so_and_loses_nobodys_gift() {
    let (network, alice) = with_points();
    network.syndic(&["institution", "sponsor", "AB", "5", "--key", &network.argument("AB.key")]).done();
    let link = give(&network, &alice, &[]);
    let browser = Browser::start("en-US");
    browser.open(&link[..link.len() - 1]);
    browser.wait_text("This is no whole link of a gift.");

    // As in a private window: no account is opened whose key would be lost. Into one that there is, the gift can go.
    browser.before_pages(
        "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied', 'SecurityError'); } })",
    );
    browser.open("about:blank");
    browser.open(&link);
    browser.wait_text("30 PTS");
    browser.act("#new", None);
    browser.wait_text("This browser keeps nothing for this page");
    let bob = network.open("CD", 7, &network.new_key("bob.key"));
    browser.act("#account", Some(&bob));
    browser.act("#claim", None);
    browser.wait_text("It is yours:");
    assert_eq!(network.available(&network.nodes[0], &bob, "PTS"), 30);

    // As in an old browser, or on a page that came without TLS from another machine.
    browser.before_pages("Object.defineProperty(Crypto.prototype, 'subtle', { get: () => undefined })");
    browser.open("about:blank");
    browser.open(&link);
    browser.wait_text("This browser can't sign.");
}

#[test]
#[ignore = "needs browser"]
fn who_saw_no_outcome_and_pays_again_pays_once_and_is_told_so() {
    let (network, alice) = with_points();
    let bob = network.open("CD", 7, &network.new_key("bob.key"));
    let (browser, wallet) = (Browser::start("en-US"), format!("{}/wallet", network.nodes[0].url()));
    let pay = || {
        browser.act_when("#holdings button", None);
        browser.act_when("#amount", Some("7"));
        browser.act("#to", Some(&bob));
        browser.act("#pay", None);
    };
    let has = || network.available(&network.nodes[0], &bob, "PTS");
    browser.open(&wallet);
    browser.act_when("#account", Some(&alice));
    browser.act("#keyfile", Some(&network.argument("alice.key")));
    browser.act("#enter", None);
    // The payment arrives and its answer does not; the telephone wakes up after seven minutes.
    browser.run(
        "const [real, now] = [window.fetch, Date.now];
         window.fetch = async (path, options) => {
           const answer = await real(path, options);
           if (options.method !== 'POST') return answer;
           Date.now = () => now() + 7 * 60 * 1000;
           throw new TypeError('Failed to fetch');
         };",
    );
    pay();
    browser.wait_text("It is not known yet whether this went through.");
    browser.open("about:blank");
    browser.open(&wallet);
    pay();
    browser.wait_text("What you sent before has gone through after all");
    assert_eq!(has(), 7);
    browser.act("#pay", None);
    network.wait("what is wanted in addition is paid", || (has() == 14).then_some(()));
}

#[test]
fn of_two_hundred_who_claim_at_a_time_through_four_nodes_exactly_as_many_win_as_there_are_shares() {
    let (network, alice) = with_points();
    let link = give(&network, &alice, &["--shares", "20", "--random"]);
    let holder = network.new_key("racers.key");
    let accounts: Vec<String> =
        (0..200).map(|number| network.open(CODES[number % 4], 1_000 + number as u64, &holder)).collect();
    let race = |place: usize| {
        let own = accounts.iter().skip(place).step_by(8);
        own.map(|account| {
            let node = network.nodes[place % 4].url();
            (account.clone(), network.syndic(&["gift", "claim", &link, "--to", account, "--node", &node]))
        })
        .collect::<Vec<(String, Said)>>()
    };
    let ends: Vec<(String, Said)> = std::thread::scope(|scope| {
        let racers: Vec<_> = (0..8).map(|place| scope.spawn(move || race(place))).collect();
        racers.into_iter().flat_map(|racer| racer.join().unwrap()).collect()
    });
    let (won, lost): (Vec<_>, Vec<_>) = ends.into_iter().partition(|(_, said)| said.status == 0);
    assert_eq!((won.len(), lost.len()), (20, 180));
    assert!(lost.iter().all(|(_, said)| said.err.contains("the gift is fully claimed")), "{:?}", lost[0]);
    network.wait_height(network.height());
    for node in &network.nodes {
        let shares: Vec<u64> = won.iter().map(|(account, _)| network.available(node, account, "PTS")).collect();
        assert!(shares.iter().all(|share| *share > 0) && shares.iter().sum::<u64>() == 30, "{shares:?}");
    }
    network.check_same_chain();
}
