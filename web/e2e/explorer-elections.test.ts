// Elections, validator records and the state of the network. Other tests need the shared network's validators, and
// its epochs last an hour, so failures and a month of history are edits of the node's answers.
import assert from 'node:assert/strict';
import type { Api } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { edit, MARKUP, shows, visit } from './explorer-steps.ts';
import { browserTest, checkScreen, network, newAccount, operator, send } from './harness/index.ts';
import { startTest } from './start-steps.ts';

const PORT_OFFSET = 70;
const LOOPBACK = { listener: 'loopback' } as const;
const HOUR = 3_600_000;
const TOO_FEW = 'only 3 candidates are ready and have stake delegated to them, and 4 are needed';
const EVIDENCE = 'e'.repeat(64);

startTest(
  'reports no lost quorum and no election on a development node',
  async (open, start) => {
    const { page } = await open((await start()).url, { desktop: true });
    for (const [fragment, ...texts] of [
      ['overview', 'Validators online 4 / 4'],
      ['validators', 'one process signs for all validators', 'holds no elections'],
      ['election', 'holds no elections', 'Who delegates to whom'],
      ['record', 'cannot be shown by day'],
      ['epochs', '0 (current)', 'No end'],
      ['node', 'reports no problems'],
    ] as const) {
      const shown = await visit(page, fragment, ...texts);
      assert.doesNotMatch(shown, /No block can be finalized|not a quorum|no quorum|Unreachable|Not voting/i);
    }
  },
  PORT_OFFSET,
);

browserTest('says why an election would fail and why candidates are left out', async ({ open }) => {
  const { page } = await open('#verify', LOOPBACK);
  await edit(page, '/v1/election', (election: Api['TrialElection']) => ({
    ...election,
    validators: election.validators.slice(0, 3).map((seat) => ({ ...seat, is_heard: seat.institution === 'AB' })),
    weight_heard: '1',
    weight_total: '3',
    is_quorum: false,
    sitting_go_on: true,
    failure: TOO_FEW,
    left_out: [{ institution: 'GH', reason: 'barred', advice: `lift the ban ${MARKUP}` }],
  }));
  await edit(page, '/v1/institutions', ({ institutions }: Api['InstitutionList']) => ({
    institutions: institutions.map((member) => ({
      ...member,
      ...(member.code === 'GH' && { name: MARKUP, barred_by: EVIDENCE, approvals: ['AB', 'CD'], stake: '30' }),
      ...(member.code === 'EF' && { status: 'suspended', approvals: ['CD'], stake: '500' }),
    })),
  }));
  await edit(page, '/v1/validators', (set: Api['ValidatorList']) => ({ ...set, not_leading: ['CD'] }));
  await visit(
    page,
    'election',
    'would fail, and the current validators would stay in place. Reason: only 3 candidates are ready',
    'Not connected to this node: CD, EF.',
    'would have no quorum: their voting weight online is 1 of 3',
    // The stake of the suspended EF does not count.
    /CD Bank CD Stays in place Unreachable (\w\w )*GH 3\d /,
    `GH ${MARKUP} Banned lift the ban ${MARKUP}`,
  );
  assert.equal(await page.locator(`.reasons a[href="#transaction/${EVIDENCE}"]`).count(), 1);
  assert.equal(await page.locator('img').count(), 0);
  await checkScreen(page, 'explorer-election-failing');
  await visit(page, 'institution/GH', 'Next election Banned lift the ban', 'Banned for signing conflicting messages');
  await visit(page, 'validators', /CD Bank CD Voting 1 25% Declined its leader slots/, 'would fail');
  const past = [1000, 999, 998, 997].map((number) => ({
    ...epochAt(number, HOUR),
    ...([999, 998].includes(number) && { election_failure: TOO_FEW }),
  }));
  await edit(page, '/v1/epochs?*', () => ({ epochs: past }));
  const shown = await visit(page, 'epochs', /998–999 .*Election failed, .* only 3 candidates are ready.* 997 /);
  assert.equal(shown.split('Election failed').length, 2);
  await checkScreen(page, 'explorer-epochs-failed');
  await page.getByRole('button', { name: '中文' }).click();
  await shows(page, '选举失败，验证节点留任：已就绪且获得权益委托的候选节点只有 3 个，至少需要 4 个');
  await checkScreen(page, 'explorer-epochs-failed-zh');
  await visit(page, 'election', '选举将失败', '候选节点只有 3 个，至少需要 4 个', 'CD 银行', '因冲突签名被封禁', '其权益不计入');
});

browserTest('lists the validators’ declarations that they are ready only on request', async ({ open }) => {
  const { page } = await open('#verify', { ...LOOPBACK, language: 'zh' });
  const { id } = await send([{ type: 'Sponsor', by: network.institution, accounts: 10_000 }], [await operator()]);
  await newAccount();
  const ready = { kind: 'ready', institution: 'AB', epoch: '0', protocol: 7 };
  await edit(page, `/v1/transactions/${id}`, (status: Api['TransactionStatus']) => ({
    ...status,
    content: { instructions: [ready] },
  }));
  const row = page.locator(`a[href="#transaction/${id}"]`);
  await visit(page, 'transactions', '成功');
  assert.equal(await row.count(), 0);
  await checkScreen(page, 'explorer-transactions-routine');
  await page.getByLabel('同时显示“节点就绪”').check();
  await row.waitFor();
});

