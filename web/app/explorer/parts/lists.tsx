// The tables that several screens show.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count, dateTime, money, unitName } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { instructionsOf } from '../../shared/instructions.ts';
import { REFUSAL_TEXTS } from '../../shared/refusal-texts.ts';
import { refusalText } from '../../shared/refusals.ts';
import { Badge, Text } from '../../shared/ui/index.ts';
import { instructionName } from '../../shared/sentences/kinds.ts';
import { runRoute } from '../data/objects.ts';
import { w } from '../words.ts';
import { Table } from './table.tsx';
import {
  AccountLink,
  Age,
  Amount,
  AssetLink,
  BlockLink,
  InstitutionLink,
  StateBadge,
  TransactionLink,
} from './values.tsx';

const t = defineMessages(
  {
    noAccounts: 'No accounts to show.',
    noAssets: 'No assets have been created yet.',
    noPayments: 'No payments to show.',
    holdings: 'Assets held',
    opened: 'Opened',
    movement: 'Funds',
    endToEndId: 'End-to-end id',
    order: 'Order',
    run: 'Run',
    mandate: 'Mandate',
    reason: 'Reason code',
    returns: 'Returns',
    sealed: 'Encrypted details',
    currency: 'Currency',
    points: 'Points',
    voucher: 'Voucher',
    security: 'Security',
    postings: (number: number) => (number === 1 ? '1 posting' : `${number} postings`),
  },
  {
    noAccounts: '暂无账户。',
    noAssets: '尚未创建任何资产。',
    noPayments: '暂无支付记录。',
    holdings: '持有资产数',
    opened: '开户时间',
    movement: '资金变动',
    endToEndId: '端到端标识号',
    order: '订单号',
    run: '批次',
    mandate: '代扣协议',
    reason: '原因代码',
    returns: '原交易',
    sealed: '附言已加密',
    currency: '货币',
    points: '积分',
    voucher: '卡券',
    security: '证券',
    postings: (number) => `${number} 条分录`,
  },
);

export function assetKind({ kind, policy }: Api['Asset']): string {
  return policy?.terms.is_security === true ? t.security : t[kind];
}

/** A transaction's instructions, without those that only guard the others. */
export function mainInstructions(content: Api['TransactionContent'] | undefined): Api['InstructionFields'][] {
  const all = instructionsOf(content);
  const main = all.filter(({ kind }) => !['idempotency-key', 'idempotency-dated-key', 'require'].includes(kind));
  return main.length > 0 ? main : all;
}

export function kindsText({ content }: Api['TransactionStatus']): string | undefined {
  const names = [...new Set(mainInstructions(content).map(instructionName))];
  if (names.length === 0) return undefined;
  return names.slice(0, 2).join(' · ') + (names.length > 2 ? ` +${names.length - 2}` : '');
}

function Party({ account }: { account: string | undefined }): VNode {
  return account === undefined ? <>{w.issuance}</> : <AccountLink account={account} isBare />;
}

/** One line about the funds that a transaction moved. */
export function movementOf({ postings = [] }: Api['TransactionStatus']): ComponentChildren {
  const [first, second] = postings;
  if (first === undefined) return undefined;
  if (second === undefined) {
    const amount = <Amount units={first.amount} asset={first.asset} direction={first.direction} />;
    return (
      <span class="movement">
        {amount} <Party account={first.account} />
      </span>
    );
  }
  const isPair = first.asset === second.asset && first.amount === second.amount && first.direction !== second.direction;
  if (postings.length > 2 || !isPair) return t.postings(postings.length);
  const [debit, credit] = first.direction === 'debit' ? [first, second] : [second, first];
  return (
    <span class="movement">
      <Amount units={first.amount} asset={first.asset} />{' '}
      <span>
        <Party account={debit.account} /> → <Party account={credit.account} />
      </span>
    </span>
  );
}

export function TransactionTable({ items, empty }: { items: Api['TransactionStatus'][]; empty: string }): VNode {
  return (
    <Table
      label={w.transactions}
      items={items}
      empty={empty}
      keyOf={({ id }) => id}
      columns={[
        { head: w.transaction, cell: ({ id }) => <TransactionLink id={id} /> },
        { head: w.kind, cell: kindsText },
        { head: w.status, cell: ({ state }) => <StateBadge state={state} /> },
        { head: t.movement, cell: movementOf },
        { head: w.block, cell: ({ height }) => height !== undefined && <BlockLink height={height} /> },
        { head: w.time, cell: ({ time }) => time !== undefined && <Age time={time} /> },
      ]}
    />
  );
}

