// The tables of holds, mandates and the ledger's other objects.
import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { isLimit, shortId } from '../../shared/sentences/parts.ts';
import { Text } from '../../shared/ui/index.ts';
import { approvalRoute, bundleRoute, holdRoute, mandateRoute, type StoredFile } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { Accounts, Deadline, Legs, ObjectLink, StatusBadge } from './objects.tsx';
import { Table } from './table.tsx';
import { AccountLink, Amount, InstitutionLink } from './values.tsx';
import { w } from '../words.ts';

export function HoldTable({ items }: { items: Api['Hold'][] }): VNode {
  return (
    <Table
      label={o.holds}
      items={items}
      empty={o.none}
      columns={[
        {
          head: w.reference,
          cell: ({ payer, payee, reference }) => (
            <ObjectLink route={holdRoute(payer, payee, reference)} name={reference} />
          ),
        },
        { head: o.payer, cell: ({ payer }) => <AccountLink account={payer} /> },
        { head: o.payee, cell: ({ payee }) => <AccountLink account={payee} /> },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
        { head: o.expires, cell: ({ expires }) => expires !== undefined && <Deadline time={expires} /> },
        {
          head: w.amount,
          isNumber: true,
          cell: ({ total, asset }) => asset !== undefined && <Amount units={total} asset={asset} />,
        },
      ]}
    />
  );
}

export function MandateTable({ items }: { items: Api['Mandate'][] }): VNode {
  return (
    <Table
      label={o.mandates}
      items={items}
      empty={o.none}
      columns={[
        {
          head: w.reference,
          cell: ({ payer, creditor, reference }) => (
            <ObjectLink route={mandateRoute(payer, creditor, reference)} name={reference} />
          ),
        },
        { head: o.payer, cell: ({ payer }) => <AccountLink account={payer} /> },
        { head: o.creditor, cell: ({ creditor }) => <AccountLink account={creditor} /> },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
        { head: o.each, isNumber: true, cell: ({ each, terms }) => <Amount units={each} asset={terms.asset} /> },
      ]}
    />
  );
}

interface SignedTableProps {
  place: 'agreement' | 'contract';
  items: (Api['Agreement'] | Api['Contract'])[];
}

export function SignedTable({ place, items }: SignedTableProps): VNode {
  return (
    <Table
      label={place === 'agreement' ? o.agreements : o.contracts}
      items={items}
      empty={o.none}
      columns={[
        {
          head: o.title,
          cell: ({ id, terms }) => <ObjectLink route={`${place}/${id}`} name={terms.title || shortId(id)} />,
        },
        { head: w.reference, cell: ({ terms }) => <Text>{terms.reference}</Text> },
        { head: o.parties, cell: ({ terms }) => <Accounts items={terms.parties} /> },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
      ]}
    />
  );
}

export function PayoutTable({ payer, items }: { payer: string; items: Api['Payout'][] }): VNode {
  return (
    <Table
      label={o.payouts}
      items={items}
      empty={o.none}
      columns={[
        { head: o.run, cell: ({ payout, run }) => <ObjectLink route={`payout/${payer}/${payout}`} name={run} /> },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
        { head: o.lines, cell: (payout) => o.paidLines(count(payout.paid), count(payout.count)) },
        { head: o.total, isNumber: true, cell: ({ totals }) => <Legs items={totals} /> },
      ]}
    />
  );
}

export function FileTable({ items }: { items: StoredFile[] }): VNode {
  return (
    <Table
      label={o.files}
      items={items}
      empty={o.none}
      columns={[
        {
          head: o.run,
          cell: ({ payout, header, collects }) => (
            <>
              <ObjectLink route={`payout/${header.payer}/${payout}`} name={header.run} />
              {collects && <div class="muted small">{o.debitFile}</div>}
            </>
          ),
        },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
        { head: o.lines, cell: ({ paid, header }) => o.paidLines(count(paid), count(header.count)) },
        { head: o.total, isNumber: true, cell: ({ header }) => <Legs items={header.totals} /> },
      ]}
    />
  );
}

export function StandingOrderTable({ items }: { items: Api['StandingOrder'][] }): VNode {
  return (
    <Table
      label={o['standing-orders']}
      items={items}
      empty={o.none}
      columns={[
        { head: w.reference, cell: ({ reference }) => <Text>{reference}</Text> },
        { head: o.payee, cell: ({ terms }) => <AccountLink account={terms.payee} /> },
        { head: o.next, cell: ({ next_due: due }) => isLimit(due) && dateTime(due) },
        { head: w.amount, isNumber: true, cell: ({ terms }) => <Amount units={terms.amount} asset={terms.asset} /> },
      ]}
    />
  );
}

export function ApprovalTable({ items }: { items: Api['ApprovalRequest'][] }): VNode {
  return (
    <Table
      label={o.approvals}
      items={items}
      empty={o.none}
      columns={[
        {
          head: w.reference,
          cell: ({ terms }) => (
            <ObjectLink route={approvalRoute(terms.owner, terms.reference)} name={terms.reference} />
          ),
        },
        { head: o.owner, cell: ({ terms }) => <Accounts items={[terms.owner]} /> },
        { head: o.note, cell: ({ terms }) => terms.note !== '' && <Text>{terms.note}</Text> },
        { head: w.status, cell: ({ status }) => <StatusBadge status={status} /> },
        { head: o.created, cell: ({ submitted }) => dateTime(submitted) },
      ]}
    />
  );
}

export function BundleTable({ items }: { items: Api['OpenBundle'][] }): VNode {
  return (
    <Table
      label={o.bundles}
      items={items}
      empty={o.none}
      columns={[
        {
          head: o.id,
          cell: ({ channel, sequence }) => <ObjectLink route={bundleRoute(channel, sequence)} name={sequence} />,
        },
        { head: w.from, cell: ({ channel }) => <InstitutionLink code={channel.from} /> },
        { head: w.to, cell: ({ channel }) => <InstitutionLink code={channel.to} /> },
        { head: o.expires, cell: ({ expires }) => dateTime(expires) },
        {
          head: o.total,
          isNumber: true,
          cell: ({ total, channel }) => <Amount units={total} asset={channel.currency} />,
        },
      ]}
    />
  );
}
