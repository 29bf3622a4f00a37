// The sale in progress. It is stored before each step, and each step can be repeated, so a reload continues it.
import { randomBytes, toHex } from '@syndic/sdk';
import { parseAmount, type Unit } from '../shared/format.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { smaller, sum } from './takings.ts';

export const SALE_NUMBER_BYTES_MAX = 35;
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

export interface AppliedVoucher {
  code: string;
  name: string;
  paid: string;
  /** The shop that reimburses the discount, unless the voucher is this shop's own. */
  fund?: string;
  isStoredValue?: boolean;
  /** What the payment left on a printed card. */
  rest?: string;
  /** The codes of the earlier vouchers because of which this discount gave less than its value. */
  reducedBy?: string[];
}

/** A gift card on the bill. The ledger reserves its value under a key, whose code the customer gets after paying. */
export interface SoldCard {
  asset: string;
  name: string;
  amount: string;
  /** The random secret. Only the sale in progress has it, and no record. */
  code?: string;
  /** In sales of release 0.3.0, this and the till's key derive the secret. */
  nonce?: string;
  /** The card's public key. */
  gift: string;
}

/** Only wallet payments are on the ledger. `terminal` is the shop's own card terminal. */
export type Tender = 'wallet' | 'cash' | 'terminal';

export interface SalePayment {
  tender: Tender;
  amount: string;
  /** For a wallet payment, the time of its block. */
  at: number;
  payer?: string;
  /** The end-to-end id of a wallet payment, unless that is the sale number. */
  reference?: string;
  /** The points that were transferred, of which `amount` is the worth. */
  points?: { unit: Unit; amount: string };
  /** How much of a wallet payment was refunded while the sale was open. */
  refunded?: string;
  /** The cash that was given above `amount`, and handed back. */
  change?: string;
}

export type CardFault = `card-${'unknown' | 'empty' | 'moved' | 'cancelled' | 'replaced' | 'expired' | 'needs-wallet'}`;

/** Why a voucher was refused. It holds values, not text, so that it can be shown in either language. */
export type Refusal =
  | { reason: 'unknown-code' | 'code-expired' | 'in-this-sale' | 'not-sent' | 'partly-paid' | 'only-cards-due' }
  | { reason: CardFault | 'points-short' | 'points-refused' | 'points-with-cards' }
  | { reason: 'reused'; shop: string; at: string; sale?: string }
  | { reason: 'other-shop'; shops: string[] }
  | { reason: 'reduced'; gives: string; full: string; secret: string }
  | { reason: 'minimum'; minimum: string }
  | { reason: 'currency'; currency: string }
  | { reason: 'ledger'; code: string; message: string };

export interface RedeemingStep {
  name: 'redeeming';
  secret: string;
  /** For a printed card: the new code that names this payment, and that the ledger accepts once. */
  purchase?: string;
  wasOpen?: boolean;
  /** The discount below the voucher's value that the cashier agreed to. */
  agreed?: string;
}

/** The customer who showed a payment code, and must confirm an amount above its limit. */
export interface CodeHolder {
  account: string;
  reference: string;
  /** Whether the customer's vouchers may pay a part of the request. */
  acceptsVouchers?: boolean;
  /** The names of the code's vouchers, if they may not. */
  unredeemed?: string[];
  /** The code offered points, which cannot pay a request. */
  hasPoints?: boolean;
}

export interface PlannedPoints {
  /** The public key that pays them. */
  key: string;
  unit: Unit;
  amount: string;
  /** What they pay of the bill. */
  worth: string;
}

/** How a payment code pays: with the vouchers that were presented with it, then with points, and then with money. */
export interface CodePlan {
  vouchers: { voucher: AppliedVoucher; spend: string }[];
  points?: PlannedPoints;
  money: string;
  leftOut: { name: string; refusal: Refusal }[];
}

export interface CollectingStep {
  name: 'collecting';
  code: string;
  attempt: number;
  /** Nothing is sent before this is stored. */
  plan?: CodePlan;
  /** Whether the cashier has agreed to leave vouchers out. */
  isConfirmed?: boolean;
  /** The vouchers and points that the ledger refused in earlier attempts, by their keys. */
  refused?: Record<string, Refusal>;
}

/** Why a payment code did not pay. `earlier` is its payment to this shop, if it made one. */
export type Decline =
  | { reason: 'used'; earlier?: { amount: string; unit: Unit; at: string; sale?: string } }
  | { reason: 'expired' | 'short' | 'limit' | 'not-sent' | 'no-answer' | 'only-points' }
  | { reason: 'ledger'; code: string };

