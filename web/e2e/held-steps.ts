// A screening service holds payments from one private ledger to another, and the staff decide them in the console.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { transfer } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { PIN, sign } from './console-steps.ts';
import type { Bank } from './harness/consortium.ts';
import { activate, checkScreen, cli, eventually, network, type Open } from './harness/index.ts';
import { fill, press } from './wallet-steps.ts';

const directory = join(network.directory, 'consortium');
const NOTE = 'Name resembles list entry 4711';

/** Holds every outgoing payment of 50.00 DEM or more, while `steps` runs. */
async function withScreening({ bank }: Bank, steps: () => Promise<void>): Promise<void> {
  const hook = createServer((request, response) => {
    void json(request).then((body) => {
      const results = (body as { payments: { uetr: string; amount: string }[] }).payments.map(({ uetr, amount }) => ({
        uetr,
        decision: Number(amount) < 5000 ? 'accept' : 'hold',
        note: NOTE,
      }));
      response.end(JSON.stringify({ results }));
    });
  }).listen(0, '127.0.0.1');
  await once(hook, 'listening');
  const file = join(directory, `private-${bank}`, 'gateway-1', 'gateway.toml');
  const [original, { port }] = [await readFile(file), hook.address() as AddressInfo];
  const restart = async (): Promise<void> => {
    for (const action of ['kill', 'start']) await cli('testnet', 'gateway', action, bank, '1', `--dir=${directory}`);
  };
  try {
    await appendFile(file, `\n[screening]\ntimeout_milliseconds = 15000\noutgoing_url = "http://127.0.0.1:${port}/"\n`);
    await restart();
    await steps();
  } finally {
    hook.close().closeAllConnections();
    await writeFile(file, original);
    await restart();
  }
}

async function officer(open: Open, at: Bank, language: 'en' | 'zh'): Promise<Page> {
  const { page } = await open(`${at.url}/console`, { language, desktop: language === 'en', origins: [at.url] });
  for (const label of language === 'zh' ? ['解锁密码', '再次输入'] : ['PIN', 'Repeat the PIN'])
    await fill(page, label, PIN);
  await page.keyboard.press('Enter');
  const key = /ed25519:\w+/.exec(await page.locator('.console-command').innerText())?.[0] ?? '';
  const operator = join(directory, `private-${at.bank}`, 'keys', `${at.bank}.key`);
  await at.cli('staff', 'add', at.bank, key, '--role=officer', `--label=Desk ${language}`, `--key=${operator}`);
  await activate(page.getByRole('link', { name: language === 'zh' ? '待审查的付款' : 'Held payments' }));
  return page;
}

export async function reviewHeldPayments(open: Open, from: Bank, to: Bank): Promise<void> {
  const [payer, payee] = await Promise.all([from.open(3801n, 'Alice Adams'), to.open(3802n, 'Bob Brown')]);
  await from.api.post('/v1/payees', { payer: payer.account, payee: payee.account });
  const pay = (amount: bigint) =>
    from.send([transfer({ from: payer.account, to: payee.account, asset: 'DEM', amount })], payer.signer);
  const reaches = (payment: string, ...expected: [string, string?]) =>
    eventually(async () => {
      const { state, reason_code } = await from.api.get('/v1/outbound/{payment}', { path: { payment } });
      assert.deepEqual([state, reason_code], [expected[0], expected[1]]);
    });
  await withScreening(from, async () => {
    const [released, rejected, plain] = [await pay(6100n), await pay(7200n), await pay(300n)];
    await reaches(plain, 'settled');
    for (const [language, payment, amount, action] of [
      ['en', released, '61.00', 'Release'],
      ['zh', rejected, '72.00', '拒绝'],
    ] as const) {
      const page = await officer(open, from, language);
      await reaches(payment, 'queued');
      await page.getByRole('link', { name: amount }).waitFor();
      await checkScreen(page, `console-held-${language}`);
      await activate(page.getByRole('link', { name: amount }));
      await page.getByText(NOTE).waitFor();
      await checkScreen(page, `console-review-${language}`);
      await press(page, action);
      await sign(page, action);
      await page.getByRole('definition').getByText(`Desk ${language}`).waitFor();
    }
    await reaches(released, 'settled');
    await reaches(rejected, 'returned', 'MS03');
    assert.equal((await from.api.balance(payer.account, 'DEM')).available, 13_600n);
    await eventually(async () => assert.equal((await to.api.balance(payee.account, 'DEM')).available, 26_400n));
    await eventually(async () => assert.match(await from.cli('interbank', 'held'), /released, settled +61\.00 DEM/));
  });
}
