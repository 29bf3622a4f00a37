// The outcomes of a file's lines to another bank. The test gives the node's answers, to have a line in every state.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api } from '@syndic/sdk';
import { follow, isException } from '../app/treasury/file/outcomes.ts';
import type { Session } from '../app/treasury/session.ts';
import type { StoredFile } from '../app/treasury/wire.ts';

const [PAYER, PAYEE] = ['AB11-1001', 'CD23-2002'];

/** Whether the line repeats an order, the gateway's state, the node's status and returned sum, and the outcome. */
const CASES: [boolean, string, [string, string?] | undefined, string][] = [
  [false, 'sent', undefined, 'in-transit'],
  [false, 'settled', undefined, 'paid'],
  [false, 'returned', undefined, 'returned'],
  [false, 'returned', ['in-suspense'], 'in-suspense'],
  [false, 'settled', ['in-suspense'], 'in-suspense'],
  [false, 'settled', ['returned', '2'], 'partly-returned'],
  [true, 'sent', undefined, 'in-transit'],
  [true, 'settled', undefined, 'paid-before'],
  [true, 'returned', ['returned', '5'], 'returned'],
];

test('a debited line to another bank is paid only while it is settled', async () => {
  for (const [isRepeat, state, tracked, expected] of CASES) {
    const [status, returned] = tracked ?? [];
    const answers: Record<string, unknown> = {
      '/v1/gateway': { other_banks: ['CD'] },
      '/v1/orders': { transaction: 'a1', instruction: 1 },
      '/v1/outbound/{payment}': { state },
      '/v1/returned-payments': {
        payments: tracked ? [{ originator: PAYER, order: '1', amount: '5', status, returned }] : [],
      },
    };
    const get = (path: string) => Promise.resolve(answers[path]);
    const session = { account: PAYER, client: { get, find: get } } as unknown as Session;
    const result = isRepeat ? { status: 'refused', failure: { code: 'order_repeated' } } : { status: 'paid' };
    const line = { line: { order: '1', payee: PAYEE, amount: '5' }, payment: 'b2:1', ...result } as Api['StoredLine'];
    const { outcomes } = await follow(session, { header: { run: 'May' } } as StoredFile, [line], new Map());
    assert.deepEqual(
      outcomes.map((each) => [each.state, isException(each)]),
      [[expected, /returned|suspense/.test(expected)]],
    );
  }
});
