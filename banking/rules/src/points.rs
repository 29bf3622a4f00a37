//! The points that purchases at a till earn, from the lines of a shop's books.
//!
//! - a payment earns under the rule that was in force at its time, for what is left after its refunds;
//! - it has one order key, so the ledger awards it at most once, whichever till sends it;
//! - points that a refund has made undue are set off against awards that are not yet made. Nothing is taken from the customer.

use std::collections::BTreeMap;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{EarningRule, PointsAward};
use syndic_api_schema::shop_report::{SaleChannel, SaleTender, ShopLine, ShopLineKind};
use syndic_api_schema::text::AssetText;
use syndic_types::calendar::DAY;
use syndic_types::hash::{self, Context};

/// For how long after a purchase its award can be made, in milliseconds.
pub const POINTS_PERIOD: u64 = 180 * DAY;

/// A shop's rules with the times at which they were set, oldest first. None ends the earning.
pub type Rules = [(u64, Option<EarningRule>)];

/// The document hash of the record with a shop's rule.
pub fn rule_document(number: u32) -> [u8; 32] {
    *hash::hash_of(Context::Name, &("rule for points", number)).as_bytes()
}

/// Reads the topic of such a record.
pub fn read_rule(topic: &str) -> Option<EarningRule> {
    let ["earn", points, asset, "per", per, currency] = topic.split(' ').collect::<Vec<_>>()[..] else { return None };
    let positive = |text: &str| text.parse().ok().filter(|number| *number > 0).map(Whole);
    let code = |text: &str| text.parse().ok().map(AssetText);
    Some(EarningRule::new(code(asset)?, positive(points)?, code(currency)?, positive(per)?))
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
        let is_at_till = line.kind == ShopLineKind::Sale && line.channel == Some(SaleChannel::Till);
        let customer = line.customer.clone().filter(|_| is_at_till && line.tender != Some(SaleTender::Partner))?;
        let (_, rule) = rules.iter().rfind(|(since, _)| *since <= line.time.0)?;
        let rule = rule.as_ref().filter(|rule| rule.currency == line.asset)?;
        let back = refunded.get(line.id.as_str()).map_or(0, |sum| u64::try_from((*sum).max(0)).unwrap_or(u64::MAX));
        let order = format!("{:.32}", hash::hash_of(Context::Name, &("award", line.id.as_str())).to_string());
        let mut award = PointsAward::new(customer, rule.asset.clone(), order, line.time);
        award.sale.clone_from(&line.sale);
        award.earned = Whole((line.amount.0.saturating_sub(back) / rule.per.0.max(1)).saturating_mul(rule.points.0));
        award.awarded = awarded.get(award.order.as_str()).map_or(Whole(0), |own| own.amount);
        Some(award)
    };
    let mut all: Vec<PointsAward> = lines.iter().filter_map(purchase).collect();
    all.sort_by(|one, other| (one.time.0, &one.order).cmp(&(other.time.0, &other.order)));
    all
}

/// Fills in what is set off and what is due of one customer's purchases.
pub fn set_off(purchases: &mut [PointsAward]) {
    let mut excess: BTreeMap<_, i128> = BTreeMap::new();
    for made in purchases.iter_mut().filter(|each| each.awarded.0 > 0) {
        made.set_off = Whole(made.earned.0.saturating_sub(made.awarded.0));
        *excess.entry(made.asset.0).or_default() += i128::from(made.awarded.0) - i128::from(made.earned.0);
    }
    for open in purchases.iter_mut().filter(|each| each.awarded.0 == 0) {
        let excess = excess.entry(open.asset.0).or_default();
        open.set_off = Whole(u64::try_from((*excess).clamp(0, open.earned.0.into())).unwrap_or_default());
        open.due = Whole(open.earned.0 - open.set_off.0);
        *excess -= i128::from(open.set_off.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_api_schema::text::AccountText;

    /// Plays sales (`a+1250`), refunds (`a-500`) and `award`, at 1 point for each 1.00. Gives the points that were transferred.
    fn transferred(steps: &str) -> Vec<u64> {
        let rules = [(0, read_rule("earn 1 STARS per 100 EUR"))];
        let (mut lines, mut sent) = (Vec::new(), Vec::new());
        for (time, step) in (1..).zip(steps.split(' ')) {
            let line = |id: String, kind, amount: u64| {
                let mut line = ShopLine::new(id, Whole(time), kind, AssetText("EUR".parse().unwrap()), Whole(amount));
                line.customer = Some(AccountText("AB11-1001".parse().unwrap()));
                line.channel = Some(SaleChannel::Till);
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
                set_off(&mut all);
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
    fn a_rule_has_one_spelling() {
        for topic in ["earn nothing", "earn 0 STARS per 100 EUR", "earn 1 STARS per 0 EUR", "earn 1 STARS per 1.00 EUR"]
        {
            assert_eq!(read_rule(topic), None, "{topic}");
        }
    }
}
