// Steps that the till's tests share.
import { generateSigner, type Instruction, toHex } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { tillGrants } from '../app/cashier/till-keys.ts';
import { derivePaymentCode, grantPaymentCode, grantPointsCode, voucherSeedsOf } from '../app/shared/payment-code.ts';
import { publicKeyOf } from '../app/shared/secrets.ts';
import { api, type Holder, network, newAccount, newMerchant, newVoucher, send } from './harness/index.ts';
import { enterTotal, fill, press, shows } from './shop-steps.ts';

const REFUND_LIMIT = 5000n;

/** A shop with a gift card, a till that may refund and sell that card, and a customer with 100.00 EUR. */
export async function setUp() {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 10_000n })]);
  const card = await newVoucher(shop, { name: 'Birthday card', storedBalance: true });
  return { shop, customer, card, ...(await addTill(shop, card, 'Front counter')) };
}

export async function addTill(shop: Holder, card: string | undefined, label: string, points?: string) {
  const key = await generateSigner();
  const pointLimits = points ? [{ asset: points, amount: 1000n }] : [];
  const grants = tillGrants({
    owner: shop.account,
    seed: key.seed,
    label,
    until: BigInt(Date.now() + 30 * 86_400_000),
    canReturn: true,
    refundLimits: [{ asset: network.currency, amount: REFUND_LIMIT }, ...pointLimits],
    cardLimits: card ? [{ asset: card, amount: 10_000n }] : [],
    pointLimits,
  });
  await send(grants, [shop.signer]);
  return { key, link: `cashier#pair=${shop.account}.${toHex(key.seed)}` };
}

/** Payment codes with a limit of 30.00 EUR, as a wallet makes them. */
export async function paymentCodes({ seed, account, signer }: Holder) {
  const until = Date.now() + 600_000;
  const code = (index: number) => derivePaymentCode(seed, account, until + index, network.chain);
  const codes = [code(0), code(1)] as const;
  const terms = { asset: network.currency, limit: 3000n, until };
  await send(
    codes.map((each) => grantPaymentCode(each, terms)),
    [signer],
  );
  return codes;
}

/** A payment code with vouchers, each given with its units, and perhaps with points in its last place. */
export async function codeWith(holder: Holder, vouchers: [string, bigint][], points?: [string, bigint]) {
  const { seed, account, signer } = holder;
  const until = Date.now() + 600_000;
  const code = derivePaymentCode(seed, account, until, network.chain);
  const keys = voucherSeedsOf(code).map((each) => publicKeyOf(each));
  const shows = vouchers.map(([asset, amount], index): Instruction => ({
    type: 'VoucherShow',
    from: account,
    asset,
    amount,
    code: keys[index] ?? '',
    until: BigInt(until),
  }));
  const offers = points ? [grantPointsCode(code, 1, { asset: points[0], limit: points[1], until })] : [];
  await send([grantPaymentCode(code, { asset: network.currency, limit: 3000n, until }), ...shows, ...offers], [signer]);
  return code;
}

export const recordsOf = async ({ account }: Holder) =>
  (await api.get('/v1/till-records', { query: { account } })).records;

export const saleNumber = (page: Page): Promise<string> => page.locator('.sale-number').innerText();

export async function findSale(page: Page, number: string): Promise<void> {
  await press(page, 'Returns');
  await fill(page, 'Sale number', number);
  await press(page, 'Find the sale');
}

/** Returns the number of a new cash sale. */
export async function sell(page: Page, total: string): Promise<string> {
  await enterTotal(page, total);
  await press(page, 'Paid in cash');
  await shows(page, `Paid €${total}.00`);
  const number = await saleNumber(page);
  await press(page, 'Next sale');
  return number;
}

export async function count(page: Page, expected: string): Promise<void> {
  for (const name of ['Today', 'Close the day']) await press(page, name);
  await shows(page, `Cash expected €${expected}.00`);
  await fill(page, 'Cash counted', expected);
}

export async function addCard(page: Page, value: string): Promise<void> {
  await press(page, 'Sell a gift card');
  await fill(page, 'Value', value);
  await press(page, 'Add to the bill');
  await shows(page, `Birthday card €${value}.00`, 'Still due');
}
