// A campaign as typed into the form, what it means, and the instructions that create it.
import { type Api, type Instruction, sortAccounts, type Worth } from '@syndic/sdk';
import { DAY, startOfDay } from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import { money, percentOff, type Unit } from '../shared/format.ts';
import { defineMessages, language } from '../shared/i18n.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import type { VoucherInfo } from '../shared/voucher.ts';
import type { Portfolio } from './campaigns.ts';
import { DEFAULT_WAIT, readRule, type Rule } from './earning-rule.ts';
import {
  checkSize,
  FieldErrors,
  FULL_PRICE,
  type RateStyle,
  rateText,
  readAccount,
  readAmount,
  readDay,
  readName,
  readRate,
  readWhole,
} from './inputs.ts';
import { handoutInstructions, type Serial, SHARES_MAX } from './links.ts';
import { fullStock } from './points-stock.ts';
import { readValue, type Value } from './points-value.ts';
import type { Shop } from './session.ts';
import { type Template, TEMPLATE_DEFAULTS } from './templates.ts';

const t = defineMessages(
  {
    amount: (value: string) => `${value} voucher`,
    percent: (rate: string) => `${rate} voucher`,
    minimum: (minimum: string, value: string) => `Spend ${minimum}, get ${value} off`,
    item: (item: string) => `Free ${item}`,
    exampleItem: 'coffee',
    card: 'Gift card',
    points: 'Loyalty points',
    noShop: 'Choose at least one shop.',
    tooManyShops: 'A voucher can name at most 64 shops.',
    belowValue: 'The minimum spend must be at least the amount off.',
    code: (prefix: string) => `Enter 2 to 12 capital letters or digits, beginning with ${prefix}.`,
    codeTaken: 'Another asset has this code.',
    noCurrency: 'This ledger has no currency yet.',
    start: 'Choose a day from today to a year from now.',
    smallBudget: 'The budget must cover at least one voucher.',
  },
  {
    amount: (value) => `${value} 代金券`,
    percent: (rate) => `${rate}优惠券`,
    minimum: (minimum, value) => `满 ${minimum} 减 ${value}`,
    item: (item) => `${item}兑换券`,
    exampleItem: '咖啡',
    card: '礼品卡',
    points: '会员积分',
    noShop: '请至少选择一家适用门店。',
    tooManyShops: '适用门店最多 64 家。',
    belowValue: '使用门槛不能低于优惠金额。',
    code: (prefix) => `请输入以 ${prefix} 开头的 2 到 12 位大写字母或数字。`,
    codeTaken: '该编号已被占用。',
    noCurrency: '账本上还没有任何币种。',
    start: '请选择从今天起一年内的日期。',
    smallBudget: '预算不能低于一张券的优惠金额。',
  },
);

/** A sale accepts one voucher of a group, whichever shop issued it. */
const EXCLUSIVE_GROUP = 'exclusive';
const SHOPS_MAX = 64;
const START_DAYS_MAX = 366;

/** What a sale accepts: one voucher of all exclusive campaigns, one of this campaign, or any number. */
export const STACKINGS = ['exclusive', 'campaign', 'unlimited'] as const;
export type Stacking = (typeof STACKINGS)[number];

export interface Draft {
  template: Template;
  /** The amount off, the most that a percentage takes off, a card's balance, or the points that a link gives. */
  value: string;
  /** What a free item is. Only the voucher's name says so: the ledger takes `value` off the bill. */
  item: string;
  rate: string;
  /** How `rate` was meant when it was typed, in case the language has changed since. */
  rateStyle: RateStyle;
  minimum: string;
  count: string;
  /** For points: whether a purchase earns `points` for each `per`, after `wait` milliseconds. */
  isEarned: boolean;
  points: string;
  per: string;
  wait: string;
  /** For points: whether `spent` of them pay `worth` of a bill. */
  hasValue: boolean;
  spent: string;
  worth: string;
  /** Empty for the default. */
  firstLink: string;
  /** The first day. Empty to start now. */
  start: string;
  days: string;
  /** Empty for a name that follows the value. */
  name: string;
  currency: string;
  isOwnShop: boolean;
  partners: string;
  /** Empty for no limit, like `budget`. */
  perHolder: string;
  budget: string;
  returnDays: string;
  stacking: Stacking;
  code: string;
}

