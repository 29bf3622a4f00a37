// One kind of points: its shop, how it is earned, what it buys, and what is still on its way.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime, money, pointsText, quantity, type Unit } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { unitOf } from '../shared/ledger.ts';
import { bankName } from '../shared/ledgers.ts';
import { pointsIssuer } from '../shared/points-issuer.ts';
import { shopColour } from '../shared/shop-look.ts';
import { Button, ErrorNotice, type Fact, Facts, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { nameOfShop } from '../shared/voucher-shops.ts';
import { type Asset, loadAsset } from './assets.ts';
import { type Session, useWallet } from './context.ts';
import { Conversions } from './convert.tsx';
import { loadShopTerms, outstandingOf, type PointsValue, valueAmong, worthOf } from './customer-points.ts';
import { Rewards } from './rewards.tsx';
import { hrefOf, Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Points',
    worth: (amount: string) => `Worth ${amount}`,
    atTill: 'Pay at the till',
    forward: 'Forward',
    earn: 'You earn',
    rule: (points: string, per: string) => `${points} for every ${per}`,
    onlyAtTill: (rule: string) => `${rule} paid at the till`,
    value: 'Value',
    bank: 'Bank',
    reserved: 'Reserved',
    noValue: 'These points are not a discount on a bill. At the till, they pay only where a price is set in points.',
    frozen: 'These points are frozen.',
    pending: 'Pending points',
    purchase: (time: string) => `Purchase of ${time}`,
    from: (time: string) => `Yours from ${time}`,
    due: 'The shop sends them soon',
    pendingRule: 'If a purchase is refunded before then, its points are cancelled.',
    setOff: (points: string) => `${points} of your latest purchases made up for points that you kept after a refund.`,
    market: 'Find them in the market',
    marketHint: 'Offers and auctions for these points',
  },
  {
    title: '积分',
    worth: (amount) => `可抵 ${amount}`,
    atTill: '到店支付',
    forward: '转赠好友',
    earn: '积分规则',
    rule: (points, per) => `每消费 ${per} 得 ${points}`,
    onlyAtTill: (rule) => `到店${rule}`,
    value: '抵扣比例',
    bank: '银行',
    reserved: '占用中',
    noValue: '该积分不能抵扣金额，到店仅可用于以积分标价的消费。',
    frozen: '该积分已被冻结。',
    pending: '待到账积分',
    purchase: (time) => `${time} 的消费`,
    from: (time) => `${time} 到账`,
    due: '商家即将发放',
    pendingRule: '到账前退款的消费不再获得积分。',
    setOff: (points) => `最近消费所得的 ${points}已用于抵扣此前退款未收回的积分。`,
    market: '去集市看看',
    marketHint: '可用该积分购买或竞拍的内容',
  },
);

const REFRESH_EVERY = 15_000;

interface Points {
  of: Asset;
  shop: Api['Shop'] | undefined;
  bank: string | undefined;
}

async function loadPoints(asset: string): Promise<Points> {
  const [of, issuer] = await Promise.all([loadAsset(asset), pointsIssuer(asset)]);
  return { of, shop: issuer?.shop, bank: issuer && (await bankName(issuer.institution)) };
}

interface Terms {
  rule: (Api['EarningRule'] & { unit: Unit }) | undefined;
  value: (PointsValue & { unit: Unit }) | undefined;
  awards: Api['PointsAward'][];
}

/** A shop's terms can be about other points than these. */
async function loadTerms(session: Session, { of: { asset }, shop }: Points): Promise<Terms> {
  const shops = shop ? await loadShopTerms(session, shop.account) : [];
  const [rule, value] = [shops.find((each) => each.rule?.asset === asset)?.rule, valueAmong(shops, asset)];
  return {
    rule: rule && { ...rule, unit: await unitOf(rule.currency) },
    value: value && { ...value, unit: await unitOf(value.currency) },
    awards: shops.flatMap(({ awards }) => awards).filter((award) => award.asset === asset),
  };
}

