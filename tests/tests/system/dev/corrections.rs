//! A paid file is edited as clerks edit it, and paid again by following every hint. No row is ever paid twice, and no
//! unpaid row is reported as paid.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::Office;
use std::collections::BTreeMap;
use std::fmt::Write;
use syndic_sim::simulation::random::Random;
use syndic_tests::network::processes::text;
use syndic_types::account::AccountId;

const ROUNDS: usize = 4;
const FIRST_ROWS: u64 = 8;
/// A file that has lost most of its rows and has a new run label is a new file, by any measure.
const DELETIONS_MAX: usize = 2;

#[derive(Debug, Clone, Copy)]
enum Edit {
    Resave,
    Reexport,
    Insert,
    Delete,
    Sort,
    Renumber,
    CorrectAmount,
    ChangeFormat,
}

const EDITS: [Edit; 8] = [
    Edit::Insert,
    Edit::Resave,
    Edit::CorrectAmount,
    Edit::Reexport,
    Edit::Sort,
    Edit::ChangeFormat,
    Edit::Delete,
    Edit::Renumber,
];

#[derive(Debug, Clone, Copy)]
enum Format {
    Table,
    TableWithoutTexts,
    MessageWithIds,
    MessageWithoutIds,
}

const FORMATS: [Format; 4] =
    [Format::Table, Format::TableWithoutTexts, Format::MessageWithIds, Format::MessageWithoutIds];

#[derive(Debug)]
struct Row {
    id: String,
    payee: String,
    euros: u64,
}

struct Clerk<'a> {
    office: &'a Office,
    seed: u64,
    random: Random,
    payer: String,
    rows: Vec<Row>,
    /// How many rows were ever written for each payee.
    written: BTreeMap<String, usize>,
    format: Format,
    /// Whether the ids are the numbers of the rows.
    is_numbered: bool,
    export: usize,
    deletions: usize,
    has_corrected: bool,
    /// All that was done, for the message of a failure.
    story: String,
}

fn account(institution: &str, number: u64) -> String {
    AccountId { institution: institution.parse().unwrap(), number: number.into() }.to_string()
}

impl<'a> Clerk<'a> {
    fn new(office: &'a Office, seed: u64) -> Self {
        let (payer, mut random) = (account("AB", 9000 + seed), Random::new(seed));
        let setup = format!(
            "syndic account open {payer} --holder $(cat net/keys/alice.public) $AB
             syndic asset mint EUR 1000 --to {payer} $AB"
        );
        office.run(&setup).done();
        let mut clerk = Self {
            office,
            seed,
            format: FORMATS[random.below(FORMATS.len())],
            random,
            payer,
            rows: Vec::new(),
            written: BTreeMap::new(),
            is_numbered: seed.is_multiple_of(2),
            export: 0,
            deletions: 0,
            has_corrected: false,
            story: format!("seed {seed}\n"),
        };
        (1..FIRST_ROWS).for_each(|_| clerk.insert());
        // Two rows are equal in all but their id.
        let (payee, euros) = (clerk.rows[0].payee.clone(), clerk.rows[0].euros);
        clerk.written.insert(payee.clone(), 2);
        clerk.rows.push(Row { id: "0099".to_owned(), payee, euros });
        clerk
    }

    fn insert(&mut self) {
        let number = self.written.len() as u64 + 1;
        let (payee, place) = (account("CD", 7000 + number), self.random.below(self.rows.len() + 1));
        self.written.insert(payee.clone(), 1);
        self.rows.insert(place, Row { id: format!("{:04}", 100 + number), payee, euros: self.random.between(1, 4) });
        self.number_rows();
    }

    fn number_rows(&mut self) {
        if self.is_numbered {
            for (place, row) in self.rows.iter_mut().enumerate() {
                row.id = format!("{:0width$}", place + 1, width = row.id.len().min(4));
            }
        }
    }

    fn edit(&mut self, edit: Edit) {
        writeln!(self.story, "{edit:?}").unwrap();
        let place = self.random.below(self.rows.len());
        match edit {
            Edit::Resave => self.rows.iter_mut().for_each(|row| row.id = row.id.trim_start_matches('0').to_owned()),
            Edit::Reexport => self.export += 1,
            Edit::Insert => self.insert(),
            Edit::Delete if self.deletions < DELETIONS_MAX => {
                self.deletions += 1;
                self.rows.remove(place);
            }
            Edit::Sort => self.rows.sort_by(|one, other| (one.euros, &other.payee).cmp(&(other.euros, &one.payee))),
            Edit::Renumber => self.is_numbered = true,
            Edit::CorrectAmount if !self.has_corrected => {
                self.has_corrected = true;
                self.rows[place].euros += 10;
            }
            Edit::ChangeFormat => self.format = FORMATS[(self.format as usize + 1 + place % 3) % FORMATS.len()],
            Edit::Delete | Edit::CorrectAmount => {}
        }
        self.number_rows();
    }

