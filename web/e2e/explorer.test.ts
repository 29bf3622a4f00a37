// The explorer on the loopback API, which shows everything.
import assert from 'node:assert/strict';
import type { Api } from '@syndic/sdk';
import { objects } from './explorer-objects.ts';
import {
  edit,
  FORMULA,
  LONG,
  MARKUP,
  payment,
  RIGHT_TO_LEFT,
  save,
  scene,
  search,
  shows,
  unique,
  visit,
} from './explorer-steps.ts';
import { api, browserTest, checkScreen, eventually, network, newAccount, send } from './harness/index.ts';

const LOOPBACK = { listener: 'loopback' } as const;

/** Each screen's name and fragment, and what it must show in English and in Chinese. */
async function screens(): Promise<[string, string, (string | RegExp)[], (string | RegExp)[]][]> {
  const { alice, shop, references, paid, refused, voucher, clearing, proposal } = await scene();
  const { endToEndId } = references;
  return [
    ['overview', '', ['Latest blocks', 'Seconds between blocks', '4 / 4'], ['最新区块', '出块间隔']],
    ['blocks', `blocks/${Number(paid.height) + 1}`, ['Proposer', 'Bank AB'], ['出块机构']],
    ['block', `block/${paid.height}`, [paid.block ?? '', paid.id.slice(0, 8)], ['区块哈希', '转账']],
    [
      'transactions',
      `transactions/${paid.height}:${(paid.position ?? 0) + 1}`,
      [paid.id.slice(0, 8), '€42.50'],
      ['成功'],
    ],
    ['transaction', `transaction/${paid.id}`, [endToEndId, 'Catering', '−€42.50 €1,207.50', '+€42.50'], ['记账分录']],
    ['refusal', `transaction/${refused}`, ['Refused', 'insufficient funds', 'No funds moved'], ['余额不足']],
    ['payments', 'payments', ['Reference', '€'], ['付款方']],
    ['accounts', 'accounts', ['Assets held', 'Active'], ['持有资产数']],
    [
      'account',
      `account/${alice.account}`,
      [alice.label, 'EUR €1,207.50', endToEndId, 'Corner Café'],
      ['交易记录', '转账'],
    ],
    ['statement', `statement/${alice.account}`, ['Closing balance €1,207.50'], ['期末余额 €1,207.50']],
    ['assets', 'assets', ['EUR Euro Currency'], ['欧元 货币']],
    [
      'asset',
      `asset/${voucher}`,
      ['Coffee voucher', `${shop.account} Corner Café 100 “Coffee voucher” 100%`],
      ['持有人', '条款所列门店'],
    ],
    ['vouchers', 'vouchers', [`${voucher} Coffee voucher €5`], ['核销次数']],
    ['market', 'market', ['2 “Coffee voucher” €8.00', '3 “Coffee voucher” Ascending €9.00'], ['增价拍']],
    ['settlement', 'settlement', [`AB Bank AB 70.00 ${clearing}`, `430.00 ${clearing}`], ['资金缺口']],
    ['report', `report/${clearing}@1`, [`−30.00 ${clearing}`, `+30.00 ${clearing}`], ['第 1 场清算报告']],
    [
      'validators',
      'validators',
      [
        'CD Bank CD Voting',
        '4 / 4 a quorum',
        'Further failures tolerated 1',
        /GH Bank GH Voting [\d.,]+ ms/,
        'would elect 4',
      ],
      ['投票中', '还可容忍的故障数 1', '选出 4 个验证节点'],
    ],
    [
      'election',
      'election',
      ['would elect 4 validators for epoch', 'CD Bank CD Elected', 'Who delegates to whom', 'Fewest validators 4'],
      ['当选', '委托关系'],
    ],
    ['epochs', 'epochs', ['(current)', 'AB (1) CD (1) EF (1) GH (1)'], ['历届验证节点', '(当前)']],
    ['record', 'record', [/GH Bank GH Active Missed \d+ of [\d,]+ leader slots/], [/应出块 [\d,]+ 次/]],
    [
      'institution',
      'institution/CD',
      ['Bank CD', 'Vote key', 'Next election Elected', 'Last 30 days'],
      ['投票公钥', '近 30 天'],
    ],
    ['proposals', 'proposals', ['Set the stake of GH to 2 Change parameters Open'], ['将 GH 的权益调整为 2']],
    [
      'proposal',
      `proposal/${proposal}`,
      [
        MARKUP,
        'With 40.0% of the stake, GH could block any proposal alone',
        'EF 25.0% → 20.0%, GH 25.0% → 40.0%',
        'New value Stake 1 2',
        /Most validators \d+ 9/,
        'Bank AB In favour',
        'Bank CD Against',
        'Bank EF Not voted',
        'Not voted yet: EF, GH.',
      ],
      ['反对', '权益 1 2', '尚未投票：EF, GH。', '选出 4 个验证节点', '可单独否决任何提案'],
    ],
    ['node', 'node', [network.chain, '127.0.0.1:', 'Run audit'], ['对等节点']],
    ['search', `search/${endToEndId}`, [alice.account, '€42.50'], ['搜索结果', endToEndId]],
  ];
}