type Referenced = Partial<
  Pick<
    Api['Booking'],
    'remittance' | 'end_to_end_id' | 'order' | 'run' | 'mandate' | 'reason_code' | 'returns' | 'sealed'
  >
>;

/** A payment's remittance text and references; nothing if it has none. With `payer`, its run is a link. */
export function referencesOf(payment: Referenced, payer?: string): ComponentChildren {
  const code = payment.reason_code;
  const labelled: [string, string | undefined][] = [
    [t.endToEndId, payment.end_to_end_id],
    [t.order, payment.order],
    [t.run, payment.run],
    [t.mandate, payment.mandate],
    [
      t.reason,
      code !== undefined && Object.keys(REFUSAL_TEXTS).includes(code) ? refusalText({ code, message: '' }) : code,
    ],
  ];
  const lines = [
    payment.remittance !== undefined && (
      <div key="text">
        <Text>{payment.remittance}</Text>
      </div>
    ),
    payment.sealed !== undefined && (
      <div key="sealed">
        <Badge>{t.sealed}</Badge>
      </div>
    ),
    ...labelled.map(
      ([label, value]) =>
        value !== undefined &&
        value !== '' && (
          <div key={label} class="small">
            <span class="muted">{label}</span>{' '}
            {label === t.run && payer !== undefined ? (
              <a class="object-link" href={`#${runRoute(payer, value)}`}>
                <Text>{value}</Text>
              </a>
            ) : (
              <Text>{value}</Text>
            )}
          </div>
        ),
    ),
    payment.returns !== undefined && (
      <div key="returns" class="small">
        <span class="muted">{t.returns}</span> <TransactionLink id={payment.returns} />
      </div>
    ),
  ].filter((line) => line !== false);
  return lines.length === 0 ? undefined : lines;
}

function side(booking: Api['Booking'], direction: Api['Direction']): ComponentChildren {
  const account = booking.direction === direction ? booking.account : booking.counterparty;
  if (account !== undefined) return <AccountLink account={account} />;
  return booking.kind === 'issuance' && w.issuance;
}

/** The run of a direct debit is the creditor's, so only these kinds have a run of the payer. */
function runPayer({ kind, direction, account }: Api['Booking']): string | undefined {
  return direction === 'debit' && (kind === 'transfer' || kind === 'payout') ? account : undefined;
}

/** Bookings as payments from one account to another. */
export function PaymentTable({ items, isOneTransaction }: { items: Api['Booking'][]; isOneTransaction?: true }): VNode {
  return (
    <Table
      label={w.payments}
      items={items}
      empty={t.noPayments}
      columns={[
        !isOneTransaction && {
          head: w.transaction,
          cell: ({ payment, time }) => (
            <>
              <TransactionLink id={payment} />
              <div class="small muted unbroken">{dateTime(time)}</div>
            </>
          ),
        },
        { head: w.kind, cell: instructionName },
        { head: w.from, cell: (booking) => side(booking, 'debit') },
        { head: w.to, cell: (booking) => side(booking, 'credit') },
        { head: w.reference, cell: (booking) => referencesOf(booking, runPayer(booking)) },
        { head: w.amount, isNumber: true, cell: ({ amount, asset }) => <Amount units={amount} asset={asset} /> },
      ]}
    />
  );
}

export function AccountTable({ items }: { items: Api['Account'][] }): VNode {
  return (
    <Table
      label={w.accounts}
      items={items}
      empty={t.noAccounts}
      columns={[
        { head: w.account, cell: ({ account }) => <AccountLink account={account} isBare /> },
        { head: w.name, cell: ({ label }) => label !== '' && <Text>{label}</Text> },
        { head: w.status, cell: ({ status }) => <StateBadge state={status} /> },
        { head: t.opened, cell: ({ opened }) => dateTime(opened) },
        { head: t.holdings, isNumber: true, cell: ({ holdings }) => count(holdings) },
      ]}
    />
  );
}

export function AssetTable({ items }: { items: Api['Asset'][] }): VNode {
  return (
    <Table
      label={w.assets}
      items={items}
      empty={t.noAssets}
      columns={[
        { head: w.asset, cell: ({ asset }) => <AssetLink asset={asset} isBare /> },
        { head: w.name, cell: (asset) => <Text>{unitName(asset)}</Text> },
        { head: w.kind, cell: assetKind },
        { head: w.issuer, cell: ({ issuer }) => <InstitutionLink code={issuer} /> },
        { head: w.supply, isNumber: true, cell: (asset) => <span class="money">{money(asset.supply, asset)}</span> },
      ]}
    />
  );
}
