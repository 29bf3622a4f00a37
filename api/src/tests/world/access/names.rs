//! Name checks and names, for callers inside and outside an account's scope.

use super::*;
use syndic_api_schema::name::{NAMES_CHECK, NAMES_PER_REQUEST_MAX, NAMES_QUERY};

/// The protected API of a node with records of accounts 1 and 2.
async fn with_records() -> (Doors, Arc<Access>, Router) {
    let mut doors = Doors::new("customer_names = 'names.csv'").await;
    doors.config.file = Some(doors.config.data.with_file_name("node.toml"));
    let records = format!("\u{feff}account,name\n{},Anna Weber\n{},Jürgen Müller\n", account(1), account(2));
    std::fs::write(doors.config.customer_names().unwrap(), records).unwrap();
    let access = Arc::new(Access::open(&doors.config.access).unwrap());
    access.load_names(&doors.config).unwrap();
    let api =
        router_for(Arc::new(Api::new(doors.world.shared.clone(), access.clone())), Listener::Protected, Hosts::any());
    (doors, access, api)
}

fn payees(named: &[(u64, &str)]) -> Value {
    let payee = |(number, name): &(u64, &str)| json!({"account": account(*number).to_string(), "name": name});
    json!({"payees": named.iter().map(payee).collect::<Vec<_>>()})
}

async fn answer(api: &Router, token: &str, route: &str, body: &Value) -> Value {
    let (status, text) = ask(api, token, route, Some(body)).await;
    assert_eq!(status, 200, "{text}");
    serde_json::from_str(&text).unwrap()
}

#[tokio::test]
async fn a_stranger_learns_whether_a_name_matches_and_never_the_name() {
    let (doors, access, api) = with_records().await;
    let token = doors.token(Role::Reader, &account(1).to_string(), |_| {});
    let asked = payees(&[(2, "MUELLER, JUERGEN"), (2, "J. Muller"), (2, "Anna Weber"), (3, "Anna Weber")]);
    let (institution, results) =
        (doors.world.shared.institution.to_string(), ["match", "close-match", "no-match", "not-available"]);
    let expected = json!({"institution": institution, "has_records": true, "results": results});
    assert_eq!(answer(&api, &token, NAMES_CHECK, &asked).await, expected);
    assert_eq!(answer(&doors.api, &token, NAMES_CHECK, &asked).await["has_records"], false);
    assert_eq!(ask(&doors.public, "", NAMES_CHECK, Some(&asked)).await.0, 403);

    let accounts = json!({"accounts": [account(1).to_string(), account(2).to_string()]});
    let own = json!({"names": [{"account": account(1).to_string(), "name": "Anna Weber"}]});
    assert_eq!(answer(&api, &token, NAMES_QUERY, &accounts).await, own);
    let [bank, other_bank] = ["AA", "BB"].map(|scope| doors.token(Role::Reader, scope, |_| {}));
    assert_eq!(answer(&api, &bank, NAMES_QUERY, &accounts).await["names"][1]["name"], "Jürgen Müller");
    assert_eq!(answer(&api, &other_bank, NAMES_QUERY, &accounts).await, json!({"names": []}));

    let path = doors.config.customer_names().unwrap();
    std::fs::write(&path, "damaged").unwrap();
    assert!(access.load_names(&doors.config).unwrap_err().to_string().contains("names.csv: line 1"));
    assert_eq!(answer(&api, &token, NAMES_QUERY, &accounts).await, own, "a failed reload changes nothing");
    std::fs::write(&path, format!("account,name\n{},Anna Roth\n", account(1))).unwrap();
    access.load_names(&doors.config).unwrap();
    assert_eq!(answer(&api, &token, NAMES_QUERY, &accounts).await["names"][0]["name"], "Anna Roth");
}

#[tokio::test]
async fn only_wrong_names_outside_the_scope_count_against_the_limit() {
    let (doors, _, api) = with_records().await;
    let token = doors.token(Role::Reader, &account(1).to_string(), |_| {});
    let many = |payee, count| payees(&vec![payee; count]);
    for payee in [(1, "X"), (2, "Jürgen Müller"), (2, "X")] {
        for _ in 0..20 {
            answer(&api, &token, NAMES_CHECK, &many(payee, NAMES_PER_REQUEST_MAX)).await;
        }
    }
    assert_eq!(ask(&api, &token, NAMES_CHECK, Some(&many((2, "Jürgen Müller"), 1))).await.0, 429);
    for malformed in [many((1, "X"), NAMES_PER_REQUEST_MAX + 1), payees(&[(1, "X".repeat(141).as_str())])] {
        assert_eq!(ask(&api, &token, NAMES_CHECK, Some(&malformed)).await.0, 400);
    }
}
