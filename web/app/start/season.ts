// Everything that expires: the officers' and the shop's rights, the campaigns and the till. A test network's clock can
// jump by years, so each season of 180 days gets its own, which last for two seasons.
import { grantRestrictedKey, type Instruction, parseAccount, parseAmount, transfer } from '@syndic/sdk';
import { loadPoints } from '../cashier/points.ts';
import { DAY } from '../cashier/takings.ts';
import { tillGrants } from '../cashier/till-keys.ts';
import { grantToAccount, grantToKey, sponsorship } from '../console/grants.ts';
import { loadPortfolio, type Portfolio } from '../merchant/campaigns.ts';
import { type Draft, newDraft, planInstructions, readDraft } from '../merchant/draft.ts';
import { POINTS_STOCK, ruleInstructions } from '../merchant/earning-rule.ts';
import { type Value, valueInstructions, withPointRefunds } from '../merchant/points-value.ts';
import { openShop, type Shop } from '../merchant/session.ts';
import { seedOf } from '../merchant/staff-keys.ts';
import type { Template } from '../merchant/templates.ts';
import { UserError } from '../shared/errors.ts';
import type { Unit } from '../shared/format.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { cashAccountOf, currencyOf } from './accounts.ts';
import type { Cast } from './cast.ts';
import { ensure, findAsset, send } from './step.ts';
import { names, roleNames } from './words.ts';

const SEASON = 180 * DAY;
const PREFIX = 'STARTCAF';
export const CAFE_POINTS = `${PREFIX}P`;
/** Long enough to try a void, and about as long as the story takes to buy its voucher. */
const AWARD_WAIT = 30_000;
const POINTS_PER_DAY = 10_000n;
/** It is part of the till's key, so it is the same in every language. */
const TILL_LABEL = 'POS 1';

export interface Season {
  number: number;
  /** When the first season began. */
  founded: number;
  voucher: string;
  /** The voucher that the story's customer buys. */
  lunch: string;
  card: string;
  until: bigint;
}

export async function currentSeason(): Promise<Season> {
  const founded = Number((await ledger.get('/v1/genesis')).created);
  const number = Math.max(0, Math.floor((ledgerNow() - founded) / SEASON));
  const until = BigInt(founded + (number + 2) * SEASON);
  const code = (letter: string): string => `${PREFIX}${letter}${number}`;
  return { number, founded, voucher: code('V'), lunch: code('L'), card: code('C'), until };
}

export const shopOf = (cast: Cast): Promise<Shop> => openShop(cast.accountOf('shop'), cast.seedOf('shop'));

export const tillSeed = (shop: Shop, { until }: Season): Uint8Array => seedOf(shop, TILL_LABEL, until);

/** What a shop's bank grants it for a season. */
export function shopRights({ protocol }: Cast, shop: Shop, assetPrefix: string, { until }: Season): Instruction[] {
  const terms = { assetPrefix, name: shop.name, until };
  return [
    ...sponsorship(shop.institution, shop.accountsSponsored),
    protocol >= 5 ? grantToAccount(shop.account, terms) : grantToKey(shop.institution, shop.signer.publicKey, terms),
  ];
}

async function rights(cast: Cast, season: Season): Promise<Instruction[]> {
  const officers = (['officer1', 'officer2'] as const).flatMap((role) => {
    const officer = { key: publicKeyOf(cast.seedOf(role)), label: roleNames[role], until: season.until };
    return [
      grantRestrictedKey({ ...officer, owner: cast.bank, permissions: ['Teller', 'Officer'] }),
      grantRestrictedKey({ ...officer, owner: cashAccountOf(cast), permissions: ['Read', 'Officer'] }),
    ];
  });
  return [...officers, ...shopRights(cast, await shopOf(cast), PREFIX, season)];
}

/** The instructions of the desk's form for a new campaign. */
export function campaignOf(
  shop: Shop,
  portfolio: Portfolio,
  { until }: Season,
  template: Template,
  changes: Partial<Draft>,
): Instruction[] {
  const draft = { ...newDraft(template, '', portfolio), firstLink: '0', ...changes };
  const { plan, errors } = readDraft(draft, shop, portfolio);
  if (!plan) throw new UserError(Object.values(errors).join(' '));
  return planInstructions(shop, plan, { series: 'link', until: Number(until) });
}

/** Points do not expire, so all seasons share them. */
export function newPoints(shop: string, asset: string, name: string): Instruction[] {
  const issuer = parseAccount(shop).institution;
  return [
    { type: 'AssetCreate', asset, issuer, kind: 'Points', decimals: 0, name, powers: { freeze: 'Never' } },
    { type: 'AssetMint', asset, to: shop, amount: POINTS_STOCK },
  ];
}

/** One point for each whole unit of the currency. */
function earningRule(shop: Shop, currency: Unit): Promise<Instruction[]> {
  const per = String(parseAmount('1', currency.decimals));
  const rule = { asset: CAFE_POINTS, points: '1', currency: currency.asset, per, wait: String(AWARD_WAIT) };
  return ruleInstructions(shop, rule, [currency]);
}

function pointsValue({ asset: currency, decimals }: Unit): Value {
  return { asset: CAFE_POINTS, points: '100', currency, amount: String(parseAmount('5', decimals)) };
}

/** A network that an earlier release has set up has some of the season's campaigns already. */
async function campaigns(cast: Cast, shop: Shop, season: Season): Promise<Instruction[]> {
  const [portfolio, currency, { value }, [voucher, points, lunch]] = await Promise.all([
    loadPortfolio(shop),
    currencyOf(cast),
    loadPoints(shop),
    findCampaigns(season),
  ]);
  const create = (template: Template, changes: Partial<Draft>) =>
    campaignOf(shop, portfolio, season, template, changes);
  const vouchers = (): Instruction[] => [
    ...create('amount', { code: season.voucher, name: names.voucher, days: '360', perHolder: '' }),
    ...create('card', { code: season.card }),
    transfer({ from: shop.account, to: cast.accountOf('customer'), asset: season.voucher, amount: 5n }),
  ];
  const limits = portfolio.currencies
    .slice(0, 1)
    .map(({ asset, decimals }) => ({ asset, amount: parseAmount('1000', decimals) }));
  return [
    ...(voucher ? [] : vouchers()),
    ...(points ? [] : [...newPoints(shop.account, CAFE_POINTS, names.points), ...(await earningRule(shop, currency))]),
    ...(lunch ? [] : create('amount', { code: season.lunch, name: names.lunch, value: '10', days: '360', perHolder: '' })),
    ...(value ? [] : await valueInstructions(shop, pointsValue(currency))),
    ...tillGrants({
      owner: shop.account,
      seed: tillSeed(shop, season),
      label: TILL_LABEL,
      until: season.until,
      canReturn: true,
      refundLimits: withPointRefunds(limits, value ?? pointsValue(currency)),
      cardLimits: limits.map(({ amount }) => ({ asset: season.card, amount })),
      pointLimits: [{ asset: CAFE_POINTS, amount: POINTS_PER_DAY }],
    }),
  ];
}

const findCampaigns = ({ voucher, lunch }: Season) => Promise.all([voucher, CAFE_POINTS, lunch].map(findAsset));

export const ensureSeason = (cast: Cast, season: Season): Promise<void> =>
  ensure(
    async () => (await findCampaigns(season)).every(Boolean),
    async () => {
      await send(await rights(cast, season), cast.operator);
      const shop = await shopOf(cast);
      await send(await campaigns(cast, shop, season), shop.signer);
    },
  );