browserTest('says that a replica cannot tell who is online', async ({ open }) => {
  const { page } = await open('#verify', LOOPBACK);
  await page.route(/\/v1\/(election|network)$/, (route) =>
    route.fulfill({
      status: 404,
      contentType: 'application/problem+json',
      json: { code: 'not-found', status: 404, title: 'Not found', detail: 'this node is a replica' },
    }),
  );
  const shown = await visit(page, 'validators', 'replica and has no links', 'replica and cannot tell', 'CD Bank CD');
  assert.doesNotMatch(shown, /Unreachable|Voting|quorum|Not found/);
  assert.doesNotMatch(await visit(page, 'election', 'replica and cannot tell', 'Who delegates to whom'), /Elected/);
  await visit(page, 'overview', 'a replica cannot tell');
});

/** Epoch 999 ended at noon UTC on the browser's yesterday, and epoch 1,000 is the current one. */
function epochAt(number: number, length: number): Api['EpochRecord'] {
  const today = new Date().toLocaleDateString('sv', { timeZone: 'Europe/Dublin' });
  const noon = Date.parse(`${today}T12:00Z`) - 24 * HOUR;
  const isJailed = number > 900 && number <= 960;
  const seat = (institution: string): Api['EpochSeat'] => {
    const missed = institution === 'GH' && number === 900 ? '40' : '0';
    return { institution, weight: '1', ...(number >= 400 && { views_led: '100', views_missed: missed }) };
  };
  return {
    epoch: String(number),
    protocol: 5,
    first_height: String(number * 400 + 1),
    ...(number < 1000 && { last_height: String(number * 400 + 400) }),
    ends: String(number < 1000 ? noon - (999 - number) * length : Date.now() + HOUR),
    validators: ['AB', 'CD', 'EF', ...(isJailed ? [] : ['GH'])].map(seat),
    jailed: isJailed ? [{ institution: 'GH', since: '900' }] : [],
  };
}

/** Serves pages of at most `size` epochs. Returns the cursors that the page has asked for. */
async function serveEpochs(page: Page, length: number, size: number): Promise<number[]> {
  const asked: number[] = [];
  await page.route(/\/v1\/epochs\b/, (route) => {
    const query = new URL(route.request().url()).searchParams;
    const before = Number(query.get('before') ?? 1001);
    const oldest = Math.max(0, before - Math.min(size, Number(query.get('limit'))));
    const epochs = Array.from({ length: before - oldest }, (_, index) => epochAt(before - 1 - index, length));
    asked.push(before);
    return route.fulfill({ json: { epochs, ...(oldest > 0 && { next: String(oldest) }) } });
  });
  return asked;
}

browserTest('charts 30 days, and does not take missing blocks for a perfect record', async ({ open }) => {
  const { page } = await open('#verify', { ...LOOPBACK, desktop: true });
  const asked = await serveEpochs(page, HOUR, 200);
  const shown = await visit(
    page,
    'record',
    // Dublin's midnight is that of UTC, or an hour earlier.
    /Epochs 31[56] to 1,000\./,
    /Missed 40 of 54,100 leader slots\. This node lacks the blocks of 8[45] epochs, which are not counted\. Jailed for 60/,
    'Jailed in epoch 900 for missed leader slots, and released after epoch 960',
  );
  assert.doesNotMatch(shown, /Fewer than 30 days/);
  assert.deepEqual(asked, [1001, 801, 601, 401]);
  const chart = page.getByRole('img', { name: /^Leader slots of GH by day: Validator in 62[56] of 68[56] epochs/ });
  const marks = (name: string): Promise<number> => chart.locator(`rect.${name}`).count();
  assert.deepEqual(await Promise.all(['day', 'uncounted', 'missed', 'jailed'].map(marks)), [30, 4, 1, 3]);
  assert.equal(await chart.locator('g:has(.uncounted) .produced').count(), 0);
  // GH had a seat in 3 epochs of the day of its release, and missed nothing in them.
  const heights = await chart
    .locator('.produced')
    .evaluateAll((bars) => bars.map((bar) => bar.getBoundingClientRect().height));
  assert.ok(Math.min(...heights) < Math.max(...heights) / 4);
  await page.getByText('Show as a table').last().click();
  assert.equal(await page.getByRole('table', { name: 'Leader slots of GH by day' }).getByRole('row').count(), 31);
  await checkScreen(page, 'explorer-record-month');

  await visit(page, 'epochs', /961–1,000 \(current\).* Joined: GH Released: GH/, /901–960 .* Left: GH Jailed: GH/);
  await shows(page, 'GH (40 / 15,000)');
  await page.getByRole('link', { name: 'Older' }).click();
  await shows(page, '501–750');
  await visit(page, 'epochs/300', '50–299', 'Not counted: this node lacks the blocks');

  const short = await serveEpochs(page, 5000, 10);
  await visit(page, 'record', 'Epochs 801 to 1,000.', 'Fewer than 30 days are shown');
  assert.equal(short.length, 20);
});
