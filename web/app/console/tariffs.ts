// Tariffs between two banks' points, and credit lines: reading them, and explaining their instructions.
import type { Api, SettlementInstruction, SettlementTariff } from '@syndic/sdk';
import { assetText, givenName, money, type Unit, type Whole } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { unitOf } from '../shared/ledger.ts';
import type { Effect, Pair } from './effects.ts';
import type { Staff } from './session.ts';

export const tariffWords = defineMessages(
  {
    propose: 'Propose a tariff',
    accept: 'Accept the tariff',
    drop: 'Withdraw or decline a proposed tariff',
    end: 'End the tariff',
    setLine: 'Set the credit line',
    bank: 'Bank',
    line: 'Credit line granted',
    receivable: 'Owes this bank',
    noLine: (bank: string) =>
      `This bank grants ${bank} no credit line, so the ledger refuses every conversion under this tariff.`,
    capped:
      'Only officers without a daily limit can propose or accept a tariff, or set a credit line. Your key has a limit.',
  },
  {
    propose: '提议兑换方案',
    accept: '接受兑换方案',
    drop: '撤回或拒绝兑换提议',
    end: '终止兑换方案',
    setLine: '设置授信额度',
    bank: '银行',
    line: '授信额度',
    receivable: '对方欠本行',
    noLine: (bank) => `本行未给${bank}授信额度，账本将拒绝此方案下的所有兑换。`,
    capped: '只有不设每日限额的主管才能提议或接受兑换方案、设置授信额度。你的密钥设有限额。',
  },
);

const t = defineMessages(
  {
    gives: 'Given',
    gets: 'Received',
    price: 'Price',
    owes: (debtor: string, creditor: string, price: string) => `${debtor} owes ${creditor} ${price}`,
    ofShop: (points: string, shop: string, bank: string) => `${points} of ${shop}, at ${bank}`,
    ofBank: (points: string, bank: string) => `${points} of ${bank}`,
    named: (name: string, code: string) => `${name} (${code})`,
    from: 'From',
    to: 'To',
    rate: (takes: string, gives: string, price: string) => `${takes} for ${gives}, at ${price}`,
    inForce: 'Tariff today',
    replaced: 'Replaces the proposal',
    lineNow: 'Credit line today',
    mints: (shop: string, bank: string) =>
      `${shop} can issue any number of these points, and this bank owes the price of every conversion. Only the credit line that ${bank} grants limits this debt.`,
    shop: 'A shop whose right covers their code',
    risk: 'Up to this amount, this bank gives value before it is paid: for converted points, cleared vouchers and net payments between the banks.',
    changed: 'The proposal was withdrawn, declined or changed. Reject this, and look under Points.',
    ended: 'This tariff is no longer in force. Reject this.',
  },
  {
    gives: '顾客付出',
    gets: '顾客获得',
    price: '结算价',
    owes: (debtor, creditor, price) => `${debtor}应付${creditor}${price}`,
    ofShop: (points, shop, bank) => `${points}，${shop}，${bank}`,
    ofBank: (points, bank) => `${points}，${bank}`,
    named: (name, code) => `${name}（${code}）`,
    from: '兑出积分',
    to: '兑入积分',
    rate: (takes, gives, price) => `${takes} 兑 ${gives}，结算价 ${price}`,
    inForce: '现行方案',
    replaced: '将取代的提议',
    lineNow: '当前授信额度',
    mints: (shop, bank) =>
      `${shop}可以任意增发该积分，而每次兑换的结算价都由本行承担。这笔债务只受${bank}授信额度的限制。`,
    shop: '发券权限涵盖该代码的店铺',
    risk: '在此额度内，本行先行垫付、事后清算，适用于积分兑换、参加清算的卡券和净额跨行付款。',
    changed: '该提议已被撤回、拒绝或修改。请予以否决，并到“积分”中查看。',
    ended: '该兑换方案已不再生效，请予以否决。',
  },
);

export type Listed = Api['ListedTariff'];

/** The protocol from which officers can agree on tariffs and set credit lines. */
export const TARIFF_PROTOCOL = 6;