    fn content(&self) -> String {
        let (payer, export) = (&self.payer, self.export);
        let (mut table, mut items) = (super::office::HEADINGS.to_owned(), String::new());
        for Row { id, payee, euros } in &self.rows {
            let purpose = if matches!(self.format, Format::Table) { "Salary" } else { "" };
            writeln!(table, "{id},{payer},{payee},{euros}.00,EUR,{purpose},").unwrap();
            let id = if matches!(self.format, Format::MessageWithIds) { id.as_str() } else { "NOTPROVIDED" };
            write!(
                items,
                "<CdtTrfTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">{euros}.00</InstdAmt></Amt>\
                 <CdtrAcct><Id><Othr><Id>{payee}</Id></Othr></Id></CdtrAcct><RmtInf><Ustrd>Salary</Ustrd></RmtInf></CdtTrfTxInf>"
            )
            .unwrap();
        }
        match self.format {
            Format::Table | Format::TableWithoutTexts => table,
            Format::MessageWithIds | Format::MessageWithoutIds => format!(
                "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr>\
                 <MsgId>M{export}</MsgId><NbOfTxs>{}</NbOfTxs></GrpHdr><PmtInf><PmtInfId>B{export}</PmtInfId>\
                 <PmtMtd>TRF</PmtMtd><DbtrAcct><Id><Othr><Id>{payer}</Id></Othr></Id></DbtrAcct>{items}</PmtInf>\
                 </CstmrCdtTrfInitn></Document>",
                self.rows.len()
            ),
        }
    }

    /// Pays the file, adding the option that each hint names first, and checks the result. Gives the number of hints.
    fn pay(&mut self) -> usize {
        let content = self.content();
        self.office.write("orders", &content);
        // Every other export gets a new run label, and the second machine has its own journal.
        let run = format!("run-{}", (self.export + self.seed as usize % 2) / 2);
        let result = format!("{}-{run}-{}.csv", self.seed, self.random.below(2));
        let mut command =
            format!("$PAY orders --run {run} --result {result} --open-accounts --operator-key CD=net/keys/CD.key");
        if self.random.permille(300) {
            command.push_str(" --accept-changes");
        }
        let mut hints = 0;
        loop {
            let said = self.office.run(&command);
            writeln!(self.story, "{content}\n{command}\n{}{}", said.err, said.out).unwrap();
            if said.status != 2 {
                assert!(said.status <= 1, "{}", self.story);
                break;
            }
            let hint = text(&said.json(), "hint");
            let option =
                hint.split([' ', ',', ';']).find(|word| word.starts_with("--")).filter(|word| !command.contains(*word));
            command =
                format!("{command} {}", option.unwrap_or_else(|| panic!("the hint leads nowhere: {}", self.story)));
            if option == Some("--decisions") {
                self.answer(hint.split_once("--decisions ").unwrap().1.split(';').next().unwrap());
                command.push_str(" answers.csv");
            }
            hints += 1;
        }
        self.check(&self.office.read(&result));
        hints
    }

    /// Answers each question of a file from the account's statement.
    fn answer(&self, file: &str) {
        let (questions, paid) = (self.office.read(file), self.debits());
        let (headings, rows) = questions.split_once('\n').unwrap();
        let mut answers = format!("{headings}\n");
        for row in rows.lines() {
            let is_paid = paid.iter().any(|(payee, _)| row.split(',').nth(3) == Some(payee));
            writeln!(answers, "{},{}", if is_paid { "same" } else { "pay" }, row.split_once(',').unwrap().1).unwrap();
        }
        self.office.write("answers.csv", &answers);
    }

    /// The payee and the amount of each payment.
    fn debits(&self) -> Vec<(String, String)> {
        let found = self.office.json(&format!("syndic payments --account {} --limit 1000 --json", self.payer));
        let debits = found["payments"].as_array().unwrap().iter().filter(|payment| payment["direction"] == "debit");
        debits
            .map(|payment| (text(payment, "counterparty"), text(payment, "amount").trim_start_matches('-').to_owned()))
            .collect()
    }

    fn check(&self, result: &str) {
        let mut paid = self.debits();
        for (payee, rows) in &self.written {
            let count = paid.iter().filter(|(own, _)| own == payee).count();
            assert!(count <= *rows, "{payee} was paid twice: {}", self.story);
        }
        let outcomes: Vec<&str> = result.lines().skip(1).map(|line| line.split(',').nth(6).unwrap()).collect();
        assert_eq!(outcomes.len(), self.rows.len(), "{result}{}", self.story);
        for (row, outcome) in self.rows.iter().zip(&outcomes) {
            if matches!(*outcome, "paid" | "paid before") {
                let place = paid.iter().position(|own| *own == (row.payee.clone(), format!("{}.00", row.euros)));
                paid.swap_remove(place.unwrap_or_else(|| panic!("{row:?} is reported as paid: {}", self.story)));
            }
        }
        // Only a corrected row, or one that took the place of a deleted row, may be left to a person.
        let left = outcomes.iter().filter(|outcome| !matches!(**outcome, "paid" | "paid before")).count();
        assert!(left <= usize::from(self.has_corrected) + self.deletions, "{result}{}", self.story);
    }
}

#[test]
fn following_every_hint_after_any_edit_pays_each_row_at_most_once() {
    let (office, mut hints) = (Office::open(), 0);
    for seed in 0..syndic_testkit::suite_or_soak(4_u64, 100) {
        let mut clerk = Clerk::new(&office, seed);
        assert_eq!(clerk.pay(), 0, "{}", clerk.story);
        for round in 0..ROUNDS {
            // Any two successive seeds make every kind of edit.
            clerk.edit(EDITS[(seed as usize * ROUNDS + round) % EDITS.len()]);
            let other = EDITS[clerk.random.below(EDITS.len())];
            clerk.edit(other);
            hints += clerk.pay();
        }
    }
    assert!(hints > 0);
    office.audit();
}