/** `pull` is the payment code of a customer on another ledger, which is to pay the request. */
export type Step =
  | { name: 'bill' }
  | RedeemingStep
  | { name: 'accepted'; voucher: AppliedVoucher }
  | { name: 'refused'; refusal: Refusal; voucher?: string }
  | { name: 'requesting'; attempt: number; holder?: CodeHolder; pull?: string }
  | { name: 'waiting'; request: string; holder?: CodeHolder; pull?: string; isAboveLimit?: boolean }
  | CollectingStep
  | { name: 'declined'; decline: Decline }
  | { name: 'issuing'; card: SoldCard }
  | { name: 'paid' };

export interface Sale {
  /** Unique, which a number from before release 0.5.0 need not be. */
  id: string;
  /** Counts the steps taken on this device, so that a tab with an outdated sale cannot overwrite a newer one. */
  revision: number;
  number: string;
  /** The shop's own number, as the cashier typed it. */
  ownNumber?: string;
  /** What the bill is in: the currency, or the shop's points. */
  unit: Unit;
  /** The currency with which the next sale starts. */
  currency: Unit;
  /** The bill total as typed, without gift cards. Vouchers apply only to this. */
  total: string;
  /** Whether the cashier has left the keypad for the ways to pay. */
  isEntered?: boolean;
  /** What the customer gives with the next tender, as typed. Without it, that tender pays all that is due. */
  tendered?: string;
  /** The unusually large amount that the cashier has confirmed. */
  confirmed?: string;
  /** The account that earns points for what is paid in cash or by card terminal. */
  customer?: string;
  cards: SoldCard[];
  vouchers: AppliedVoucher[];
  payments: SalePayment[];
  /** Whether the ledger changed the bill since the cashier's last step, for example by a return at another till. */
  isChanged?: boolean;
  step: Step;
}

function today(): string {
  const now = new Date(ledgerNow());
  return [now.getMonth() + 1, now.getDate()].map((part) => String(part).padStart(2, '0')).join('');
}

/** The date, the till's tag and 30 random bits, so that tills need no coordination: 1227-9F3A-K7M2QX. */
function newSaleNumber(tag: string): string {
  const random = Array.from(randomBytes(6), (byte) => ALPHABET.charAt(byte % ALPHABET.length)).join('');
  // A number with only digits could be an invoice's.
  return /[A-Z]/.test(random) ? `${today()}-${tag}-${random}` : newSaleNumber(tag);
}

/** The end of every number that a till makes: a separator, the till's tag and the random part. */
const NUMBER_END_LENGTH = 12;

/** Only a number with a tag is known to be unique. Programs, and tills before release 0.5.0, can use any number. */
export const tagIn = (number: string): string | undefined =>
  /^(?:(?:0[1-9]|1[0-2])\d\d-|.+~)(?=[\d-]*[A-Z])([0-9A-F]{4})-[0-9A-Z]{6}$/s.exec(number)?.[1];

/** What fits into a sale number of the shop's own number: all of it, or its end. */
export function shortOwnNumber(typed: string): string {
  const characters = [...typed.replaceAll('·', '').trim()].slice(-SALE_NUMBER_BYTES_MAX);
  while (byteLength(characters.join('')) > SALE_NUMBER_BYTES_MAX - NUMBER_END_LENGTH) characters.shift();
  return characters.join('');
}

export const ownNumberIn = (number: string): string | undefined =>
  tagIn(number) && number.slice(-NUMBER_END_LENGTH).startsWith('~') ? number.slice(0, -NUMBER_END_LENGTH) : undefined;

/** The shop's own numbers can repeat, so one only takes the place of the date: 1001~9F3A-K7M2QX. */
export function withOwnNumber({ tag }: { tag: string }, sale: Sale, ownNumber: string): Sale {
  const [own, generated] = [shortOwnNumber(ownNumber), newSaleNumber(tag)];
  return { ...sale, ownNumber, number: own ? `${own}~${generated.slice(1 - NUMBER_END_LENGTH)}` : generated };
}

/** An empty sale can wait for days, so its number takes the date of its first entry. `next` follows `sale`. */
export function dated(sale: Sale, next: Sale): Sale {
  const isEmpty = sale.step.name === 'bill' && sale.total === '' && !isStarted(sale);
  const hasDate = tagIn(next.number) !== undefined && ownNumberIn(next.number) === undefined;
  return isEmpty && hasDate ? { ...next, number: today() + next.number.slice(4) } : next;
}

export const byteLength = (text: string): number => new TextEncoder().encode(text).length;