type Choice = 'template' | 'rateStyle' | 'isOwnShop' | 'isEarned' | 'hasValue' | 'stacking';
export type DraftField = Exclude<keyof Draft, Choice>;

export interface Plan {
  asset: string;
  name: string;
  /** Absent for points. */
  voucher?: VoucherInfo;
  /** The units that one customer gets. */
  each: bigint;
  count: number;
  /** The units that are issued. */
  stock: bigint;
  firstLink: number;
  rule?: Rule;
  pointsValue?: Value;
}

export const currentRateStyle = (): RateStyle => (language() === 'zh' ? 'zhe' : 'percent');

/** The first numbered code that no asset has. Another account can have taken one that begins with the shop's prefix. */
export async function freeCode(prefix: string, { campaigns }: Portfolio): Promise<string> {
  for (let number = 1; ; number++) {
    const asset = `${prefix}${number}`;
    if (asset.length > 12) return prefix;
    if (campaigns.some((each) => each.asset === asset)) continue;
    if (!(await ledger.find('/v1/assets/{asset}', { path: { asset } }))) return asset;
  }
}

export function newDraft(template: Template, code: string, { currencies, rule, value }: Portfolio): Draft {
  return {
    template,
    ...TEMPLATE_DEFAULTS[template],
    item: t.exampleItem,
    rate: rateText(2000, currentRateStyle()),
    rateStyle: currentRateStyle(),
    count: '100',
    // A new rule or value would end the one of other points.
    isEarned: rule === undefined,
    points: '1',
    per: '1',
    wait: String(DEFAULT_WAIT),
    hasValue: value === undefined,
    spent: '100',
    worth: '5',
    firstLink: '',
    start: '',
    name: '',
    currency: currencies[0]?.asset ?? '',
    isOwnShop: true,
    partners: '',
    perHolder: '1',
    budget: '',
    returnDays: template === 'card' ? '365' : '14',
    stacking: 'exclusive',
    code,
  };
}

/** The draft with its rate written as the current language expects, and meaning the same. */
export function inCurrentStyle(draft: Draft): Draft {
  const rateStyle = currentRateStyle();
  if (draft.rateStyle === rateStyle) return draft;
  const basisPoints = new FieldErrors().read('rate', () => readRate(draft.rate, draft.rateStyle));
  return { ...draft, rateStyle, rate: basisPoints === undefined ? '' : rateText(basisPoints, rateStyle) };
}

function readShops(draft: Draft, shop: Shop): string[] {
  const partners = draft.partners
    .split(/[\s,;，；、]+/)
    .filter(Boolean)
    .map(readAccount);
  const shops = sortAccounts(draft.isOwnShop ? [shop.account, ...partners] : partners);
  if (shops.length === 0) throw new UserError(t.noShop);
  if (shops.length > SHOPS_MAX) throw new UserError(t.tooManyShops);
  return shops;
}

function readCode(text: string, prefix: string, { campaigns }: Portfolio): string {
  const code = text.trim().toUpperCase();
  if (!/^[A-Z][A-Z0-9]{1,11}$/.test(code) || !code.startsWith(prefix)) throw new UserError(t.code(prefix));
  if (campaigns.some(({ asset }) => asset === code)) throw new UserError(t.codeTaken);
  return code;
}

function readPeriod(draft: Draft, errors: FieldErrors<DraftField>): { from: string; until: string } | undefined {
  const days = errors.read('days', () => readWhole(draft.days, 1, 3650));
  const first = errors.read('start', () => {
    const day = draft.start.trim() ? readDay(draft.start) : new Date(startOfDay());
    if (day.getTime() < startOfDay() || day.getTime() > startOfDay(-START_DAYS_MAX)) throw new UserError(t.start);
    return day;
  });
  if (!days || !first) return undefined;
  const isScheduled = first.getTime() > ledgerNow();
  // The rest of today does not count as one of the days.
  const lastDay = first.getDate() + days - (isScheduled ? 1 : 0);
  return {
    // A minute early, because a block's time can be slightly behind this clock.
    from: String(isScheduled ? first.getTime() : ledgerNow() - 60_000),
    until: String(new Date(first.getFullYear(), first.getMonth(), lastDay, 23, 59, 59, 999).getTime()),
  };
}

