// Puts accounts, vouchers and gifts on the ledger. Every call makes new ones, so tests do not affect each other.
import { randomInt } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as sdk from '@syndic/sdk';
import { newShortCode, shortCodeSeed } from '../../app/shared/redemption-code.ts';
import { grantLabel } from '../../app/shared/shop-name.ts';
import { api, network } from './network.ts';

const DAY = 86_400_000;

export interface Holder {
  account: string;
  label: string;
  seed: Uint8Array;
  signer: sdk.LocalSigner;
  /** The path of an unprotected key file. */
  keyFile: string;
}

export interface Merchant extends Holder {
  /** The beginning of the asset codes that the merchant's key may create. */
  prefix: string;
}

/** Throws unless the transaction is applied. */
export async function send(
  instructions: sdk.Instruction[],
  signers: sdk.Signer[],
): Promise<sdk.Api['TransactionStatus']> {
  const outcome = await api.send(instructions, signers);
  if (outcome.state !== 'applied') throw new Error(`not applied: ${JSON.stringify(outcome)}`);
  return outcome.status;
}

export const operatorKeyFile = (institution = network.institution): string =>
  join(network.directory, institution, 'operator.key');

export const operator = async (institution?: string): Promise<sdk.LocalSigner> =>
  sdk.readKeyFile(await readFile(operatorKeyFile(institution), 'utf8'));

const letters = (length: number): string => String.fromCharCode(...Array.from({ length }, () => randomInt(65, 91)));
const after = (milliseconds: number): bigint => BigInt(Date.now() + milliseconds);

interface AccountOptions {
  label?: string;
  /** In cents. */
  funds?: bigint;
  institution?: string;
}

async function openAccount(options: AccountOptions, more: (key: string) => sdk.Instruction[]): Promise<Holder> {
  const { label = '', funds = 0n, institution = network.institution } = options;
  const signer = await sdk.generateSigner();
  const account = sdk.accountId(institution, BigInt(randomInt(10_000_000, 100_000_000)));
  const keyFile = join(network.directory, `${account}.key`);
  await writeFile(keyFile, sdk.formatKeyFile(signer));
  await send(
    [
      { type: 'AccountOpen', account, keys: sdk.singleKey(signer.publicKey), label },
      ...(funds > 0n ? [{ type: 'AssetMint', asset: network.currency, to: account, amount: funds } as const] : []),
      // Gift claims can open accounts at the first institution.
      { type: 'Sponsor', by: network.institution, accounts: 10_000 },
      ...more(signer.publicKey),
    ],
    [await operator(), await operator(institution)],
  );
  return { account, label, seed: signer.seed, signer, keyFile };
}

export const newAccount = (options: AccountOptions = {}): Promise<Holder> => openAccount(options, () => []);

export async function newMerchant({
  label = 'Corner Café',
  funds,
  institution = network.institution,
}: AccountOptions = {}) {
  const prefix = letters(5);
  const holder = await openAccount({ label, funds, institution }, (key) => [
    sdk.grantRestrictedKey({
      owner: institution,
      key,
      permissions: ['Campaign'],
      assetPrefix: prefix,
      until: after(90 * DAY),
      label: grantLabel(label),
    }),
  ]);
  return { ...holder, prefix } satisfies Merchant;
}

interface VoucherOptions {
  name?: string;
  /** The value in cents, or the cap of a percentage. */
  worth?: bigint;
  basisPoints?: number;
  spendMin?: bigint;
  storedBalance?: boolean;
  supply?: bigint;
  /** The accounts that redeem it. The default is the merchant's own. */
  shops?: (string | { account: string })[];
  until?: bigint | number;
  /** Any other terms. */
  terms?: Partial<sdk.VoucherTerms>;
}

/** Creates a voucher that the merchant funds and holds, and returns its asset code. */
export async function newVoucher(merchant: Merchant, options: VoucherOptions = {}): Promise<string> {
  const { name = 'Coffee voucher', worth = 500n, basisPoints, storedBalance, shops = [merchant] } = options;
  const { supply = storedBalance ? 100_000n : 100n, spendMin = 0n, until = after(30 * DAY) } = options;
  const asset = merchant.prefix + letters(5);
  const issuer = sdk.parseAccount(merchant.account).institution;
  const fixed: sdk.Worth = basisPoints ? { type: 'Share', basisPoints, most: worth } : { type: 'Face', value: worth };
  const terms: sdk.VoucherTerms = {
    currency: network.currency,
    worth: storedBalance ? { type: 'Balance' } : fixed,
    spendMin,
    from: after(-60_000),
    until: BigInt(until),
    redeemers: sdk.sortAccounts(shops.map((shop) => (typeof shop === 'string' ? shop : shop.account))),
    fund: merchant.account,
    reversible: BigInt(14 * DAY),
    group: '',
    ...options.terms,
  };
  const decimals = storedBalance ? 2 : 0;
  await send(
    [
      { type: 'AssetCreate', asset, issuer, kind: 'Voucher', decimals, name, powers: { freeze: 'Never' } },
      { type: 'VoucherTerms', asset, terms },
      { type: 'AssetMint', asset, to: merchant.account, amount: supply },
    ],
    [merchant.signer],
  );
  return asset;
}

interface GiftOptions {
  asset?: string;
  amount: bigint;
  shares?: number;
  random?: boolean;
  note?: string;
  until?: bigint | number;
}

/** `secret` is the link's fragment, and `key` the gift's public key. */
export async function newGift(
  from: Holder,
  options: GiftOptions,
): Promise<{ secret: string; key: string; url: string }> {
  const { asset = network.currency, amount, shares = 1, random, note = '', until = after(7 * DAY) } = options;
  const { seed, publicKey: key } = await sdk.generateSigner();
  const division = random ? 'Random' : 'Equal';
  await send(
    [{ type: 'GiftCreate', from: from.account, asset, amount, shares, division, key, until: BigInt(until), note }],
    [from.signer],
  );
  return { secret: sdk.toHex(seed), key, url: sdk.giftLink(network.publicUrl, seed) };
}

export const transfer = (
  from: Holder,
  to: string,
  asset: string,
  amount: bigint,
): Promise<sdk.Api['TransactionStatus']> =>
  send([sdk.transfer({ from: from.account, to, asset, amount })], [from.signer]);

/** Presents a voucher, and returns its code in both forms with its public key. */
export async function present(holder: Holder, asset: string, amount = 1n) {
  const shortCode = newShortCode();
  const { seed, publicKey: key } = await sdk.signerFromSeed(shortCodeSeed(shortCode, network.chain));
  await send(
    [{ type: 'VoucherShow', from: holder.account, asset, amount, code: key, until: after(600_000) }],
    [holder.signer],
  );
  return { shortCode, hex: sdk.toHex(seed), key };
}

export async function balanceOf(account: string, asset = network.currency): Promise<bigint> {
  for await (const balance of api.list('/v1/accounts/{account}/balances', 'balances', { path: { account } })) {
    if (balance.asset === asset) return BigInt(balance.available);
  }
  return 0n;
}