export const newNonce = (): string => toHex(randomBytes(16));

export function newSale({ tag }: { tag: string }, currency: Unit): Sale {
  return {
    id: newNonce(),
    revision: 0,
    number: newSaleNumber(tag),
    unit: currency,
    currency,
    total: '',
    cards: [],
    vouchers: [],
    payments: [],
    step: { name: 'bill' },
  };
}

/** Release 0.2.0 stored sales without these fields, and a wallet payment in the step. */
type LaterField = 'id' | 'revision' | 'cards' | 'payments';
type StoredSale = Omit<Sale, LaterField> & Partial<Pick<Sale, LaterField>>;

function upgraded(stored: StoredSale): Sale {
  const sale: Sale = { id: stored.number, revision: 0, cards: [], payments: [], ...stored };
  if (stored.payments || stored.step.name !== 'paid') return sale;
  const { payer, at }: { name: string; payer?: string; at?: string } = stored.step;
  return { ...sale, payments: [{ tender: 'wallet', amount: String(dueOf(sale)), at: Number(at), payer }] };
}

const saleKey = (account: string): string => `cashier:sale:${account}`;

export async function loadSale(account: string): Promise<Sale | undefined> {
  const stored = await store.get<StoredSale>(saleKey(account));
  return stored && upgraded(stored);
}

/** Stores a sale unless another tab or call has gone beyond `revision`. Returns the sale that is stored afterwards. */
export async function saveSale(account: string, revision: number, sale: Sale): Promise<Sale> {
  const isNewer = (old: StoredSale): boolean => (old.revision ?? 0) > revision;
  return upgraded(await store.update<StoredSale>(saleKey(account), (old) => (old && isNewer(old) ? old : sale)));
}

export const atStep = (sale: Sale, step: Step): Sale => ({ ...sale, step, isEntered: true, isChanged: false });
export const atBill = (sale: Sale): Sale => ({ ...sale, step: { name: 'bill' } });

/** Whether anything of the sale is on the ledger, or has been paid. */
export const isStarted = ({ cards, vouchers, payments }: Sale): boolean =>
  cards.length + vouchers.length + payments.length > 0;

/** The ledger has computed discounts from the total, or the customer has paid towards it. */
export const isTotalFixed = ({ vouchers, payments }: Sale): boolean => vouchers.length + payments.length > 0;

/** Zero while the typed total is not an amount. */
export const totalOf = (sale: Sale): bigint => parseAmount(sale.total, sale.unit.decimals) ?? 0n;
/** With the gift cards that it sells. */
export const billOf = (sale: Sale): bigint => totalOf(sale) + sum(sale.cards.map(({ amount }) => amount));
export const discountOf = (sale: Sale): bigint => sum(sale.vouchers.map(({ paid }) => paid));
export const keptOf = ({ amount, refunded = '0' }: SalePayment): bigint => BigInt(amount) - BigInt(refunded);
export const paidOf = (sale: Sale): bigint => sum(sale.payments.map(keptOf));
export const pointsPaidOf = (sale: Sale): bigint => sum(sale.payments.filter(({ points }) => points).map(keptOf));
/** What so many of a payment's own units are in the bill's. Points keep the value that they had when they paid. */
export const worthIn = ({ amount, points }: SalePayment, units: bigint): bigint =>
  points ? (units * BigInt(amount)) / BigInt(points.amount) : units;
export const dueOf = (sale: Sale): bigint => billOf(sale) - discountOf(sale) - paidOf(sale);

export const tenderedOf = ({ tendered = '', unit }: Sale): bigint | undefined => parseAmount(tendered, unit.decimals);

/** What the next tender pays. */
export const chargeOf = (sale: Sale): bigint => smaller(tenderedOf(sale) ?? dueOf(sale), dueOf(sale));
export const changeOf = (sale: Sale): bigint => (tenderedOf(sale) ?? dueOf(sale)) - chargeOf(sale);

/** The most that a gift card pays next. It cannot pay for the cards that the sale sells. */
export const cardChargeOf = (sale: Sale): bigint => smaller(chargeOf(sale), totalOf(sale) - discountOf(sale));

/** The sale is finished only if the payment leaves nothing due. A payment is zero if vouchers have paid all of it. */
export function withPayment(sale: Sale, payment: SalePayment): Sale {
  const payments = payment.amount === '0' ? sale.payments : [...sale.payments, payment];
  const next = { ...sale, tendered: undefined, payments };
  return dueOf(next) === 0n ? atStep(next, { name: 'paid' }) : atBill(next);
}
