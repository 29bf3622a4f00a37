// Steps that the wallet's tests share.
import type { Locator, Page } from 'playwright-core';
import { type PaymentCode, readPaymentCode } from '../app/shared/payment-code.ts';
import {
  activate,
  checkScreen,
  cli,
  enterText,
  type Holder,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  readQr,
  transfer,
} from './harness/index.ts';

export const see = (page: Page, text: string | RegExp): Promise<void> =>
  page.getByText(text).filter({ visible: true }).first().waitFor();

export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
export const press = (page: Page, name: string): Promise<void> => activate(button(page, name));
export const follow = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('link', { name }).first().click();
export const fill = (page: Page, label: string, text: string): Promise<void> =>
  enterText(page.getByLabel(label, { exact: true }), text);

/** Changes the fragment, as a link in the same tab does. */
export const visit = (page: Page, fragment: string): Promise<void> =>
  page.evaluate((hash) => void (location.hash = hash), fragment);

/** Presses the button of the confirmation, waits for the result and closes it. */
export async function confirm(page: Page, name: string, result: string): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await page.getByRole('dialog', { name: result }).waitFor();
  await closeResult(page);
}

export async function closeResult(page: Page, name = 'Done'): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

export const shownCode = async (page: Page): Promise<PaymentCode> =>
  readPaymentCode(await readQr(page.getByRole('img', { name: 'Payment code' })), network.chain);

/** Replaces the payment code on the screen with one of this limit. */
export async function changeLimit(page: Page, limit: string): Promise<void> {
  await press(page, 'Change the limit');
  await fill(page, 'Pay without asking, up to', limit);
  await check(page, 'payment-code-limit');
  await press(page, 'Use this limit');
  await see(page, `Pays up to €${limit} without asking`);
}

/** Checks a screen. A run that saves screenshots also checks it in the other language and in dark. */
export async function check(page: Page, name: string): Promise<void> {
  await checkScreen(page, `wallet-${name}`);
  if (!process.env.SYNDIC_SCREENSHOTS) return;
  const switchLanguage = () => page.locator('.language-switch').first().dispatchEvent('click');
  const canSwitch = (await page.getByRole('dialog').count()) === 0;
  if (canSwitch) await switchLanguage();
  await page.emulateMedia({ colorScheme: 'dark' });
  await checkScreen(page, `wallet-${name}-other`);
  await page.emulateMedia({ colorScheme: 'light' });
  if (canSwitch) await switchLanguage();
}

/** Records that a partner's shop accepts a voucher. */
export const agree = (shop: Holder, asset: string, ...options: string[]): Promise<string> =>
  cli('voucher', 'agree', asset, '--by', shop.account, '--key', shop.keyFile, ...options);

type VoucherOptions = NonNullable<Parameters<typeof newVoucher>[1]>;

/** A customer with 50.00 EUR and some vouchers, and the shop that redeems them. */
export async function customerWithVouchers(amount: bigint, options: VoucherOptions = {}, label = 'Alice') {
  const [issuer, shop, customer] = await Promise.all([
    newMerchant({ funds: 100_000n }),
    newMerchant({ label: 'Station Kiosk' }),
    newAccount({ label, funds: 5000n }),
  ]);
  const asset = await newVoucher(issuer, { shops: [shop], ...options });
  await Promise.all([transfer(issuer, customer.account, asset, amount), agree(shop, asset)]);
  return { issuer, shop, customer, asset };
}

export const twoAccounts = (): Promise<[Holder, Holder]> =>
  Promise.all([newAccount({ label: 'Alice', funds: 5000n }), newAccount({ label: 'Bob', funds: 5000n })]);

export const inMilliseconds = (delay: number): bigint => BigInt(Date.now() + delay);