export const isCapped = ({ keys, signer }: Staff): boolean =>
  keys.some(({ key, permissions_v5 }) => key === signer.publicKey && permissions_v5?.includes('capped'));

export const wireTariff = ({ takes, gives, price }: Listed['tariff']): SettlementTariff => ({
  takes: BigInt(takes),
  gives: BigInt(gives),
  price: BigInt(price),
});

export type Terms = Api['PointTerms'] & {
  /** Such as "Bank CD (CD)". */
  bankName: (code: string) => string;
};

export async function loadTerms({ client, bank }: Staff): Promise<Terms> {
  const [terms, list] = await Promise.all([
    client.get('/v1/settlement/points', { query: { institution: bank.institution } }),
    client.get('/v1/institutions'),
  ]);
  const bankName = (code: string): string => {
    const name = list.institutions.find((each) => each.code === code)?.name;
    return name ? t.named(givenName(name), code) : code;
  };
  return { ...terms, bankName };
}

export type Points = Pick<Api['CatalogueAsset'], 'asset' | 'name' | 'kind' | 'decimals' | 'issuer' | 'shop'>;

const allPoints = new Map<string, Points>();

/** A large catalogue lists new points some seconds late. Until then, they are shown without their shop. */
export async function loadPoints({ client }: Staff, asset: string): Promise<Points> {
  const known = allPoints.get(asset);
  if (known) return known;
  const { items } = await client.get('/v1/catalogue', { query: { section: 'points', includes: asset, limit: 1 } });
  const listed = items[0]?.assets[0];
  if (!listed) return client.get('/v1/assets/{asset}', { path: { asset } });
  allPoints.set(asset, listed);
  return listed;
}

/** Any shop can choose another's name for its points, so the text has their code. */
export function pointsText({ bankName }: Terms, points: Points, amount?: Whole): string {
  const text = t.named(amount === undefined ? assetText(points) : money(amount, points), points.asset);
  const shop = points.shop?.label ?? points.shop?.account;
  return shop ? t.ofShop(text, shop, bankName(points.issuer)) : t.ofBank(text, bankName(points.issuer));
}

/** A tariff with all that is needed to put it in words. */
export interface Described {
  from: Points;
  to: Points;
  currency: Unit;
  tariff: Record<keyof SettlementTariff, Whole>;
}

export async function describe(
  staff: Staff,
  of: Pick<Listed, 'from_asset' | 'to_asset' | 'currency'> & Pick<Described, 'tariff'>,
): Promise<Described> {
  const [from, to, currency] = await Promise.all([
    loadPoints(staff, of.from_asset),
    loadPoints(staff, of.to_asset),
    unitOf(of.currency),
  ]);
  return { from, to, currency, tariff: of.tariff };
}

export const tariffFacts = (terms: Terms, { from, to, currency, tariff }: Described): Pair[] => [
  [t.gives, pointsText(terms, from, tariff.takes)],
  [t.gets, pointsText(terms, to, tariff.gives)],
  [t.price, t.owes(terms.bankName(from.issuer), terms.bankName(to.issuer), money(tariff.price, currency))],
];

const lineOf = ({ credit_lines: lines }: Terms, currency: string, counterparty: string) =>
  lines.find((line) => line.currency === currency && line.counterparty === counterparty);

/** For a tariff into this bank's points. */
export function missingLine({ bank }: Staff, terms: Terms, { from, to, currency }: Described): string | undefined {
  const isMissing = to.issuer === bank.institution && !Number(lineOf(terms, currency.asset, from.issuer)?.granted);
  return isMissing ? tariffWords.noLine(terms.bankName(from.issuer)) : undefined;
}

type Change<Type> = Extract<SettlementInstruction, { type: Type }>;

function findTariff({ tariffs }: Terms, of: { fromAsset: string; toAsset: string }, isProposal: boolean) {
  const ofPair = tariffs.filter((each) => each.from_asset === of.fromAsset && each.to_asset === of.toAsset);
  return ofPair.find((each) => (each.proposed_by !== undefined) === isProposal);
}

async function rateFact(staff: Staff, label: string, listed: Listed | undefined): Promise<Pair[]> {
  if (!listed) return [];
  const { from, to, currency, tariff } = await describe(staff, listed);
  return [[label, t.rate(money(tariff.takes, from), money(tariff.gives, to), money(tariff.price, currency))]];
}

