// A second shop, at another bank of the test network, and what converting the café's points into its own needs.
import { accountId, type Api, type Instruction, parseAmount, type SettlementInstruction, singleKey } from '@syndic/sdk';
import { DAY } from '../cashier/takings.ts';
import { loadPortfolio } from '../merchant/campaigns.ts';
import { openShop } from '../merchant/session.ts';
import type { Unit } from '../shared/format.ts';
import { ledger } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { currencyOf, findAccount } from './accounts.ts';
import type { Cast, Partner } from './cast.ts';
import { CAFE_POINTS, campaignOf, newPoints, type Season, shopRights } from './season.ts';
import { ensure, findAsset, send } from './step.ts';
import { names } from './words.ts';

const PREFIX = 'STARTBOK';
const BOOK_POINTS = `${PREFIX}P`;

export const bookVoucher = ({ number }: Season): string => `${PREFIX}V${number}`;

const settlement = (value: SettlementInstruction): Instruction => ({ type: 'Settlement', value });

/** Keeps a clearing and the memberships that the network already has, such as those of gateways. */
async function ensureClearing(cast: Cast, partner: Partner, { asset: currency, decimals }: Unit): Promise<void> {
  const findClearing = () => ledger.find('/v1/settlement', { query: { currency } });
  const outsiders = (clearing: Api['Clearing'] | undefined): Partner[] =>
    [cast, partner].filter(({ bank }) => !clearing?.members.some(({ institution }) => institution === bank));
  const joining = ({ bank, operator }: Partner): Instruction[] => {
    const account = accountId(bank, cast.numberOf('settlement'));
    return [
      { type: 'AccountOpen', account, keys: singleKey(operator.publicKey), label: names.settlement },
      { type: 'AssetMint', asset: currency, to: account, amount: parseAmount('1000', decimals) },
      settlement({ type: 'Join', currency, account }),
    ];
  };
  await ensure(
    async () => outsiders(await findClearing()).length === 0,
    async () => {
      const clearing = await findClearing();
      const opening = clearing ? [] : [settlement({ type: 'Open', currency, anchor: 0n, interval: BigInt(DAY) })];
      const banks = outsiders(clearing);
      const signers = new Set([cast, ...banks].map(({ operator }) => operator));
      await send([...opening, ...banks.flatMap(joining)], ...signers);
    },
  );
}

/** The tariff, and the credit line unless the partner already grants one. */
async function conversion(cast: Cast, partner: Partner, { asset: currency, decimals }: Unit): Promise<Instruction[]> {
  const terms = { takes: 2n, gives: 1n, price: 2n };
  const tariff = settlement({ type: 'Tariff', currency, fromAsset: CAFE_POINTS, toAsset: BOOK_POINTS, tariff: terms });
  const { credit_lines: lines } = await ledger.get('/v1/settlement/points', { query: { institution: partner.bank } });
  const present = lines.find((each) => each.currency === currency && each.counterparty === cast.bank);
  if (Number(present?.granted)) return [tariff];
  const [line, amount] = [{ currency, by: partner.bank, counterparty: cast.bank }, parseAmount('1000', decimals)];
  if (cast.protocol >= 6) return [tariff, settlement({ type: 'CreditLine', ...line, amount })];
  // This instruction sets the net debit limit too, so it repeats the present one.
  const { members } = present ? await ledger.get('/v1/settlement', { query: { currency } }) : { members: [] };
  const own = members.find(({ institution }) => institution === partner.bank);
  const limit = own?.bilaterals.find(({ counterparty }) => counterparty === cast.bank)?.net_debit;
  const kept = limit === undefined ? {} : { netDebit: BigInt(limit) };
  return [tariff, settlement({ type: 'Limit', ...line, ...kept, creditLine: amount })];
}

/** The tariff comes with the account, so one that the officers have ended does not come back. */
async function openBookshop(cast: Cast, partner: Partner): Promise<void> {
  const currency = await currencyOf(cast);
  const { asset, decimals } = currency;
  await ensureClearing(cast, partner, currency);
  const account = cast.accountOf('bookshop');
  await send(
    [
      { type: 'AccountOpen', account, keys: singleKey(publicKeyOf(cast.seedOf('bookshop'))), label: names.bookshop },
      { type: 'AssetMint', asset, to: account, amount: parseAmount('500', decimals) },
      ...newPoints(account, BOOK_POINTS, names.bookPoints),
      ...(await conversion(cast, partner, currency)),
    ],
    cast.operator,
    partner.operator,
  );
}

async function stockBookshop(cast: Cast, partner: Partner, season: Season): Promise<void> {
  const open = () => openShop(cast.accountOf('bookshop'), cast.seedOf('bookshop'));
  await send(shopRights(cast, await open(), PREFIX, season), partner.operator);
  const shop = await open();
  const draft = { code: bookVoucher(season), name: names.bookVoucher, value: '10', days: '360', perHolder: '' };
  await send(campaignOf(shop, await loadPortfolio(shop), season, 'amount', draft), shop.signer);
}

export async function ensureMarket(cast: Cast, season: Season): Promise<void> {
  const { partner } = cast;
  if (!partner) return;
  await ensure(
    () => findAccount(cast.accountOf('bookshop')),
    () => openBookshop(cast, partner),
  );
  await ensure(
    () => findAsset(bookVoucher(season)),
    () => stockBookshop(cast, partner, season),
  );
}