browserTest('shows every screen in English on a desktop', async ({ open }) => {
  const all = await screens();
  const { page } = await open('', { ...LOOPBACK, desktop: true });
  for (const [name, fragment, texts] of all) {
    await visit(page, fragment, ...texts);
    await checkScreen(page, `explorer-en-${name}`);
  }
  await page.getByRole('link', { name: 'This node' }).click();
  await page.getByRole('button', { name: 'Run audit' }).click();
  await shows(page, 'No inconsistency found');
  assert.equal(await page.title(), 'This node · Example consortium');
});

browserTest('shows every screen in Chinese on a phone', async ({ open }) => {
  const all = await screens();
  const { page } = await open('', { ...LOOPBACK, language: 'zh' });
  for (const [name, fragment, , texts] of all) {
    await visit(page, fragment, ...texts);
    await checkScreen(page, `explorer-zh-${name}`);
  }
  await page.getByRole('button', { name: 'English' }).click();
  await shows(page, 'Search results');
});

browserTest('has a screen for every kind of object, entirely in Chinese', async ({ open }) => {
  const { payer, payee, reference, hold, agreement, contract, payout, bond, bundle } = await objects();
  const { page } = await open('', { ...LOOPBACK, language: 'zh' });
  const parties = `${payer.account}/${payee.account}`;
  for (const [name, fragment, ...texts] of [
    ['reserved', `account/${payer.account}`, `预授权 ${reference}`, '€25.00', '€18.00', '签署合约'],
    ['holds', `objects/holds/${payer.account}`, '作为付款方', reference],
    ['mandates', `objects/mandates/${payer.account}`, '1001', '€20.00'],
    ['agreements', `objects/agreements/${payer.account}`, '二手自行车'],
    ['payouts', `objects/payouts/${payer.account}`, '已扣款 2 笔，共 2 笔'],
    ['approvals', `objects/approvals/${payer.account}`, '1002'],
    ['hold', hold, '仍预留 €25.00', '已扣款 €5.00'],
    ['mandate', `mandate/${parties}/1001`, '单笔限额 €20.00', '每月', '€7.00'],
    ['agreement', `agreement/${agreement}`, '二手自行车', '至少 1 方确认', '支付 €18.00'],
    ['contract', `contract/${contract}`, '待签署', '未签署', '€500.00', '€6.00'],
    ['payout', `payout/${payer.account}/${payout}`, '已扣款 2 笔，共 2 笔', '€3.00'],
    ['approval', `approval/${payer.account}/1002`, '待处理', '支付 €9.00'],
    ['distribution', `distribution/${bond}`, '每期每单位派付 €2.50', '每半年', '所需资金 €25.00'],
    ['bundle', bundle, '第 1 号支付包', '空包', 'Alice Byrne'],
  ] as const) {
    const shown = await visit(page, fragment, ...texts);
    // Hexadecimal ids and the test network's names are the only lower-case words that may remain.
    assert.doesNotMatch(shown.replace(/Bank|Alice Byrne|stamps|reward|[0-9a-f]{4,}/g, ''), /[a-z]{3}/, name);
    await checkScreen(page, `explorer-zh-${name}`);
  }
});

