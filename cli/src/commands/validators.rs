//! `syndic validators`: the validators of the present epoch: by whose stake, who leads next, and who missed its turns.

use crate::context::GlobalArguments;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::number::Whole;
use syndic_client::api::validator::{StakeShare, Validator, ValidatorList};

pub(crate) async fn run(global: &GlobalArguments) -> Result<(), Failure> {
    let seats = global.client()?.seats().await?;
    global.answer(&seats, || describe(&seats.list, &seats.not_leading));
    Ok(())
}

fn describe(list: &ValidatorList, not_leading: &[String]) -> String {
    let mut rows = table([
        "index",
        "institution",
        "weight",
        "backing stake",
        "views led",
        "missed",
        "missed of last 16",
        "vote key",
    ]);
    for validator in &list.validators {
        let number = |count: Option<Whole>| count.map_or_else(|| "-".to_owned(), |count| count.to_string());
        let behind: Vec<String> = validator
            .stake_behind
            .iter()
            .map(|share| {
                format!(
                    "{} {}{}",
                    share.by,
                    share.stake,
                    share.hundredths.map(|rest| format!(".{rest:02}")).unwrap_or_default()
                )
            })
            .collect();
        rows.add_row([
            validator.index.to_string(),
            validator.institution.clone(),
            validator.weight.to_string(),
            if behind.is_empty() { "none".to_owned() } else { behind.join(", ") },
            number(validator.views_led),
            number(validator.views_missed),
            number(validator.recent_missed),
            validator.vote_key.clone(),
        ]);
    }
    let mut lines =
        vec![format!("epoch {}, total weight {}, validator set {}", list.epoch, list.weight_total, list.digest)];
    if let Some((now, next)) = list.next_leaders.split_first() {
        lines.push(format!("current leader {now}, followed by {}", next.join(", ")));
    }
    lines.push(text(&rows));
    if !not_leading.is_empty() {
        lines.push(format!("far from the others, so voting but not leading in this epoch: {}", not_leading.join(", ")));
    }
    if !list.is_explained {
        lines.push(
            "the weights differ from the stakes shown: stakes or delegations have changed since the last election, \
             or it found too few eligible candidates. The next election uses the stakes shown"
                .to_owned(),
        );
    } else if list.validators.iter().any(|validator| is_cut(validator, list)) {
        lines.push("some weights are capped: each validator must stay below a third of the total weight".to_owned());
    }
    lines.join("\n")
}

/// Whether a validator's share of the weight is below its share of the stake, by more than rounding explains.
fn is_cut(validator: &Validator, list: &ValidatorList) -> bool {
    let behind = |validator: &Validator| -> f64 {
        let stake = |share: &StakeShare| share.stake.0 as f64 + f64::from(share.hundredths.unwrap_or(0)) / 100.0;
        validator.stake_behind.iter().map(stake).sum()
    };
    let share = behind(validator) / list.validators.iter().map(behind).sum::<f64>();
    let is_heaviest = list.validators.iter().all(|other| other.weight <= validator.weight);
    is_heaviest && share * 3.0 > 0.999 && (validator.weight.0 as f64) < share * list.weight_total.0 as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validators_show_by_whose_stake_they_sit_who_leads_next_and_what_they_missed() {
        let share = |(by, stake): (&str, u64)| StakeShare { by: by.to_owned(), stake: Whole(stake), hundredths: None };
        let mut list = ValidatorList {
            epoch: Whole(7),
            digest: "d".to_owned(),
            weight_total: Whole(40),
            is_explained: true,
            next_leaders: ["CD", "EF", "AB"].map(str::to_owned).to_vec(),
            validators: vec![Validator {
                index: 0,
                institution: "AB".to_owned(),
                vote_key: "key".to_owned(),
                weight: Whole(10),
                stake_behind: [("AB", 8), ("GH", 7)].map(share).to_vec(),
                views_led: Some(Whole(40)),
                views_missed: Some(Whole(5)),
                recent_missed: Some(Whole(2)),
            }],
        };
        let said = describe(&list, &["GH".to_owned()]);
        assert!(said.contains("not leading in this epoch: GH"), "{said}");
        assert!(said.contains("current leader CD, followed by EF, AB") && said.contains("are capped"), "{said}");
        let row: Vec<&str> = said.lines().find(|line| line.contains("key")).unwrap().split_whitespace().collect();
        assert_eq!(row, ["0", "AB", "10", "AB", "8,", "GH", "7", "40", "5", "2", "key"]);
        list.is_explained = false;
        assert!(describe(&list, &[]).contains("have changed since"));
    }
}
