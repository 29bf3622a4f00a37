// Converting points into those of a shop at another bank.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { decimalText, money, parseAmount } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { bankName } from '../shared/ledgers.ts';
import { pointsIssuer } from '../shared/points-issuer.ts';
import { Button, Empty, Facts, Form, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { nameOfShop } from '../shared/voucher-shops.ts';
import { type Asset, availableOf, loadAsset, sumsText } from './assets.ts';
import { type Session, useWallet } from './context.ts';
import { AmountField, readAmount, useInput } from './fields.tsx';
import type { Fact } from './flow.tsx';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    issuer: 'Issued by',
    convert: 'Convert',
    into: (name: string) => `Convert to ${name}`,
    rateOf: (takes: string, gives: string) => `${takes} for ${gives}`,
    none: 'No bank converts these points at present.',
    gone: 'These points cannot be converted at present',
    rate: 'Rate',
    amount: 'Points to convert',
    blocks: (block: string) => `Points convert in whole blocks of ${block}. The rest stays in your wallet.`,
    tooFew: (block: string) => `You need at least ${block} to convert.`,
    confirmTitle: 'Confirm the conversion',
    confirm: 'Convert now',
    final: 'You get at least this, or nothing is converted. A conversion cannot be undone.',
  },
  {
    issuer: '发行方',
    convert: '兑换',
    into: (name) => `兑换为${name}`,
    rateOf: (takes, gives) => `${takes} 兑 ${gives}`,
    none: '目前没有银行支持兑换该积分。',
    gone: '该积分目前无法兑换',
    rate: '兑换比例',
    amount: '兑换数量',
    blocks: (block) => `按 ${block} 的整数倍兑换，余下的积分保留在卡包中。`,
    tooFew: (block) => `至少需要 ${block} 才能兑换。`,
    confirmTitle: '确认兑换',
    confirm: '立即兑换',
    final: '到账数量不会少于此数，否则不予兑换。兑换后无法撤销。',
  },
);

const REFRESH_EVERY = 15_000;

interface Points {
  of: Asset;
  /** The name of the shop, or of the bank for its own points. */
  issuer: string | undefined;
}

interface Conversion {
  to: Points;
  takes: bigint;
  gives: bigint;
}

async function loadPoints(asset: string): Promise<Points> {
  const [of, found] = await Promise.all([loadAsset(asset), pointsIssuer(asset)]);
  return { of, issuer: found && (found.shop ? nameOfShop(found.shop) : await bankName(found.institution)) };
}

async function loadConversions(session: Session, asset: string): Promise<Conversion[]> {
  const { conversions } = await session.client.get('/v1/point-conversions', { query: { account: session.account } });
  return Promise.all(
    conversions
      .filter((each) => each.from_asset === asset)
      .map(async ({ to_asset: to, takes, gives }) => ({
        to: await loadPoints(to),
        takes: BigInt(takes),
        gives: BigInt(gives),
      })),
  );
}

const rateText = (from: Asset, { to, takes, gives }: Conversion): string =>
  t.rateOf(money(takes, from), money(gives, to.of));

const textFact = (label: string, text: string | undefined): Fact => !!text && [label, <Text key={label}>{text}</Text>];

export function Conversions({ of }: { of: Asset }): JSX.Element {
  const wallet = useWallet();
  const conversions = useLoad(() => loadConversions(wallet, of.asset), [of.asset], { every: REFRESH_EVERY });
  const rowOf = (conversion: Conversion) => {
    const { to } = conversion;
    const detail = [rateText(of, conversion), to.issuer].filter(Boolean).join(' · ');
    return (
      <Row
        key={to.of.asset}
        icon="refresh"
        title={<Text>{t.into(to.of.name)}</Text>}
        detail={<Text>{detail}</Text>}
        href={hrefOf(`convert/${of.asset}:${to.of.asset}`)}
      />
    );
  };
  return (
    <>
      <h2>{t.convert}</h2>
      <Loaded of={conversions}>
        {(all) => (all.length > 0 ? <ul class="list">{all.map(rowOf)}</ul> : <p class="muted">{t.none}</p>)}
      </Loaded>
    </>
  );
}

/** `pair` is `FROM:TO`. */
export function ConvertScreen({ pair }: { pair: string }): JSX.Element {
  const wallet = useWallet();
  const [from = '', to] = pair.split(':');
  const load = async () => {
    const [of, all] = await Promise.all([loadAsset(from), loadConversions(wallet, from)]);
    return { of, conversion: all.find((each) => each.to.of.asset === to) };
  };
  const loaded = useLoad(load, [pair], { every: REFRESH_EVERY });
  // After a refusal, the form shows the rate that is in force by then.
  useEffect(() => (wallet.isFlowShown ? loaded.reload : undefined), [wallet.isFlowShown]);
  return (
    <Screen title={t.convert} parent={`points/${from}`}>
      <Loaded of={loaded}>
        {({ of, conversion }) =>
          conversion ? <ConvertForm of={of} conversion={conversion} /> : <Empty icon="refresh" title={t.gone} />
        }
      </Loaded>
    </Screen>
  );
}

function ConvertForm({ of, conversion }: { of: Asset; conversion: Conversion }): JSX.Element {
  const { account, holdings, review } = useWallet();
  const { to, takes, gives } = conversion;
  const available = availableOf(holdings, of.asset);
  const typed = useInput(available < takes ? '' : decimalText(available - (available % takes), of.decimals));
  const blocks = (parseAmount(typed.text, of.decimals) ?? 0n) / takes;
  const given = { amount: blocks * takes, of };
  const received = { amount: blocks * gives, of: to.of };
  const terms = [textFact(t.rate, rateText(of, conversion)), textFact(t.issuer, to.issuer)];
  const sums = [textFact(words.youPay, sumsText([given])), textFact(words.youGet, sumsText([received]))];
  const block = money(takes, of);
  const submit = () => {
    if (!readAmount(typed, of, available)) return;
    if (blocks === 0n) return typed.fail(t.tooFew(block));
    const order = { fromAsset: of.asset, toAsset: to.of.asset, amount: given.amount, receive: received.amount };
    review({
      id: `convert:${of.asset}:${to.of.asset}:${given.amount}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: [...sums, textFact(t.issuer, to.issuer)],
      details: <p class="muted small">{t.final}</p>,
      spends: [given],
      receipt: { result: 'converted', amount: money(received.amount, to.of), next: `points/${to.of.asset}` },
      instructions: [{ type: 'Settlement', value: { type: 'Convert', account, ...order } }],
    });
  };
  return (
    <Form onSubmit={submit}>
      <h2>
        <Text>{t.into(to.of.name)}</Text>
      </h2>
      <div class="card">
        <Facts items={terms} />
      </div>
      {available < takes && (
        <Notice tone="warning">
          <Text>{t.tooFew(block)}</Text>
        </Notice>
      )}
      <AmountField input={typed} of={of} label={t.amount} available={available} />
      <p class="muted small">
        <Text>{t.blocks(block)}</Text>
      </p>
      <div aria-live="polite">{blocks > 0n && <Facts items={sums} />}</div>
      <Button type="submit" kind="primary" block disabled={available < takes}>
        {words.review}
      </Button>
    </Form>
  );
}