browserTest('explains what is reserved, and leads from a reference or a sentence to its object', async ({ open }) => {
  const { payer, payee, reference, captured, agreement, contract, bond } = await objects();
  const { page } = await open('', { ...LOOPBACK, desktop: true });
  // The hold reserves 25, the agreement 18, and the bond's first coupon 25.
  const account = await visit(page, `account/${payer.account}`, '€68.00', `Hold ${reference}`, 'Sign contract');
  // Only the account's key is shown in full.
  assert.doesNotMatch(account.replace(payer.signer.publicKey, ''), /[0-9a-f]{64}|\d{4}-\d\d-\d\dT/);
  assert.doesNotMatch(account, /Other reservation|not listed/);
  const reserved = page.getByRole('table', { name: 'What is reserved' });
  await reserved.getByRole('link', { name: agreement.slice(0, 8) }).click();
  await shows(page, 'Clause 1', `€18.00 from ${payer.account} to ${payee.account}`);

  await search(page, reference, 'Search results', 'Holds', '€30.00');
  await page.getByRole('table', { name: 'Holds' }).getByRole('link', { name: reference }).press('Enter');
  await shows(page, 'Still reserved €25.00');
  await search(page, contract, 'The most that the code can pay');

  // The instruction of a capture has no asset, so the sentence needs the hold.
  await visit(page, `transaction/${captured}`, `${payee.account} captures €5.00 of hold`, 'captured €5.00');
  await visit(page, `asset/${bond}`, 'Paid per unit on each date €2.50', '1 of 6');
  await visit(page, `run/${payer.account}/1003`, 'Order of a payment run', '€4.00');
  await checkScreen(page, 'explorer-en-run');
  await visit(page, `hold/${payer.account}/${payee.account}/other`, 'The ledger does not have this');
  await visit(page, 'bundle/EUR/AB', 'This address is not valid');
});

browserTest('keeps markup, right-to-left and long names as text, in the dark', async ({ open }) => {
  const { hostile, hostilePaid, hostileVoucher } = await scene();
  const { page } = await open('', { ...LOOPBACK, dark: true });
  for (const [name, fragment, ...texts] of [
    ['account', `account/${hostile.account}`, MARKUP, RIGHT_TO_LEFT, '€9,000,000,000,000.00'],
    ['transaction', `transaction/${hostilePaid.id}`, LONG + MARKUP],
    ['asset', `asset/${hostileVoucher}`, LONG, MARKUP],
    ['search', `search/${encodeURIComponent(MARKUP)}`, hostile.account],
  ] as const) {
    await visit(page, fragment, ...texts);
    await checkScreen(page, `explorer-dark-${name}`);
    assert.equal(await page.locator('img').count(), 0);
  }
});

browserTest('searches for everything in one box, and repairs or explains damaged links', async ({ open }) => {
  const { alice, shop, references, paid, voucher } = await scene();
  const { page } = await open('', LOOPBACK);
  await search(page, ` ${alice.account.toLowerCase()}。`, `Account ${alice.account}`);
  await search(page, `${paid.id.toUpperCase()}:0`, paid.id);
  await search(page, voucher.toLowerCase(), `Asset ${voucher}`);
  await search(page, references.order.id, 'Search results', shop.account, '€42.50');
  await search(page, alice.label.slice(2).toUpperCase(), 'Search results', alice.label);
  await search(page, 'AB12-1001', 'check digits do not match');
  await search(page, '? 100% /', 'Nothing found');
  await search(page, `#${paid.height}`, `Block ${Number(paid.height).toLocaleString('en-GB')}`);

  await visit(page, `/Account/${alice.account.toLowerCase()}?from=groupmessage`, alice.label);
  await visit(page, `transaction/${paid.id}).`, 'Catering');
  await visit(page, `transaction/${paid.id.slice(0, 40)}`, 'This address is not valid');
  await visit(page, 'block/99999999', 'does not have this block');
  await visit(page, 'account/%E0%A4', 'This address is not valid');
  await visit(page, `transaction/${'0'.repeat(64)}`, 'has not executed a transaction');
  await visit(page, 'constructor', 'This address is not valid');
});

