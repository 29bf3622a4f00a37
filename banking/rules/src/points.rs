//! The points that purchases earn, from the lines of a shop's books, and what points pay.
//!
//! - a payment earns under the rule that was in force at its time, for what is left after its refunds;
//! - its award is pending until that rule's wait has ended, so a refund within the wait cancels it;
//! - it has one order key, so the ledger awards it at most once, whichever till sends it;
//! - points that a later refund has made undue are set off against awards that are not yet made. Nothing is taken from the customer;
//! - points pay at the value that was in force at the payment's time, and go back at the same value.

use std::collections::BTreeMap;
use std::ops::Range;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{EarningRule, PointsAward, PointsValue};
use syndic_api_schema::shop_report::{SaleChannel, SaleTender, ShopLine, ShopLineKind};
use syndic_api_schema::text::AssetText;
use syndic_types::calendar::DAY;
use syndic_types::hash::{self, Context};

/// For how long after a purchase its award can be made, in milliseconds.
pub const POINTS_PERIOD: u64 = 180 * DAY;

/// The longest wait of a rule, in seconds.
const WAIT_SECONDS_MAX: u64 = 90 * DAY / 1000;

/// A shop's rules with the times at which they were set, oldest first. None ends the earning.
pub type Rules = [(u64, Option<EarningRule>)];

/// The document hash of the record with a shop's rule.
pub fn rule_document(number: u32) -> [u8; 32] {
    *hash::hash_of(Context::Name, &("rule for points", number)).as_bytes()
}

/// The document hash of the record with the value of a shop's points.
pub fn value_document(number: u32) -> [u8; 32] {
    *hash::hash_of(Context::Name, &("value of points", number)).as_bytes()
}

fn positive(text: &str) -> Option<Whole> {
    text.parse().ok().filter(|number| *number > 0).map(Whole)
}

fn code(text: &str) -> Option<AssetText> {
    text.parse().ok().map(AssetText)
}

/// Reads the topic of a rule's record.
pub fn read_rule(topic: &str) -> Option<EarningRule> {
    let words: Vec<&str> = topic.split(' ').collect();
    let ["earn", points, asset, "per", per, currency, ref rest @ ..] = words[..] else { return None };
    let mut rule = EarningRule::new(code(asset)?, positive(points)?, code(currency)?, positive(per)?);
    rule.wait = match rest {
        [] => None,
        ["after", seconds] => Some(Whole(seconds.parse::<u64>().ok().filter(|own| *own <= WAIT_SECONDS_MAX)? * 1000)),
        _ => return None,
    };
    Some(rule)
}

/// Reads the topic of a value's record.
pub fn read_value(topic: &str) -> Option<PointsValue> {
    let ["worth", points, asset, amount, currency] = topic.split(' ').collect::<Vec<_>>()[..] else { return None };
    let mut value = PointsValue::new(code(asset)?, positive(points)?, code(currency)?, positive(amount)?);
    let (mut divisor, mut rest) = (value.points.0, value.amount.0);
    while rest > 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    (value.step_points, value.step_amount) = (Whole(value.points.0 / divisor), Whole(value.amount.0 / divisor));
    Some(value)
}

/// What the whole steps among some points pay.
pub fn worth(value: &PointsValue, points: u64) -> u64 {
    (points / value.step_points.0.max(1)).saturating_mul(value.step_amount.0)
}