export function PointsScreen({ asset }: { asset: string }): JSX.Element {
  const points = useLoad(() => loadPoints(asset), [asset], { every: 3000, until: ({ bank }) => bank !== undefined });
  return (
    <Screen title={t.title}>
      <Loaded of={points}>{(data) => <Overview points={data} />}</Loaded>
    </Screen>
  );
}

function termFacts({ rule, value }: Terms, { decimals }: Asset): Fact[] {
  const earns = rule && t.rule(pointsText(rule.points, decimals), money(rule.per, rule.unit));
  return [
    earns && [t.earn, rule.wait === undefined ? t.onlyAtTill(earns) : earns],
    value && [t.value, `${pointsText(value.points, decimals)} = ${money(value.amount, value.unit)}`],
  ];
}

function Overview({ points }: { points: Points }): JSX.Element {
  const wallet = useWallet();
  const { of, shop, bank } = points;
  const { available = 0n, held = 0n, isFrozen } = wallet.holdings.find(({ asset }) => asset === of.asset) ?? {};
  const loaded = useLoad(() => loadTerms(wallet, points), [of.asset, available + held], { every: REFRESH_EVERY });
  const terms = useLatest(loaded.data);
  const issuer = shop ? nameOfShop(shop) : (bank ?? of.name);
  const isSpendable = available > 0n && !isFrozen;
  return (
    <>
      <section class="wallet-points" style={{ '--shop': shopColour(issuer) }}>
        <h2>
          <Text>{issuer}</Text>
        </h2>
        <p class="amount">{quantity(available, of.decimals)}</p>
        <p class="spread">
          <Text>{of.name}</Text>{' '}
          {terms?.value && <strong>{t.worth(money(worthOf(available, terms.value), terms.value.unit))}</strong>}
        </p>
      </section>
      {isFrozen && <Notice tone="warning">{t.frozen}</Notice>}
      <div class="wallet-pair">
        <Button icon="qr" disabled={!isSpendable} onClick={() => wallet.go(`payment-code-with/${of.asset}`)}>
          {t.atTill}
        </Button>
        <Button kind="secondary" icon="gift" disabled={!isSpendable} onClick={() => wallet.go(`give/${of.asset}`)}>
          {t.forward}
        </Button>
      </div>
      <ErrorNotice error={loaded.error} onRetry={loaded.reload} />
      {terms && (
        <section class="card">
          <Facts
            items={[
              ...termFacts(terms, of),
              held > 0n && [t.reserved, pointsText(held, of.decimals)],
              shop && bank && [t.bank, <Text key="bank">{bank}</Text>],
            ]}
          />
          {!terms.value && <p class="muted small">{t.noValue}</p>}
        </section>
      )}
      {terms && <Awards awards={terms.awards} of={of} />}
      {shop && <Rewards shop={shop.account} points={of.asset} />}
      <ul class="list">
        <Row icon="swap" title={t.market} detail={t.marketHint} href={hrefOf(`market/all:${of.asset}`)} />
      </ul>
      <Conversions of={of} />
    </>
  );
}

function Awards({ awards, of: { decimals } }: { awards: Api['PointsAward'][]; of: Asset }): JSX.Element {
  const waiting = awards.filter((award) => outstandingOf(award) > 0n);
  const setOff = awards.reduce((all, award) => all + BigInt(award.set_off), 0n);
  const isPending = ({ pending = '0' }: Api['PointsAward']): boolean => pending !== '0';
  return (
    <>
      {setOff > 0n && <Notice>{t.setOff(pointsText(setOff, decimals))}</Notice>}
      {waiting.length > 0 && <h2>{t.pending}</h2>}
      <ul class="list">
        {waiting.map((award) => (
          <Row
            key={award.order}
            icon="clock"
            title={isPending(award) && award.due_at ? t.from(dateTime(award.due_at)) : t.due}
            detail={t.purchase(dateTime(award.time))}
            value={<span class="wallet-credit">+{quantity(outstandingOf(award), decimals)}</span>}
          />
        ))}
      </ul>
      {waiting.some(isPending) && <p class="muted small">{t.pendingRule}</p>}
    </>
  );
}