type LimitTerms = Pick<Api['VoucherTerms'], 'per_holder' | 'group' | 'budget'>;

/** A gift card has no limits: its holder has paid for the balance, and must be able to spend all of it. */
function readLimits(draft: Draft, currency: Unit, value: bigint, errors: FieldErrors<DraftField>): LimitTerms {
  if (draft.template === 'card') return {};
  const per_holder = errors.read('perHolder', () =>
    draft.perHolder.trim() ? readWhole(draft.perHolder, 1, 1000) : undefined,
  );
  const budget = errors.read('budget', () => {
    if (!draft.budget.trim()) return undefined;
    const amount = readAmount(draft.budget, currency.decimals);
    if (amount < value) throw new UserError(t.smallBudget);
    return amount.toString();
  });
  const groups = { exclusive: EXCLUSIVE_GROUP, campaign: draft.code.trim().toUpperCase(), unlimited: undefined };
  return { per_holder, budget, group: groups[draft.stacking] };
}

/** The terms, or undefined if a field that they need is faulty. */
function readTerms(draft: Draft, shop: Shop, currency: Unit, value: bigint, errors: FieldErrors<DraftField>) {
  const { template } = draft;
  const basis_points =
    template === 'percent' ? errors.read('rate', () => readRate(draft.rate, draft.rateStyle)) : undefined;
  const minimum = errors.read('minimum', () => {
    if (template !== 'minimum' && /^0*$/.test(draft.minimum.trim())) return 0n;
    const amount = readAmount(draft.minimum, currency.decimals);
    if (template === 'minimum' && amount < value) throw new UserError(t.belowValue);
    return amount;
  });
  const period = readPeriod(draft, errors);
  const redeemers = errors.read('partners', () => readShops(draft, shop));
  // Without a return period, a till could neither remove the voucher from a sale nor void the sale.
  const returnDays = errors.read('returnDays', () => readWhole(draft.returnDays, 1, 365));
  const limits = readLimits(draft, currency, value, errors);
  if (minimum === undefined || !period || !redeemers || returnDays === undefined || errors.of.rate) return undefined;

  const terms: Api['VoucherTerms'] = {
    currency: currency.asset,
    worth: template === 'card' ? undefined : value.toString(),
    basis_points,
    spend_min: minimum.toString(),
    ...period,
    redeemers,
    fund: shop.account,
    reversible: String(returnDays * DAY),
    ...limits,
  };
  return terms;
}

function defaultName({ template, item }: Draft, currency: Unit, terms: Api['VoucherTerms'] | undefined): string {
  if (template === 'card' || template === 'points') return t[template];
  if (template === 'item') return t.item(item.trim());
  if (!terms) return '';
  if (template === 'percent') return t.percent(percentOff(terms.basis_points ?? 0));
  const short = (units = '0'): string => money(units, currency, { trim: true });
  return template === 'amount' ? t.amount(short(terms.worth)) : t.minimum(short(terms.spend_min), short(terms.worth));
}

