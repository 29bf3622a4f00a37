// Steps of the desk's tests. On the bank's side the operator key decides, so these tests do not depend on the console.
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { api, operator, send } from './harness/index.ts';
import { press } from './shop-steps.ts';

/** Opens every row of Sales that has parts. */
export async function showParts(page: Page): Promise<void> {
  const closed = page.locator('.sale-item > details:not([open]) > summary').first();
  await closed.waitFor();
  while ((await closed.count()) > 0) await closed.click();
}

/** The export's lines by column. No value in these tests needs quotes. */
export async function exported(page: Page, name = 'Export CSV'): Promise<Record<string, string>[]> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  const rows = (await readFile(await file.path(), 'utf8')).trim().split('\r\n');
  const [headings = [], ...lines] = rows.map((row) => row.split(','));
  return lines.map((line) => Object.fromEntries(headings.map((heading, index) => [heading, line[index] ?? ''])));
}

type Request = sdk.Api['BankRequest'];

export async function openRequests(isWanted: (request: Request) => boolean): Promise<Request[]> {
  const found: Request[] = [];
  for await (const request of api.list('/v1/bank-requests', 'requests', { query: { open: true } })) {
    if (isWanted(request)) found.push(request);
  }
  return found;
}

const claim = ({ decided_by, reference }: Request, suffix = ''): sdk.Instruction =>
  sdk.idempotencyKey({ by: decided_by, key: reference + suffix });

export async function decline(request: Request, reason: sdk.Api['DeclineReason']): Promise<void> {
  await send([claim(request), claim(request, `:${reason}`)], [await operator()]);
}

/** Opens the account if the shop is new, and lets it create assets with the prefix. */
export async function approveShop(request: Request, assetPrefix = 'LOTUS'): Promise<void> {
  const { account, key, shop_name: label = '', is_new_account } = request;
  const until = BigInt(Date.now() + 30 * 86_400_000);
  const opening: sdk.Instruction = { type: 'AccountOpen', account, keys: sdk.singleKey(key), label };
  const grant: sdk.Instruction = { type: 'Rights', value: { type: 'Grant', account, assetPrefix, name: label, until } };
  await send([claim(request), ...(is_new_account ? [opening] : []), grant], [await operator()]);
}
