// Paying a request with vouchers, gift cards and money in one transaction. The node divides the amount among them.
import type { Api, Instruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { errorCode } from '../shared/errors.ts';
import { money } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import type { Part } from '../shared/payment-parts.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { ErrorNotice, Facts, Loading, Notice } from '../shared/ui/index.ts';
import { partFacts } from '../shared/ui/payment-parts.tsx';
import { acceptingShops } from '../shared/voucher-shops.ts';
import { isExpired } from '../shared/voucher.ts';
import { type Holding, loadAsset, type Sum } from './assets.ts';
import { MINUTE, type Session, useWallet } from './context.ts';
import { requestVoucherSeed } from './derived.ts';
import type { Intent } from './flow.tsx';
import { mostOf, VoucherChoice, type VoucherOption } from './voucher-choice.tsx';

const t = defineMessages(
  {
    legend: 'Your vouchers and gift cards',
    pays: (sum: string) => `Pays up to ${sum} here`,
    conflict: 'These cannot be used together, or one of them would pay nothing. Remove one.',
    wasted: 'A voucher pays less than it is worth here. It is used up, and you get no change.',
    onlyMoney: 'The shop accepts only money for this request, so your vouchers and gift cards cannot pay it.',
  },
  {
    legend: '可用卡券',
    pays: (sum) => `本单最多抵扣 ${sum}`,
    conflict: '所选卡券不能同时使用，或其中一张已无可抵扣金额。请取消一张。',
    wasted: '有卡券未用足面值。该券将被核销，差额不退。',
    onlyMoney: '商家对这张收款单只接受余额付款，不能使用卡券或礼品卡。',
  },
);

/** `VOUCHERS_PER_PAYMENT_MAX` of the API. */
const VOUCHERS_MAX = 3;
/** The codes are redeemed by the transaction that presents them, so they only have to outlast its validity. */
const PRESENTED_FOR = 5 * MINUTE;

type Plan = Api['PaymentPlan'];

/** A request for a fixed amount. */
export interface Bill {
  request: string;
  to: string;
  sum: Sum;
  acceptsVouchers: boolean;
}

const loadPlan = ({ client, account }: Session, { request }: Bill, chosen: string[]): Promise<Plan> =>
  client.get('/v1/payment-plan', { query: { account, request, vouchers: chosen.join(',') || undefined } });

const isRefusedChoice = (error: unknown): boolean => errorCode(error) === 'malformed';

/** The voucher that pays most among those that lose no value: a gift card keeps its rest, a voucher does not. */
async function bestOf(usable: Plan['usable']): Promise<string[]> {
  let best: Api['VoucherPart'] | undefined;
  for (const part of usable) {
    const isLossless = part.is_gift_card || part.pays === (await loadAsset(part.asset)).voucher?.terms.worth;
    if (isLossless && BigInt(part.pays) > BigInt(best?.pays ?? 0)) best = part;
  }
  return best ? [best.asset] : [];
}

/** What the shop can redeem, and the choice to begin with. Of `wanted`, that is as much as the node accepts. */
async function loadOffer(session: Session, bill: Bill, wanted: string[]) {
  const { usable } = await loadPlan(session, bill, []);
  if (wanted.length === 0) return { usable, initial: await bestOf(usable) };
  const initial: string[] = [];
  for (const asset of wanted) {
    try {
      await loadPlan(session, bill, [...initial, asset]);
      initial.push(asset);
    } catch (error) {
      if (!isRefusedChoice(error)) throw error;
    }
  }
  return { usable, initial };
}

const isOfShop = ({ voucher }: Holding, { to, sum }: Bill): boolean =>
  voucher?.terms.currency === sum.of.asset &&
  !isExpired(voucher) &&
  acceptingShops(voucher).some(({ account }) => account === to);

const partsOf = ({ parts, money: rest }: Plan): Part[] =>
  parts.length === 0 ? [] : [...parts.map(({ name, pays }) => ({ name, amount: pays })), { amount: rest }];

export interface Tenders {
  /** The choice and its parts, or why vouchers cannot pay. */
  field: JSX.Element;
  /** Absent while the node has not accepted the choice. */
  plan: Plan | undefined;
}

/** `wanted` are the vouchers that the customer has already chosen for this purchase. */
export function useTenders(bill: Bill, wanted: string[] = []): Tenders {
  const wallet = useWallet();
  const { request, sum, acceptsVouchers } = bill;
  const holdingOf = (asset: string) => wallet.holdings.find((each) => each.asset === asset);
  const cards = wallet.holdings.filter(({ voucher }) => voucher);
  const held = cards.map(({ asset, available }) => `${asset}:${available}`).join();
  const offer = useLoad(async () => (acceptsVouchers ? loadOffer(wallet, bill, wanted) : undefined), [request, held]);
  const { usable = [], initial } = useLatest(offer.data) ?? {};
  const [picked, setPicked] = useState<string[]>();
  // A voucher that arrives meanwhile must not change what the form pays with.
  if (initial && !picked) setPicked(initial);
  const chosen = (picked ?? initial ?? []).filter((asset) => usable.some((part) => part.asset === asset));
  const inputs = [request, held, chosen.join()];
  const planned = useLoad(async () => (chosen.length > 0 ? loadPlan(wallet, bill, chosen) : undefined), inputs);

  const inMoney: Plan = { accepts_vouchers: acceptsVouchers, usable, parts: [], money: String(sum.amount), sale: '' };
  if (!acceptsVouchers) {
    const hasCard = cards.some((card) => isOfShop(card, bill));
    return { field: <>{hasCard && <Notice>{t.onlyMoney}</Notice>}</>, plan: inMoney };
  }
  if (!initial && !offer.error) return { field: <Loading />, plan: undefined };

  const plan = chosen.length > 0 ? planned.data : inMoney;
  const options = usable.map(
    ({ asset, name, pays }): VoucherOption => ({
      asset,
      name,
      detail: t.pays(money(pays, sum.of)),
      most: mostOf(holdingOf(asset)),
    }),
  );
  const isWasteful = ({ asset, pays }: Api['VoucherPart']): boolean => {
    const { worth = 0, basis_points: share } = holdingOf(asset)?.voucher?.terms ?? {};
    return share === undefined && BigInt(pays) < BigInt(worth);
  };
  const field = (
    <>
      <ErrorNotice error={offer.error} onRetry={offer.reload} />
      {options.length > 0 && (
        <VoucherChoice legend={t.legend} options={options} chosen={chosen} limit={VOUCHERS_MAX} onChoose={setPicked} />
      )}
      {isRefusedChoice(planned.error) ? (
        <Notice tone="warning">{t.conflict}</Notice>
      ) : (
        <ErrorNotice error={planned.error} onRetry={planned.reload} />
      )}
      {plan && plan.parts.length > 0 && <Facts items={partFacts(partsOf(plan), sum.of)} />}
      {plan?.parts.some(isWasteful) && <Notice tone="warning">{t.wasted}</Notice>}
    </>
  );
  return { field, plan };
}

/** Completes the intent of paying a bill. Its id names no voucher, because any choice pays the same request. */
export function payingWith(
  { account, identity }: Session,
  { request, to, sum }: Bill,
  plan: Plan,
  intent: Omit<Intent, 'id' | 'instructions'>,
): Intent & { instructions: Instruction[] } {
  const until = BigInt(Math.round(ledgerNow()) + PRESENTED_FOR);
  const seedAt = (place: number) => requestVoucherSeed(identity.seed, account, request, place);
  const redemptions = plan.parts.flatMap(({ asset, units }, place): Instruction[] => {
    const code = publicKeyOf(seedAt(place));
    return [
      { type: 'VoucherShow', from: account, asset, amount: BigInt(units), code, until },
      { type: 'VoucherAccept', code, by: to, spend: sum.amount, sale: plan.sale },
    ];
  });
  const [amount, parts] = [BigInt(plan.money), partsOf(plan)];
  const { asset, decimals } = sum.of;
  return {
    ...intent,
    id: `request-pay:${request}:${sum.amount}`,
    facts: [...partFacts(parts, sum.of), ...(intent.facts ?? [])],
    spends: [{ amount, of: sum.of }],
    receipt: { ...intent.receipt, parts: { parts, unit: { asset, decimals } } },
    codeSeeds: plan.parts.map((_, place) => seedAt(place)),
    instructions: [...redemptions, { type: 'RequestPay', request, by: account, amount }],
  };
}