browserTest('pages through transactions and history without a gap or a repeat', async ({ open }) => {
  const [payer, payee] = await Promise.all([newAccount({ funds: 1000n }), newAccount()]);
  const pay = (amount: bigint): ReturnType<typeof send> => send([payment(payer, payee, amount)], [payer.signer]);
  const sent = await Promise.all(Array.from({ length: 30 }, () => pay(1n)));
  const last = await pay(777n);
  sent.sort((one, other) => Number(other.height) - Number(one.height) || Number(other.position) - Number(one.position));
  const expected = sent.map(({ id }) => `#transaction/${id}`);
  const { page } = await open('', LOOPBACK);
  const listed: string[] = [];
  // Other tests' transactions can be in between.
  for (let next: string | null = `#transactions/${last.height}:0`; next !== null;) {
    await visit(page, next, 'Newest');
    const links = await page.locator('main a').evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
    listed.push(...links.filter((link) => expected.includes(link)));
    next =
      listed.length < expected.length ? await page.getByRole('link', { name: 'Older' }).getAttribute('href') : null;
  }
  assert.deepEqual(listed, expected);

  const path = { account: payee.account };
  const history = await api.get('/v1/accounts/{account}/history', { path, query: { limit: 1 } });
  assert.doesNotMatch(await visit(page, `account/${payee.account}@${history.next}`, '+€0.01'), /\+€7\.77/);
  await page.getByRole('link', { name: 'Newest' }).click();
  await shows(page, '+€7.77');
});

browserTest('makes a statement from all pages, with balances and without formulas', async ({ open }) => {
  const [payer, payee] = await Promise.all([newAccount({ funds: 100_000n }), newAccount()]);
  const batch = Array.from({ length: 60 }, () => payment(payer, payee, 101n));
  await Promise.all(Array.from({ length: 10 }, () => send(batch, [payer.signer])));
  await send([payment(payee, payer, 5n, { remittance: FORMULA, endToEndId: '@SUM(A1)' })], [payee.signer]);
  const { page } = await open(`#account/${payee.account}`, { ...LOOPBACK, desktop: true });
  await shows(page, '€605.95');
  await page.getByRole('link', { name: 'Statement' }).click();
  const choose = async (first: number, last: number): Promise<void> => {
    const day = (offset: number): string => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
    await page.getByLabel('First day').fill(day(first));
    await page.getByLabel('Last day').fill(day(last));
    await page.getByRole('button', { name: 'Show statement' }).click();
  };
  await choose(3, 4);
  await shows(page, 'Opening balance €605.95 Credits €0.00 Debits €0.00 Closing balance €605.95');
  await choose(-4, -3);
  await shows(page, 'no balance and no bookings');
  await choose(1, -1);
  await shows(page, 'must not be before the first day');
  await choose(-2, 2);
  await shows(page, 'Opening balance €0.00 Credits €606.00 Debits €0.05 Closing balance €605.95', '50 of 601');

  const rows = (await save(page, 'Download CSV')).trim().split('\r\n');
  assert.equal(rows.length, 604);
  assert.match(rows[0] ?? '', /^date,time,account,debit,credit,asset,balance,kind,/);
  assert.match(rows[1] ?? '', /,,,EUR,0\.00,opening-balance,/);
  assert.match(rows[601] ?? '', /,,1\.01,EUR,606\.00,transfer,/);
  const defused = `'@SUM(A1),,,"'=HYPERLINK(""x"",""pay, now"")"`;
  assert.ok(rows[602]?.includes(`,0.05,,EUR,605.95,transfer,${payer.account},${defused},`), rows[602]);
  assert.match(rows[603] ?? '', /,,,EUR,605\.95,closing-balance,/);

  await page.evaluate(() => {
    addEventListener(
      'beforeprint',
      () => (document.body.dataset.printed = `${document.querySelectorAll('tbody tr').length}`),
    );
  });
  await page.getByRole('button', { name: 'Print' }).click();
  await page.locator('body[data-printed="601"]').waitFor();
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('nav:visible, button:visible, input:visible').count(), 0);
});

