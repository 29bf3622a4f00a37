// Steps on the treasury page, in either language.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { activate, api, chooseFile, enterText, eventually, type Holder, send } from './harness/index.ts';

export const openRequests = async (owner: string) =>
  (await api.get('/v1/approvals', { query: { owner, open: true } })).requests;

/** Makes `officers` signers of the firm beside its own key, of whom two must sign. */
export async function share(firm: Holder, officers: Holder[]): Promise<void> {
  const keys = [firm, ...officers].map(({ signer }) => ({ key: signer.publicKey, weight: 1 }));
  await send([{ type: 'AccountSetKeys', account: firm.account, keys: { threshold: 2, keys } }], [firm.signer]);
}

export const pressInDialog = async (page: Page, name: RegExp): Promise<void> => {
  await activate(page.getByRole('dialog').getByRole('button', { name }));
  await page.getByRole('dialog').waitFor({ state: 'detached' });
};

const SUBMIT = /^(Submit for approval|提交审批)$/;

export const openTab = (page: Page, name: RegExp): Promise<void> =>
  activate(page.getByRole('navigation').getByRole('button', { name }));

export async function signInWithKeyFile(page: Page, account: string, { keyFile }: Holder): Promise<void> {
  await enterText(page.getByLabel(/^(Account|账号)$/), account);
  await page.getByLabel(/^(Key file|密钥文件)$/).setInputFiles(keyFile);
  await page.getByRole('navigation').waitFor();
}

/** Creates a key for an account, and returns the code with which a signer adds it. */
export async function createSignerKey(page: Page, account: string): Promise<string> {
  await enterText(page.getByLabel(/^(Account|账号)$/), account);
  await activate(page.getByRole('button', { name: /Create a key|创建密钥/ }));
  return page.getByLabel(/Your signer code|你的加入码/).inputValue();
}

/** Proposes a new signer, with two signatures needed. It ends at the request. */
export async function proposeSigner(page: Page, code: string, name: string): Promise<void> {
  await openTab(page, /Signers|签署人/);
  await enterText(page.getByLabel(/Code of a new signer|新签署人的加入码/), code);
  await enterText(page.getByLabel(/Name of the new signer|新签署人姓名/), name);
  await activate(page.getByRole('button', { name: /^(Review|下一步)$/ }));
  await pressInDialog(page, SUBMIT);
}

/** A pain.001 file needs no run. */
export async function uploadFile(page: Page, content: string, run?: string): Promise<void> {
  await openTab(page, /Files|批量付款/);
  await activate(page.getByRole('button', { name: /Upload a file|上传文件/ }));
  const file = { name: 'payroll', mimeType: 'text/plain', buffer: Buffer.from(content) };
  await chooseFile(page.getByLabel(/^(Payment file|付款文件)$/), file);
  if (run !== undefined) await enterText(page.getByLabel(/^(Run|批次号)$/), run);
}

export async function checkUpload(page: Page): Promise<void> {
  await activate(page.getByRole('button', { name: /Check the file|校验文件/ }));
  await page.getByRole('table').first().waitFor();
}

/** Chooses a file and has it checked, with the declaration that is saved or proposed unless `pays` names a kind. */
export async function checkFile(page: Page, content: string, run?: string, pays?: string): Promise<void> {
  await uploadFile(page, content, run);
  if (pays !== undefined) await page.getByLabel(/Each row pays|每行支付的是/).selectOption(pays);
  await checkUpload(page);
}

/** Waits until the rows of the preview or the review have these states. */
export const hasStates = (page: Page, ...states: string[]): Promise<void> =>
  eventually(async () => assert.deepEqual(await page.locator('td .badge').allInnerTexts(), states));

/** Submits the checked file. It ends at the request. */
export async function submitFile(page: Page): Promise<void> {
  await activate(page.getByRole('button', { name: SUBMIT }));
  await pressInDialog(page, SUBMIT);
}

/** Opens the confirmation of the request or agreement on the screen, and returns its text. */
export async function askToSign(page: Page): Promise<string> {
  await activate(page.getByRole('button', { name: /^(Sign|签署)$/ }));
  return page.getByRole('dialog').innerText();
}

export const confirmSignature = (page: Page): Promise<void> =>
  pressInDialog(page, /^(Sign|Sign and (pay|collect)|Confirm|签署|签署并[付收]款|确认|确定)$/);

export async function sign(page: Page): Promise<string> {
  const text = await askToSign(page);
  await confirmSignature(page);
  return text;
}
