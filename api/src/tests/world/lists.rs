//! Lists that are longer than a page: the node gives a page, and the client all of them.

use super::*;
use syndic_api_schema::governance::ProposalList;
use syndic_client::client::Client;
use syndic_types::asset::AssetCode;
use syndic_types::governance::Change;

impl World {
    async fn client(&self) -> Client {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let client = Client::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        tokio::spawn(axum::serve(listener, self.router.clone()).into_future());
        client
    }

    /// Executes a block with a transaction of the first bank's operator for each instruction.
    fn operate(&self, instructions: impl Iterator<Item = Instruction>) {
        let keys = [key(100 + b'A')];
        let sign = |instruction| {
            let content = self.sign(instruction, clock::now().saturating_add(60_000)).content;
            Transaction { signers: signers_of(&keys), ..content }.sign(&keys).verify(self.shared.chain).unwrap()
        };
        let earliest = self.shared.store.head().timestamp.saturating_add(1);
        self.execute(instructions.map(sign).collect(), clock::now().max(earliest));
    }
}

#[tokio::test]
async fn assets_and_holdings_come_a_thousand_at_a_time() {
    let (genesis, code) = (genesis(), |number: u32| format!("A{number}").parse::<AssetCode>().unwrap());
    let czk = genesis.assets[0].clone();
    let assets = (0..1_001).map(|number| GenesisAsset { asset: code(number), ..czk.clone() }).chain([czk.clone()]);
    let mut assets: Vec<GenesisAsset> = assets.collect();
    assets.sort_by_key(|asset| asset.asset);
    let codes: Vec<String> = assets.iter().map(|asset| asset.asset.to_string()).collect();
    let world = World::of(Genesis { assets: List::try_from(assets).unwrap(), ..genesis }).await;
    let mint = |number| Instruction::AssetMint { asset: code(number), to: account(1), amount: Amount::new(1) };
    world.operate((0..1_001).map(mint));

    let holder = account(1).to_string();
    let first: AssetList = world.get(routes::ASSETS).await;
    let held: Balances = world.get(&routes::path(routes::ACCOUNT_BALANCES, &holder)).await;
    assert_eq!([first.assets.len(), held.balances.len()], [1_000; 2]);
    let client = world.client().await;
    let (all, held) = (client.assets().await.unwrap(), client.balances(&holder).await.unwrap());
    assert!(all.assets.iter().map(|asset| &asset.asset).eq(&codes) && all.next.is_none());
    assert!(held.balances.iter().map(|balance| &balance.asset).eq(&codes) && held.next.is_none());
    assert_eq!(world.problem("/v1/assets?after=x").await.code, ProblemKind::Malformed);
}

#[tokio::test]
async fn proposals_come_in_pages_newest_first() {
    let world = World::new().await;
    let by = "AA".parse().unwrap();
    let propose = |stake| {
        let changes = List::try_from(vec![Change::SetStake { institution: by, stake: Weight::new(stake) }]).unwrap();
        Instruction::Propose { by, changes, reason: "a test".parse().unwrap() }
    };
    world.operate((101..=202).map(propose));
    let numbers =
        |list: &ProposalList| list.proposals.iter().map(|proposal| proposal.number.to_string()).collect::<Vec<_>>();
    let first: ProposalList = world.get(routes::PROPOSALS).await;
    assert_eq!((first.proposals.len(), first.next.as_deref()), (100, Some("3")));
    let last: ProposalList = world.get("/v1/proposals?before=3&limit=2").await;
    assert_eq!((numbers(&last), last.next), (vec!["2".to_owned(), "1".to_owned()], None));
    let all = world.client().await.proposals().await.unwrap();
    assert!(numbers(&all).into_iter().eq((1..=102).rev().map(|number: u32| number.to_string())));
    let (client, oldest) = (world.client().await, all.proposals.last().unwrap());
    assert_eq!(client.proposal_of(&oldest.transaction).await.unwrap().as_ref(), Some(oldest));
    assert_eq!(client.proposal_of("another").await.unwrap(), None);
}