browserTest('follows the chain, and survives a lost connection', async ({ open }) => {
  const [payer, payee] = await Promise.all([newAccount({ funds: 1000n }), newAccount()]);
  const { page, setOffline } = await open('', LOOPBACK);
  await shows(page, 'Latest blocks');
  await setOffline(true);
  await page.getByText('Connection lost').waitFor();
  await shows(page, 'Latest blocks');
  await checkScreen(page, 'explorer-offline');
  const remittance = unique('while offline ');
  const { height } = await send([payment(payer, payee, 250n, { remittance })], [payer.signer]);
  await setOffline(false);
  await page.getByText('Connection lost').waitFor({ state: 'hidden' });
  await eventually(async () => {
    const newest = await page.locator('.feed a').first().innerText();
    assert.ok(Number(newest.replace(/,/g, '')) >= Number(height));
  });

  await setOffline(true);
  await visit(page, `account/${payee.account}`, 'No connection');
  await setOffline(false);
  await shows(page, remittance);
  await send([payment(payer, payee, 100n)], [payer.signer]);
  await shows(page, '€3.50');
});

browserTest('shows the problems and warnings of a node', async ({ open }) => {
  const { page } = await open('', { ...LOOPBACK, desktop: true });
  const shownConditions = (): Promise<string[]> =>
    page
      .locator('[data-condition]')
      .evaluateAll((all) =>
        all.map((each) => `${each.getAttribute('data-condition')} ${each.getAttribute('data-verdict')}`),
      );
  await visit(page, 'node', 'Run audit');
  await eventually(async () => {
    const { verdict, conditions } = await api.get('/v1/health');
    const expected = conditions.filter((each) => each.verdict !== 'ok').map((each) => `${each.name} ${each.verdict}`);
    assert.deepEqual((await shownConditions()).sort(), expected.sort());
    assert.equal(await page.getByText('reports no problems').count(), verdict === 'ok' ? 1 : 0);
  });
  await visit(page, 'overview', 'Latest blocks');

  // Other tests need the validators, so this one edits the node's answers instead of stopping them.
  const faults = { is_synced: false, problem: 'no connected quorum' };
  await edit(page, '/v1/health', (): Api['HealthReport'] => ({
    verdict: 'failed',
    conditions: [
      { name: 'disk', verdict: 'warning', cause: 'the disk is nearly full', next_step: 'add space' },
      { name: 'seat', verdict: 'ok', cause: 'this machine votes for AB' },
      { name: 'later-name', verdict: 'unknown', cause: MARKUP, next_step: MARKUP },
      { name: 'link', subject: 'GH', verdict: 'failed', cause: 'not connected', next_step: 'check the firewalls' },
    ],
  }));
  await edit(page, '/v1/status', (status: Api['Status']) => ({
    ...status,
    ...faults,
    peers: status.peers.map((peer) => ({ ...peer, is_connected: peer.institution === 'CD' })),
  }));
  let lost = ['EF', 'GH'];
  await edit(page, '/v1/network', (report: Api['NetworkReport']) => ({
    ...report,
    members: report.members.map(({ institution, weight, ...link }) => ({
      ...(lost.includes(institution)
        ? { is_own: false, is_reachable: false, is_relayed: false, is_voting: false }
        : link),
      institution,
      weight,
    })),
    weight_reachable: String(4 - lost.length),
    is_quorum: lost.length < 2,
    failures_tolerated: 0,
  }));
  await page.reload();
  await shows(page, 'Failed: Link to a member · GH not connected 2 more conditions need attention', '2 / 4');
  await visit(page, 'validators', 'Too few validators are online', 'GH Bank GH Unreachable Not measured');
  lost = ['GH'];
  await shows(page, 'one more validator failure could halt it', '3 / 4 a quorum');
  await visit(page, 'node', 'Stalled', 'Warning: Disk space the disk is nearly full Next step: add space');
  await shows(page, `Unknown: later-name ${MARKUP} Next step: ${MARKUP}`);
  assert.deepEqual(await shownConditions(), ['link failed', 'later-name unknown', 'disk warning']);
  await checkScreen(page, 'explorer-node-problem');
  await page.route('**/v1/health', (route) => route.abort());
  assert.doesNotMatch(await shows(page, 'health is unknown'), /reports no problems|nearly full/);
});
