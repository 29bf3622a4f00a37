// The explorer on the protected API and at the public listener, and the offline proof verifier.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Api } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { payment, save, search, shows, unique, visit } from './explorer-steps.ts';
import { browserTest, checkScreen, cli, network, newAccount, nodeCli, send } from './harness/index.ts';

async function paymentBetweenBanks() {
  const [payer, payee] = await Promise.all([
    newAccount({ label: unique('Payer '), funds: 77_700n }),
    newAccount({ label: unique('Payee '), institution: network.otherInstitution }),
  ]);
  const { id, height } = await send([payment(payer, payee, 1250n)], [payer.signer]);
  return { payer, payee, id, height };
}

async function signIn(page: Page, token: string): Promise<void> {
  await page.getByLabel('API token').fill(token);
  await page.getByRole('button', { name: 'Sign in' }).click();
}

browserTest('shows a token only its scope, and keeps it for one tab', async ({ open }) => {
  const { payer, payee, id, height } = await paymentBetweenBanks();
  const { page, context, newTab } = await open(`#account/${payee.account}`, { listener: 'protected' });
  await signIn(page, '令牌');
  await shows(page, 'does not accept this token');
  await signIn(page, '');
  await shows(page, 'Enter your token');
  await signIn(page, network.tokens.otherInstitution.slice(0, -1));
  await shows(page, 'does not accept this token');
  await checkScreen(page, 'explorer-sign-in');
  await signIn(page, ` Bearer ${network.tokens.otherInstitution} `);
  await shows(page, payee.label, '+€12.50');
  assert.match(await page.innerText('footer'), /Reader · CD/);

  await visit(page, `account/${payer.account}`, 'Your credential does not allow this');
  await checkScreen(page, 'explorer-outside-scope');
  const transaction = await visit(page, `transaction/${id}`, payer.account, '+€12.50', 'outside your scope');
  assert.ok(!transaction.includes('764.50') && !transaction.includes(payer.label));
  await page.getByRole('button', { name: 'Download proof' }).click();
  await shows(page, 'needs a credential with a wider scope');
  await checkScreen(page, 'explorer-scoped-transaction');
  await search(page, payer.label, 'Nothing found', 'in your scope');
  assert.doesNotMatch(await visit(page, 'accounts', 'Assets held'), /AB\d\d-/);
  assert.doesNotMatch(await visit(page, 'asset/EUR', /\d in your scope/), /AB\d\d-/);
  assert.doesNotMatch(await visit(page, 'node', 'Peers'), /Run audit|genesis|Address/);
  await visit(page, `transactions/${Number(height) + 1}:0`, 'in your scope', id.slice(0, 8));
  await visit(page, 'overview', 'Latest blocks');

  await page.reload();
  await shows(page, 'Latest blocks');
  assert.ok(!JSON.stringify(await context.storageState()).includes(network.tokens.otherInstitution));
  const tab = await newTab('');
  await shows(tab, 'API token');
  await tab.close();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await shows(page, 'API token');
  await page.reload();
  await shows(page, 'API token');
});

browserTest('lets an auditor audit, until the token is revoked', async ({ open }) => {
  const name = unique('auditor-');
  const token = await nodeCli('token', 'create', name, '--role', 'auditor');
  const { page } = await open('#node', { listener: 'protected', desktop: true });
  await signIn(page, token.trim());
  await shows(page, 'Run audit', 'Download genesis file');
  await nodeCli('token', 'revoke', name);
  assert.doesNotMatch(await shows(page, 'expired or was revoked', 'API token'), /Peers/);
});