/// The purchases of known customers that fall under a rule, oldest first, each with what it has earned.
pub fn purchases(rules: &Rules, lines: &[ShopLine]) -> Vec<PointsAward> {
    let originals: BTreeMap<&str, &str> =
        lines.iter().filter_map(|line| Some((line.id.as_str(), line.returns.as_deref()?))).collect();
    let mut refunded: BTreeMap<&str, i128> = BTreeMap::new();
    let mut awarded: BTreeMap<&str, &ShopLine> = BTreeMap::new();
    for line in lines {
        let sign = match (line.kind, &line.order) {
            (ShopLineKind::Refund, _) => 1,
            (ShopLineKind::RefundReturned, _) => -1,
            (ShopLineKind::PointsAwarded, Some(order)) => {
                awarded.insert(order, line);
                continue;
            }
            _ => continue,
        };
        let chain = std::iter::successors(line.returns.as_deref(), |id| originals.get(id).copied());
        if let Some(sale) = chain.take(lines.len()).last() {
            *refunded.entry(sale).or_default() += sign * i128::from(line.amount.0);
        }
    }
    let purchase = |line: &ShopLine| {
        let is_money = line.kind == ShopLineKind::Sale && line.tender != Some(SaleTender::Partner);
        let customer = line.customer.clone().filter(|_| is_money)?;
        let (_, rule) = rules.iter().rfind(|(since, _)| *since <= line.time.0)?;
        let covers = |rule: &&EarningRule| rule.wait.is_some() || line.channel == Some(SaleChannel::Till);
        let rule = rule.as_ref().filter(|rule| rule.currency == line.asset).filter(covers)?;
        let back = refunded.get(line.id.as_str()).map_or(0, |sum| u64::try_from((*sum).max(0)).unwrap_or(u64::MAX));
        let order = format!("{:.32}", hash::hash_of(Context::Name, &("award", line.id.as_str())).to_string());
        let mut award = PointsAward::new(customer, rule.asset.clone(), order, line.time);
        award.sale.clone_from(&line.sale);
        award.payment = Some(line.id.clone());
        award.due_at = rule.wait.map(|wait| Whole(line.time.0.saturating_add(wait.0)));
        award.earned = Whole((line.amount.0.saturating_sub(back) / rule.per.0.max(1)).saturating_mul(rule.points.0));
        award.awarded = awarded.get(award.order.as_str()).map_or(Whole(0), |own| own.amount);
        Some(award)
    };
    let mut all: Vec<PointsAward> = lines.iter().filter_map(purchase).collect();
    all.sort_by(|one, other| (one.time.0, &one.order).cmp(&(other.time.0, &other.order)));
    all
}

/// The times of the purchases whose waits can have ended between `from` and now.
pub fn ripened(rules: &Rules, from: u64, now: u64) -> Range<u64> {
    let ends = rules.iter().skip(1).map(|(since, _)| *since).chain([u64::MAX]);
    let earliest = |((since, rule), end): (&(u64, Option<EarningRule>), u64)| {
        Some(from.saturating_sub(rule.as_ref()?.wait?.0).max(*since)).filter(|time| *time < end)
    };
    let still_waiting = rules.last().and_then(|(since, rule)| {
        let wait = rule.as_ref()?.wait.filter(|wait| wait.0 > 0)?;
        Some(now.saturating_sub(wait.0).saturating_add(1).max(*since))
    });
    rules.iter().zip(ends).filter_map(earliest).fold(from, u64::min)..still_waiting.unwrap_or(u64::MAX)
}

/// Whether the wait of a purchase's rule has not ended. A till's clock can be ahead, which must not delay a rule of no seconds.
pub fn is_waiting(purchase: &PointsAward, now: u64) -> bool {
    purchase.due_at.is_some_and(|end| end != purchase.time && now < end.0)
}

