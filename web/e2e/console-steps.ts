// Steps in the bank's console, and the requests that its staff decide.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import {
  activate,
  api,
  checkScreen,
  cli,
  type Device,
  eventually,
  network,
  type Open,
  type OpenOptions,
  operatorKeyFile,
  send,
  tick,
} from './harness/index.ts';
import { fill, press } from './wallet-steps.ts';

export const PIN = '246813';

export const addStaff = (bank: string, key: string, role: string, label: string, ...more: string[]): Promise<string> =>
  cli('staff', 'add', bank, key, '--role', role, '--label', label, ...more, '--key', operatorKeyFile(bank));

interface Enrolment extends OpenOptions {
  role: 'teller' | 'officer';
  label: string;
  /** An officer's daily limit, which is entered on the English page. */
  limit?: string;
  /** Also checks the two screens of the enrolment. */
  isChecked?: boolean;
}

/** Creates a key in a new browser, has the operator enrol it, and waits for the console. */
export async function enrol(open: Open, options: Enrolment): Promise<Device & { key: string }> {
  const device = await open('console', options);
  const { page } = device;
  const isChinese = options.language === 'zh';
  await fill(page, isChinese ? '解锁密码' : 'PIN', PIN);
  await fill(page, isChinese ? '再次输入' : 'Repeat the PIN', PIN);
  if (options.isChecked) await checkScreen(page, 'console-create-key');
  await page.keyboard.press('Enter');
  if (options.limit) {
    await page.getByLabel('Role').selectOption('officer');
    await fill(page, 'Daily limit', options.limit);
    await page.getByText('--daily-limit').waitFor();
  }
  const command = await page.locator('.console-command').innerText();
  if (options.isChecked) await checkScreen(page, 'console-enrol');
  const [, bank = '', key = ''] = /^syndic staff add (\w+) (\S+)/.exec(command) ?? assert.fail(command);
  const limit = /(--daily-limit) '(.+?)'/.exec(command)?.slice(1) ?? [];
  await addStaff(bank, key, options.role, options.label, ...limit);
  await page.getByRole('navigation').waitFor();
  return { ...device, key };
}

/** Ticks the checks of the open confirmation, presses its button and waits until it closes. */
export async function sign(page: Page, name: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.waitFor();
  for (const check of await dialog.getByRole('checkbox').all()) await tick(check);
  await activate(dialog.getByRole('button', { name, exact: true }));
  await dialog.waitFor({ state: 'detached' });
}

/** Gives the second approval of the request that the page shows, without a second browser. */
export async function second(page: Page, officer: sdk.Signer): Promise<void> {
  await page.waitForURL(/#\/approvals\/.+/);
  const [, , owner = '', reference = ''] = new URL(page.url()).hash.split('/').map(decodeURIComponent);
  const { terms } = await eventually(() => api.get('/v1/approval', { query: { owner, reference } }));
  const wire = { ...terms, instructions: sdk.fromHex(terms.instructions), expires: BigInt(terms.expires) };
  await send([sdk.approve(wire, officer.publicKey)], [officer]);
}

/** Approves a shop's or a customer's sign-up, which one member of staff can do. */
export async function approveSignUp(page: Page, name: string, language: 'en' | 'zh' = 'en'): Promise<void> {
  const [requests, approve] = language === 'zh' ? ['申请', '批准'] : ['Requests', 'Approve'];
  await press(page, requests);
  await activate(page.getByRole('link', { name }).first());
  await press(page, approve);
  await sign(page, approve);
}

/** Sends a request to the first bank, as a wallet or a merchant desk does. */
export async function ask(signer: sdk.Signer, fields: Record<string, string>): Promise<sdk.Api['BankRequest']> {
  const nonce = sdk.toHex(sdk.randomBytes(16));
  const content = JSON.stringify({ ...fields, bank: network.institution, created: String(Date.now()), nonce });
  const key = signer.publicKey;
  const text = new TextEncoder().encode(['POST', '/v1/bank-requests', network.chain, key, content].join('\n'));
  const signature = `ed25519:${sdk.toHex(await signer.sign(sdk.hash('syndic 2026 signed read v1', text)))}`;
  return api.post('/v1/bank-requests', { content, key, signature });
}
