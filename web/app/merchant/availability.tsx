// The node's answer to whether a voucher can be used, and where, in words for a shop.
import type { Api } from '@syndic/sdk';
import { date } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Notice, Row, Text } from '../shared/ui/index.ts';

const obstacles = defineMessages(
  {
    'not-yet-valid': 'Its period has not begun.',
    'fund-cannot-pay': 'The account that owes it cannot pay.',
    'shop-unavailable': 'The shop cannot be paid at present.',
    'holder-restricted': 'The holder’s account is frozen or closed.',
    expired: 'It has expired.',
    'budget-spent': 'The rest of its budget is too small.',
    'holder-limit': 'The holder has used as many as one customer may.',
    'shop-closed': 'The shop’s account is closed.',
    'fund-closed': 'The account that owes it is closed.',
  },
  {
    'not-yet-valid': '尚未到使用日期。',
    'fund-cannot-pay': '兑付账户暂时无法付款。',
    'shop-unavailable': '门店暂时无法收款。',
    'holder-restricted': '持券账户已冻结或已注销。',
    expired: '已过期。',
    'budget-spent': '剩余预算不足。',
    'holder-limit': '持券人已达到限用次数。',
    'shop-closed': '门店账户已注销。',
    'fund-closed': '兑付账户已注销。',
  },
);

const t = defineMessages(
  {
    now: 'This voucher cannot be used in full at every shop.',
    later: 'Tills refuse this voucher at present.',
    never: 'Tills no longer accept this voucher.',
    unknown: 'The ledger would refuse it.',
    partners: 'Partner shops',
    hint:
      'Customers see a partner on the card once it has agreed, under “More” in its own desk. ' +
      'Its tills can redeem before that.',
    agreed: 'Agreed',
    notAgreed: 'Not agreed',
    until: (day: string) => `Agreed until ${day}.`,
  },
  {
    now: '该券并非在每家门店都能全额使用。',
    later: '收银台暂时无法核销该券。',
    never: '收银台已无法核销该券。',
    unknown: '账本会拒绝核销。',
    partners: '合作门店',
    hint: '合作门店在自己后台的“更多”中同意受理后，才会显示在顾客的卡券上。同意之前，其收银台也可以核销。',
    agreed: '已同意',
    notAgreed: '未同意',
    until: (day) => `同意受理至 ${day}。`,
  },
);

type Card = Api['VoucherCard'];

export function obstacleText(obstacle: string): string {
  const known: Partial<Record<string, string>> = obstacles;
  return known[obstacle] ?? t.unknown;
}

export function ObstacleNotice({ card: { status, obstacle } }: { card: Card }) {
  if (!obstacle) return null;
  return (
    <Notice tone={obstacle === 'not-yet-valid' ? 'info' : 'warning'}>
      {status === 'now' || status === 'never' ? t[status] : t.later} {obstacleText(obstacle)}
    </Notice>
  );
}

export function AgreementBadge({ shop }: { shop: Api['NamedShop'] }) {
  return shop.has_agreed ? <Badge tone="success">{t.agreed}</Badge> : <Badge>{t.notAgreed}</Badge>;
}

/** Whether a shop's agreement ends before the voucher does. */
export const endsEarly = ({ terms }: Card, { agreed_until: until }: Api['NamedShop']): boolean =>
  until !== undefined && Number(until) < Number(terms.until);

/** When an agreement ends and what stops a redemption at one shop, as far as the card does not say so for all. */
export const shopRemarks = (card: Card, shop: Api['NamedShop']): string[] => [
  ...(endsEarly(card, shop) ? [t.until(date(shop.agreed_until ?? 0))] : []),
  ...(shop.obstacle && (card.status === 'now' || shop.obstacle !== card.obstacle) ? [obstacleText(shop.obstacle)] : []),
];

export function PartnerShops({ card }: { card: Card }) {
  const partners = card.shops.filter(({ account }) => account !== card.owed_by.account);
  if (partners.length === 0) return null;
  return (
    <section class="card stack">
      <h2>{t.partners}</h2>
      <ul class="list">
        {partners.map((shop) => (
          <Row
            key={shop.account}
            icon="shop"
            title={<Text>{shop.label || shop.account}</Text>}
            detail={[...(shop.label ? [shop.account] : []), ...shopRemarks(card, shop)].join(' · ')}
            value={<AgreementBadge shop={shop} />}
          />
        ))}
      </ul>
      {partners.some((shop) => !shop.has_agreed) && <p class="muted small">{t.hint}</p>}
    </section>
  );
}