/// Fills in what is set off, what is pending and what is due of one customer's purchases.
pub fn set_off(purchases: &mut [PointsAward], now: u64) {
    let mut excess: BTreeMap<_, i128> = BTreeMap::new();
    for made in purchases.iter_mut().filter(|each| each.awarded.0 > 0) {
        made.set_off = Whole(made.earned.0.saturating_sub(made.awarded.0));
        *excess.entry(made.asset.0).or_default() += i128::from(made.awarded.0) - i128::from(made.earned.0);
    }
    for open in purchases.iter_mut().filter(|each| each.awarded.0 == 0) {
        let excess = excess.entry(open.asset.0).or_default();
        open.set_off = Whole(u64::try_from((*excess).clamp(0, open.earned.0.into())).unwrap_or_default());
        let owed = Whole(open.earned.0 - open.set_off.0);
        if is_waiting(open, now) {
            open.pending = owed
        } else {
            open.due = owed
        }
        *excess -= i128::from(open.set_off.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_api_schema::text::AccountText;

    fn transferred(steps: &str) -> Vec<u64> {
        transferred_under("earn 1 STARS per 100 EUR", SaleChannel::Till, steps)
    }

    /// Plays sales (`a+1250`), refunds (`a-500`) and `award`, one in each second. Gives the points that were transferred.
    fn transferred_under(rule: &str, channel: SaleChannel, steps: &str) -> Vec<u64> {
        let rules = [(0, read_rule(rule))];
        let (mut lines, mut sent) = (Vec::new(), Vec::new());
        for (time, step) in (1000..).step_by(1000).zip(steps.split(' ')) {
            let line = |id: String, kind, amount: u64| {
                let mut line = ShopLine::new(id, Whole(time), kind, AssetText("EUR".parse().unwrap()), Whole(amount));
                line.customer = Some(AccountText("AB11-1001".parse().unwrap()));
                line.channel = Some(channel);
                line
            };
            if let Some((sale, amount)) = step.split_once('+') {
                lines.push(line(sale.to_owned(), ShopLineKind::Sale, amount.parse().unwrap()));
            } else if let Some((sale, amount)) = step.split_once('-') {
                let mut refund = line(time.to_string(), ShopLineKind::Refund, amount.parse().unwrap());
                refund.returns = Some(sale.to_owned());
                lines.push(refund);
            } else {
                let mut all = purchases(&rules, &lines);
                set_off(&mut all, time);
                for award in all.into_iter().filter(|award| award.due.0 > 0) {
                    let mut paid = line(award.order.clone(), ShopLineKind::PointsAwarded, award.due.0);
                    paid.order = Some(award.order);
                    lines.push(paid);
                    sent.push(award.due.0);
                }
            }
        }
        sent
    }

    #[test]
    fn a_purchase_earns_once_and_a_refund_is_set_off_against_later_points() {
        assert_eq!(transferred("a+1250 award award b+99 award"), [12]);
        assert_eq!(transferred("a+1250 a-500 award"), [7]);
        assert_eq!(transferred("a+1250 award a-1250 b+500 award c+2000 award d+300 award"), [12, 13, 3]);
        // The purchase that made up for a refund is refunded too.
        assert_eq!(transferred("a+1000 award a-1000 b+1000 award b-1000 c+1500 award"), [10, 5]);
        assert_eq!(transferred("a+1000 award a-400 b+1000 award b-1000 c+1500 award"), [10, 6, 5]);
    }

    #[test]
    fn a_refund_within_the_wait_cancels_the_award_in_every_channel() {
        use SaleChannel::{DirectDebit, Market, Online, Till, Transfer};
        for channel in [Till, Online, Market, DirectDebit, Transfer] {
            let waiting = |steps| transferred_under("earn 1 STARS per 100 EUR after 3", channel, steps);
            assert_eq!(waiting("a+1250 award award"), [0; 0]);
            assert_eq!(waiting("a+1250 award award award award"), [12]);
            assert_eq!(waiting("a+48000 award a-48000 award b+500 award award award"), [5]);
            let without_wait = transferred_under("earn 1 STARS per 100 EUR", channel, "a+1250 award");
            assert_eq!(without_wait.len(), usize::from(channel == Till));
        }
    }

    #[test]
    fn a_long_wait_widens_the_search_only_while_its_purchases_can_become_due() {
        let rule = |seconds: u32| read_rule(&format!("earn 1 STARS per 100 EUR after {seconds}"));
        let rules = [(5_000, rule(60)), (20_000, rule(1))];
        let searched = [10_000, 70_000, 90_000].map(|from| ripened(&rules, from, 100_000));
        assert_eq!(searched, [5_000..99_001, 10_000..99_001, 89_000..99_001]);
    }

    #[test]
    fn points_pay_in_the_smallest_exact_steps() {
        let value = read_value("worth 100 STARS 250 EUR").unwrap();
        assert_eq!((value.step_points.0, value.step_amount.0), (2, 5));
        assert_eq!([1, 2, 101].map(|points| worth(&value, points)), [0, 5, 250]);
        assert_eq!([read_value("worth nothing"), read_value("worth 0 STARS 5 EUR")], [None, None]);
    }

    #[test]
    fn a_rule_has_one_spelling() {
        for wait in ["after", "after -1", "after 7776001", "after 1 day", "before 1"] {
            assert_eq!(read_rule(&format!("earn 1 STARS per 100 EUR {wait}")), None, "{wait}");
        }
        for topic in ["earn nothing", "earn 0 STARS per 100 EUR", "earn 1 STARS per 0 EUR", "earn 1 STARS per 1.00 EUR"]
        {
            assert_eq!(read_rule(topic), None, "{topic}");
        }
    }
}