browserTest('welcomes the public, also under a path prefix', async ({ open }) => {
  const { payer, id } = await paymentBetweenBanks();
  const { page } = await open('', { prefix: true });
  const refused: string[] = [];
  page.on('response', (response) => response.status() >= 400 && refused.push(response.url()));
  await shows(page, 'Example consortium', 'Network status', network.chain, /Supply/i);
  await checkScreen(page, 'explorer-public-en');
  const links = await page.locator('a.door').evaluateAll((all) => all.map((link) => (link as HTMLAnchorElement).href));
  assert.deepEqual(
    links,
    ['wallet', 'cashier', 'merchant', '#verify'].map((path) => `${network.prefixedUrl}/${path}`),
  );
  const menu = await page.getByRole('navigation', { name: 'Sections' }).getByRole('link').allInnerTexts();
  assert.deepEqual(menu, ['Overview', 'Assets', 'Vouchers', 'Market', 'Verify a proof']);

  assert.doesNotMatch(await search(page, id, 'Applied', 'Only the outcome is public'), /€|Download proof/);
  assert.doesNotMatch(await visit(page, 'asset/EUR', 'Euro'), /Holders/);
  await search(page, payer.label, 'Nothing found');
  await visit(page, 'market', 'Auctions');
  await visit(page, `account/${payer.account}`, 'not public');
  await checkScreen(page, 'explorer-public-private');
  await page.getByRole('button', { name: '中文' }).click();
  await visit(page, '', '网络状态', '卡包');
  await checkScreen(page, 'explorer-public-zh');
  assert.deepEqual(refused, []);
});

browserTest('verifies downloaded proofs without a network, and rejects changed ones', async ({ open }) => {
  const { payer, payee, id } = await paymentBetweenBanks();
  const member = (await open(`#transaction/${id}`, { listener: 'loopback' })).page;
  const receipt = await save(member, 'Download proof');
  await visit(member, 'node');
  const genesis = await save(member, 'Download genesis file');
  await visit(member, `account/${payee.account}`, payee.label);
  const balance = await save(member, 'Download proof');
  await member.close();
  const checkpointFile = join(network.directory, unique('checkpoint-'));
  await cli('checkpoint', checkpointFile, '--genesis', network.genesisFile);

  // The verifier needs no sign-in.
  const { page, setOffline } = await open('', { listener: 'protected' });
  await shows(page, 'API token');
  const choose = (label: string, content: string | Buffer): Promise<void> =>
    page
      .getByLabel(label)
      .setInputFiles({ name: 'file.json', mimeType: 'application/json', buffer: Buffer.from(content) });
  const [PROOF, ANCHOR] = ['Proof file', 'Genesis file or checkpoint'];
  const requests: string[] = [];
  // The browser fetches the tab's icon whenever it likes.
  page.on('request', (request) => request.url().endsWith('/icon.svg') || requests.push(request.url()));
  await page.getByRole('link', { name: 'Verify a proof' }).click();
  await choose(ANCHOR, genesis);
  await choose(PROOF, receipt);
  await shows(page, 'The proof is valid', id, payer.account, '−€12.50', '€764.50');
  await checkScreen(page, 'explorer-verify-valid');
  assert.deepEqual(requests, []);

  await setOffline(true);
  await choose(PROOF, Buffer.from(`\ufeff${balance}`, 'utf16le'));
  await shows(page, 'The proof is valid', payee.account, 'Available €12.50');
  await choose(PROOF, balance.replace('"available": "1250"', '"available": "991250"'));
  assert.doesNotMatch(await shows(page, 'The proof is not valid', 'The file was changed'), /€/);
  await checkScreen(page, 'explorer-verify-changed');
  const document = JSON.parse(receipt) as Api['ProofDocument'];
  const root = `${document.receipts_root.startsWith('0') ? '1' : '0'}${document.receipts_root.slice(1)}`;
  await choose(PROOF, receipt.replaceAll(document.receipts_root, root));
  await shows(page, 'The proof is not valid', 'did not sign it');
  await choose(PROOF, receipt.slice(0, 200));
  await shows(page, 'The file is damaged');

  await choose(PROOF, balance);
  await choose(ANCHOR, genesis.replace('Example consortium', 'Another consortium'));
  await shows(page, 'belongs to a different chain');
  await choose(ANCHOR, receipt);
  await shows(page, 'not a valid genesis file or checkpoint');
  await choose(ANCHOR, await readFile(checkpointFile));
  await shows(page, 'The proof is valid', '1,250 minor units of EUR');
  await page.getByRole('button', { name: '中文' }).click();
  await shows(page, '验证通过');
  await checkScreen(page, 'explorer-verify-zh');
});