async function agreementEffect(
  staff: Staff,
  terms: Terms,
  change: Change<'ProposeTariff' | 'AcceptTariff'>,
  tariff: SettlementTariff,
): Promise<Effect> {
  const { fromAsset, toAsset, currency, by } = change;
  const described = await describe(staff, { from_asset: fromAsset, to_asset: toAsset, currency, tariff });
  const { from, to } = described;
  const proposal = findTariff(terms, change, true);
  const isSame = (other: Listed | undefined): boolean =>
    other?.currency === currency &&
    (['takes', 'gives', 'price'] as const).every((part) => BigInt(other.tariff[part]) === tariff[part]);
  const differing = (other: Listed | undefined) => (isSame(other) ? undefined : other);
  const isProposal = change.type === 'ProposeTariff';
  const isOffered = isSame(proposal) && proposal?.proposed_by !== by;
  const shop = from.shop?.label ?? from.shop?.account ?? t.shop;
  return {
    title: isProposal ? tariffWords.propose : tariffWords.accept,
    subject: `${assetText(from)} → ${assetText(to)}`,
    facts: [
      ...tariffFacts(terms, described),
      ...(await rateFact(staff, t.inForce, differing(findTariff(terms, change, false)))),
      ...(await rateFact(staff, t.replaced, isProposal ? differing(proposal) : undefined)),
    ],
    warning: from.issuer === by ? t.mints(shop, terms.bankName(to.issuer)) : missingLine(staff, terms, described),
    obstacle: !isProposal && !isOffered ? t.changed : isCapped(staff) ? tariffWords.capped : undefined,
  };
}

async function endingEffect(staff: Staff, terms: Terms, change: Change<'ProposeTariff' | 'EndTariff'>) {
  const isProposal = change.type === 'ProposeTariff';
  const listed = findTariff(terms, change, isProposal);
  const [from, to] = await Promise.all([loadPoints(staff, change.fromAsset), loadPoints(staff, change.toAsset)]);
  const effect = {
    title: isProposal ? tariffWords.drop : tariffWords.end,
    subject: `${assetText(from)} → ${assetText(to)}`,
  };
  if (listed) return { ...effect, facts: tariffFacts(terms, await describe(staff, listed)) };
  const facts: Pair[] = [
    [t.from, pointsText(terms, from)],
    [t.to, pointsText(terms, to)],
  ];
  return { ...effect, facts, obstacle: isProposal ? t.changed : t.ended };
}

async function lineEffect(staff: Staff, terms: Terms, change: Change<'CreditLine'>): Promise<Effect> {
  const unit = await unitOf(change.currency);
  const [bank, line] = [terms.bankName(change.counterparty), lineOf(terms, change.currency, change.counterparty)];
  return {
    title: tariffWords.setLine,
    subject: bank,
    facts: [
      [tariffWords.bank, bank],
      [tariffWords.line, money(change.amount, unit)],
      [t.lineNow, money(line?.granted ?? 0, unit)],
      [tariffWords.receivable, money(line?.receivable ?? 0, unit)],
    ],
    warning: change.amount > 0n ? t.risk : undefined,
    obstacle: isCapped(staff) ? tariffWords.capped : undefined,
  };
}

/** Undefined for the instructions that officers cannot approve. */
export async function settlementEffect(staff: Staff, change: SettlementInstruction): Promise<Effect | undefined> {
  if (!('by' in change) || change.by !== staff.bank.institution || staff.protocol < TARIFF_PROTOCOL) return undefined;
  switch (change.type) {
    case 'ProposeTariff':
      if (!change.tariff) return endingEffect(staff, await loadTerms(staff), change);
      return agreementEffect(staff, await loadTerms(staff), change, change.tariff);
    case 'AcceptTariff':
      return agreementEffect(staff, await loadTerms(staff), change, change.tariff);
    case 'EndTariff':
      return endingEffect(staff, await loadTerms(staff), change);
    case 'CreditLine':
      return lineEffect(staff, await loadTerms(staff), change);
    default:
      return undefined;
  }
}
