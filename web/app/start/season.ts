// Everything that expires: the officers' and the shop's rights, the campaigns and the till. A test network's clock can
// jump by years, so each season of 180 days gets its own, which last for two seasons.
import { grantRestrictedKey, type Instruction, parseAmount, transfer } from '@syndic/sdk';
import { DAY } from '../cashier/takings.ts';
import { tillGrants } from '../cashier/till-keys.ts';
import { grantToAccount, grantToKey, sponsorship } from '../console/grants.ts';
import { loadPortfolio } from '../merchant/campaigns.ts';
import { type Draft, newDraft, planInstructions, readDraft } from '../merchant/draft.ts';
import { openShop, type Shop } from '../merchant/session.ts';
import { seedOf } from '../merchant/staff-keys.ts';
import type { Template } from '../merchant/templates.ts';
import { loadBank } from '../shared/bank.ts';
import { UserError } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { cashAccountOf } from './accounts.ts';
import type { Cast } from './cast.ts';
import { ensure, send } from './step.ts';
import { names, roleNames } from './words.ts';

const SEASON = 180 * DAY;
const PREFIX = 'STARTCAF';
/** It is part of the till's key, so it is the same in every language. */
const TILL_LABEL = 'POS 1';

export interface Season {
  voucher: string;
  card: string;
  until: bigint;
}

export async function currentSeason(): Promise<Season> {
  const founded = Number((await ledger.get('/v1/genesis')).created);
  const number = Math.max(0, Math.floor((ledgerNow() - founded) / SEASON));
  const until = BigInt(founded + (number + 2) * SEASON);
  return { voucher: `${PREFIX}V${number}`, card: `${PREFIX}C${number}`, until };
}

export const shopOf = (cast: Cast): Promise<Shop> => openShop(cast.accountOf('shop'), cast.seedOf('shop'));

export const tillSeed = (shop: Shop, { until }: Season): Uint8Array => seedOf(shop, TILL_LABEL, until);

async function rights(cast: Cast, { until }: Season): Promise<Instruction[]> {
  const [shop, bank] = await Promise.all([shopOf(cast), loadBank()]);
  const terms = { assetPrefix: PREFIX, name: shop.name, until };
  const officers = (['officer1', 'officer2'] as const).flatMap((role) => {
    const officer = { key: publicKeyOf(cast.seedOf(role)), label: roleNames[role], until };
    return [
      grantRestrictedKey({ ...officer, owner: cast.bank, permissions: ['Teller', 'Officer'] }),
      grantRestrictedKey({ ...officer, owner: cashAccountOf(cast), permissions: ['Read', 'Officer'] }),
    ];
  });
  return [
    ...officers,
    ...sponsorship(cast.bank, shop.accountsSponsored),
    cast.protocol >= 5 ? grantToAccount(shop.account, terms) : grantToKey({ bank }, shop.signer.publicKey, terms),
  ];
}

async function campaigns(cast: Cast, shop: Shop, season: Season): Promise<Instruction[]> {
  const portfolio = await loadPortfolio(shop);
  const create = (template: Template, changes: Partial<Draft>): Instruction[] => {
    const draft = { ...newDraft(template, PREFIX, portfolio), firstLink: '0', ...changes };
    const { plan, errors } = readDraft(draft, shop, portfolio);
    if (!plan) throw new UserError(Object.values(errors).join(' '));
    return planInstructions(shop, plan, { series: 'link', until: Number(season.until) });
  };
  const limits = portfolio.currencies
    .slice(0, 1)
    .map(({ asset, decimals }) => ({ asset, amount: parseAmount('1000', decimals) }));
  return [
    ...create('amount', { code: season.voucher, name: names.voucher, days: '360', perHolder: '' }),
    ...create('card', { code: season.card }),
    transfer({ from: shop.account, to: cast.accountOf('customer'), asset: season.voucher, amount: 5n }),
    ...tillGrants({
      owner: shop.account,
      seed: tillSeed(shop, season),
      label: TILL_LABEL,
      until: season.until,
      canReturn: true,
      refundLimits: limits,
      cardLimits: limits.map(({ amount }) => ({ asset: season.card, amount })),
    }),
  ];
}

export const ensureSeason = (cast: Cast, season: Season): Promise<void> =>
  ensure(
    () => ledger.find('/v1/assets/{asset}', { path: { asset: season.voucher } }),
    async () => {
      await send(await rights(cast, season), cast.operator);
      const shop = await shopOf(cast);
      await send(await campaigns(cast, shop, season), shop.signer);
    },
  );
