// What the explorer's tests share: steps in the browser, and a ledger with something on every screen.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import {
  api,
  cli,
  eventually,
  type Holder,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  operator,
  operatorKeyFile,
  send,
} from './harness/index.ts';

export const MARKUP = '<img src=x onerror=alert(1)>';
/** Arabic, and then a right-to-left override that is never closed. */
export const RIGHT_TO_LEFT = 'مقهى النخيل \u202eevil';
export const LONG = 'W'.repeat(64);
export const FORMULA = '=HYPERLINK("x","pay, now")';

/** A text that no other test on the same network uses. */
export const unique = (prefix: string): string => `${prefix}${randomInt(100_000, 1_000_000)}`;

/** Waits until the screen has loaded and has all of these texts. Returns its text. */
export function shows(page: Page, ...texts: (string | RegExp)[]): Promise<string> {
  return eventually(async () => {
    const shown = (await page.innerText('main')).replace(/\s+/g, ' ');
    for (const text of texts) {
      assert.ok(typeof text === 'string' ? shown.includes(text) : text.test(shown), `no ${String(text)} in: ${shown}`);
    }
    assert.equal(await page.locator('main .loading, main [aria-busy=true]').count(), 0);
    return shown;
  });
}

export async function visit(page: Page, fragment: string, ...texts: (string | RegExp)[]): Promise<string> {
  await page.evaluate(async (hash) => {
    location.hash = hash;
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }, fragment);
  return shows(page, ...texts);
}

export async function search(page: Page, text: string, ...texts: (string | RegExp)[]): Promise<string> {
  await page.getByRole('searchbox').fill(text);
  await page.getByRole('searchbox').press('Enter');
  return shows(page, ...texts);
}

/** Presses a button, and returns the text of the file that it downloads. */
export async function save(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ]);
  return readFile(await download.path(), 'utf8');
}

/** Changes the node's answers to one route of the loopback API. */
export async function edit<Answer>(page: Page, path: string, change: (answer: Answer) => object): Promise<void> {
  await page.route(`**${path}`, async (route) => {
    const answer = (await (await fetch(route.request().url())).json()) as Answer;
    await route.fulfill({ json: change(answer) }).catch(() => undefined);
  });
}

type References = Pick<Parameters<typeof sdk.transfer>[0], 'order' | 'endToEndId' | 'remittance'>;

export const payment = (from: Holder, to: Holder, amount: bigint, references: References = {}): sdk.Instruction =>
  sdk.transfer({ from: from.account, to: to.account, asset: network.currency, amount, ...references });

/** Puts a refused payment into a block. Each of the two payments passes the dry run, but the funds cover only one. */
export async function refusedPayment(to: Holder): Promise<string> {
  return eventually(async () => {
    const from = await newAccount({ funds: 100n });
    const signed = await Promise.all([60n, 70n].map((amount) => api.sign([payment(from, to, amount)], [from.signer])));
    const outcomes = await Promise.all(signed.map((transaction) => api.submit(transaction)));
    return outcomes.find((outcome) => outcome.state === 'refused' && outcome.isFinal)?.id ?? assert.fail('not refused');
  });
}

/** A clearing whose first cycle has settled 30.00 from AB to CD. AB has 70.00 left, and owes 500.00. */
async function newClearing(debtor: Holder, creditor: Holder): Promise<string> {
  const asset = unique('XCL');
  await send(
    [
      {
        type: 'AssetCreate',
        asset,
        issuer: 'AB',
        kind: 'Currency',
        decimals: 2,
        name: 'Reserves',
        powers: { freeze: 'Never' },
      },
      { type: 'AssetMint', asset, to: debtor.account, amount: 10_000n },
    ],
    [await operator()],
  );
  const open = (every: string): Promise<string> =>
    cli('settlement', 'open', asset, '--every', every, '--key', operatorKeyFile('AB'));
  const join = ({ account, keyFile }: Holder): Promise<string> =>
    cli(
      'settlement',
      'join',
      asset,
      '--account',
      account,
      '--key',
      keyFile,
      '--key',
      operatorKeyFile(account.slice(0, 2)),
    );
  const owe = (amount: string): Promise<string> =>
    cli('settlement', 'owe', amount, asset, '--from', 'AB', '--to', 'CD', '--key', debtor.keyFile);
  await open('1s');
  await Promise.all([join(debtor), join(creditor)]);
  await owe('30.00');
  await eventually(() => api.get('/v1/settlement/reports', { query: { currency: asset } }));
  await open('7d');
  await owe('500.00');
  return asset;
}

/** An open proposal with the vote of AB in favour, and that of CD against. */
async function newProposal(): Promise<string> {
  const reason = `${unique('Growth ')} ${MARKUP}`;
  const changes = ['--stake', 'GH=2', '--set', 'validators_max=9'];
  await cli('proposal', 'new', '--by', 'AB', ...changes, '--reason', reason, '--key', operatorKeyFile('AB'));
  const { proposals } = await api.get('/v1/proposals');
  const { number } = proposals.find((proposal) => proposal.reason === reason) ?? assert.fail('no proposal');
  await cli('proposal', 'vote', number, '--by', 'CD', '--reject', '--key', operatorKeyFile('CD'));
  return number;
}

async function buildScene() {
  const [alice, shop, hostile] = await Promise.all([
    newAccount({ label: unique('Alice Byrne '), funds: 125_000n }),
    newMerchant({ label: 'Corner Café', funds: 50_000n, institution: network.otherInstitution }),
    newMerchant({ label: `${MARKUP} ${RIGHT_TO_LEFT}`, funds: 10n ** 15n }),
  ]);
  const references = {
    endToEndId: unique('INV-'),
    order: { run: 'may', id: unique('order/') },
    remittance: 'Catering',
  };
  const market = async (): Promise<string> => {
    const asset = await newVoucher(shop, { spendMin: 2000n, shops: [alice] });
    const seller = ['--from', shop.account, '--key', shop.keyFile];
    await Promise.all([
      cli('offer', 'create', '--give', `2 ${asset}`, '--want', '8.00 EUR', '--note', LONG, ...seller),
      cli(
        'auction',
        'create',
        '--lot',
        `3 ${asset}`,
        '--least',
        '9.00 EUR',
        '--step',
        '1.00',
        '--note',
        MARKUP,
        ...seller,
      ),
    ]);
    return asset;
  };
  const [paid, hostilePaid, refused, voucher, hostileVoucher, clearing, proposal] = await Promise.all([
    send([payment(alice, shop, 4250n, references)], [alice.signer]),
    send([payment(hostile, shop, 10n ** 14n, { remittance: `${LONG}${MARKUP}${RIGHT_TO_LEFT}` })], [hostile.signer]),
    refusedPayment(shop),
    market(),
    newVoucher(hostile, { name: LONG, shops: [shop] }),
    newClearing(alice, shop),
    newProposal(),
  ]);
  return { alice, shop, hostile, references, paid, hostilePaid, refused, voucher, hostileVoucher, clearing, proposal };
}

let building: ReturnType<typeof buildScene> | undefined;

export const scene = (): ReturnType<typeof buildScene> => (building ??= buildScene());
