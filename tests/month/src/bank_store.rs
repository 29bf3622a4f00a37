//! AB's database is restored to an earlier state while its four machines run.

use crate::consortium::{AB_MACHINES, Consortium, Database, REPLICAS, await_status};
use crate::parties::AB;
use crate::parties::Role::{Alice, Bob};
use crate::programs::until;
use crate::report::Outcome;
use crate::world::get_json;
use serde_json::{Value, json};
use std::time::Duration;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::time::{block_on, sleep};

impl Consortium {
    pub(crate) fn restore_bank_store(&self) -> Outcome {
        let [writer, reader] = REPLICAS.map(|index| &self.shared.nodes[index]);
        let [kept, lost] = [Alice, Bob].map(|role| role.at(AB).to_string());
        let name = |account: &str| {
            block_on(until(async || {
                let request = CLIENT.post(format!("{}/v1/bank/customers/{account}", writer.url()));
                let answer = request.json(&json!({"names": ["Customer"]})).send().await;
                answer.and_then(|answer| answer.error_for_status()).map(drop).map_err(|error| error.to_string())
            }))
        };
        let await_warnings = |is_expected: bool| {
            let has_warning = |status: &Value| status["warnings"].to_string().contains("bank store") == is_expected;
            let mut machines = AB_MACHINES.into_iter().chain(REPLICAS).map(|index| &self.shared.nodes[index]);
            machines.try_for_each(|node| block_on(await_status(node, "judge the bank store", has_warning)))
        };
        let check_record = |account: &str, has_name: bool, is_marked: bool| {
            block_on(until(async || {
                let record = get_json(&format!("{}/v1/bank/customers/{account}", reader.url())).await?;
                let found = (record["customer"]["names"][0] == "Customer", record["partial"].is_string());
                if found == (has_name, is_marked) { Ok(()) } else { Err(format!("the record is wrong: {record}")) }
            }))
        };

        let dump = self.world.programs.path("bank.sql").display().to_string();
        name(&kept)?;
        Database::client("pg_dump", &["-d", &self.connection, "--schema", "syndic_ab", "--file", &dump]);
        name(&lost)?;
        let drop_schema = "DROP SCHEMA syndic_ab CASCADE";
        Database::client(
            "psql",
            &["-X", "-d", &self.connection, "-v", "ON_ERROR_STOP=1", "-c", drop_schema, "-f", &dump],
        );
        await_warnings(true)?;
        check_record(&lost, false, true)?;

        // The machines tell each other that none of them uses the store.
        sleep(Duration::from_secs(3));
        let listed = writer.maintain(&["accept-store"]).done().out;
        if !listed.contains(&lost) || listed.contains(&kept) {
            return Err(format!("the list of missing changes is wrong: {listed}"));
        }
        await_warnings(false)?;
        check_record(&kept, true, false)?;
        name(&lost)?;
        check_record(&lost, true, false)
    }
}