export function readDraft(draft: Draft, shop: Shop, portfolio: Portfolio) {
  const errors = new FieldErrors<DraftField>();
  const isPoints = draft.template === 'points';
  const currency = portfolio.currencies.find(({ asset }) => asset === draft.currency) ?? { asset: '', decimals: 0 };
  if ((!isPoints || draft.isEarned || draft.hasValue) && !currency.asset) errors.of.currency = t.noCurrency;

  const count = errors.read('count', () => readWhole(draft.count, 1, 1_000_000));
  const value = errors.read('value', () => {
    const amount = readAmount(draft.value, isPoints ? 0 : currency.decimals);
    checkSize(amount * BigInt(count ?? 1));
    return amount;
  });
  const linkMax = isPoints ? SHARES_MAX : Math.min(count ?? SHARES_MAX, SHARES_MAX);
  // Gift cards are sold and points are earned, and a link would give them away.
  const isCard = draft.template === 'card';
  const defaultLink = isCard || (isPoints && draft.isEarned) ? 0 : Math.min(linkMax, 20);
  const firstLink = draft.firstLink.trim()
    ? errors.read('firstLink', () => readWhole(draft.firstLink, 0, linkMax))
    : defaultLink;
  const each = isCard || isPoints ? value : 1n;
  const terms = isPoints ? undefined : readTerms(draft, shop, currency, value ?? 0n, errors);
  const suggestedName = defaultName(draft, currency, value ? terms : undefined);
  if (draft.template === 'item' && !draft.name.trim())
    errors.read('item', () => readName(draft.item.trim() && suggestedName));
  const name = draft.name.trim() ? errors.read('name', () => readName(draft.name)) : suggestedName;
  const asset = errors.read('code', () => readCode(draft.code, shop.prefix ?? '', portfolio));
  const points = { asset: asset ?? '', decimals: 0 };
  const rule = isPoints && draft.isEarned ? readRule(draft, points, currency, errors) : undefined;
  const pointsValue = isPoints && draft.hasValue ? readValue(draft, points, currency, errors) : undefined;
  const given = (each ?? 0n) * BigInt((isPoints ? firstLink : count) ?? 0);
  const stock = isPoints ? given + fullStock(points, { rule, currencies: portfolio.currencies }) : given;

  let plan: Plan | undefined;
  if (errors.isEmpty && asset && name && count && value && each && stock && firstLink !== undefined) {
    const owedBy = { account: shop.account, label: shop.name };
    const [decimals, shops] = [isCard ? currency.decimals : 0, draft.isOwnShop ? [owedBy] : []];
    const voucher = terms && { asset, name, decimals, currency, terms, shops, owedBy };
    plan = { asset, name, voucher, each, count, stock, firstLink, rule, pointsValue };
  }
  return { plan, errors: errors.of, suggestedName, defaultLink };
}

/** What the voucher takes off a bill, as the ledger computes it. */
export function discountOn(bill: bigint, terms: Api['VoucherTerms'], units: bigint): bigint {
  if (bill < BigInt(terms.spend_min)) return 0n;
  const most = terms.worth === undefined ? units : BigInt(terms.worth);
  const share = (bill * BigInt(terms.basis_points ?? FULL_PRICE)) / BigInt(FULL_PRICE);
  return share < most ? share : most;
}

function worthOf({ worth, basis_points }: Api['VoucherTerms']): Worth {
  if (worth === undefined) return { type: 'Balance' };
  if (basis_points === undefined) return { type: 'Face', value: BigInt(worth) };
  return { type: 'Share', basisPoints: basis_points, most: BigInt(worth) };
}

/** One transaction creates the asset, fixes its terms, issues the stock and makes the first share link. */
export function planInstructions(
  shop: Shop,
  { asset, name, voucher, each, stock, firstLink }: Plan,
  link: Serial,
): Instruction[] {
  const instructions: Instruction[] = [
    {
      type: 'AssetCreate',
      asset,
      issuer: shop.institution,
      kind: voucher ? 'Voucher' : 'Points',
      decimals: voucher?.decimals ?? 0,
      name,
      powers: { freeze: 'Never' },
    },
  ];
  if (voucher) {
    const { terms } = voucher;
    instructions.push({
      type: 'VoucherTerms',
      asset,
      terms: {
        currency: terms.currency,
        worth: worthOf(terms),
        spendMin: BigInt(terms.spend_min),
        from: BigInt(terms.from),
        until: BigInt(terms.until),
        redeemers: terms.redeemers,
        fund: terms.fund,
        reversible: BigInt(terms.reversible),
        perHolder: terms.per_holder,
        group: terms.group ?? '',
        budget: terms.budget === undefined ? undefined : BigInt(terms.budget),
      },
    });
  }
  instructions.push({ type: 'AssetMint', asset, to: shop.account, amount: stock });
  if (firstLink === 0) return instructions;
  const handout = { asset, each, count: firstLink, note: '' };
  return [...instructions, ...handoutInstructions(shop, link, handout)];
}
