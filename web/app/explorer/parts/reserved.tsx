// What an account has reserved, entry by entry.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { scalar, valueAt } from '../../shared/sentences/parts.ts';
import { objectOf } from '../data/objects.ts';
import { loadBreakdown, type ReservedEntry } from '../data/reserved.ts';
import { o } from '../object-words.ts';
import { Answer, Panel } from './layout.tsx';
import { Deadline, ObjectLink } from './objects.tsx';
import { Table } from './table.tsx';
import { AccountLink, Amount } from './values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    title: 'What is reserved',
    purpose: 'Reserved for',
    'gift-return': 'Unclaimed gift or gift card',
    'voucher-withdraw': 'Presented voucher',
    'offer-return': 'Swap offer',
    'auction-settle': 'Auction lot or bid',
    'entitlement-claim': 'Unpaid coupons or principal',
    'firm-quote-expire': 'Firm quote',
    other: 'Other reservation',
    rest: 'Further reservations that are not listed',
  },
  {
    title: '预留明细',
    purpose: '用途',
    'gift-return': '待领取的红包、赠礼或礼品卡',
    'voucher-withdraw': '已出示的券码',
    'offer-return': '互换挂单',
    'auction-settle': '拍品或竞拍出价',
    'entitlement-claim': '待补领的本息',
    'firm-quote-expire': '确定报价',
    other: '其他预留',
    rest: '其余未列出的预留',
  },
);

const WITHOUT_SCREEN = [
  'gift-return',
  'voucher-withdraw',
  'offer-return',
  'auction-settle',
  'entitlement-claim',
  'firm-quote-expire',
  'rest',
] as const;

function purposeOf({ release }: ReservedEntry): ComponentChildren {
  const object = objectOf(release);
  if (object === undefined) return t[WITHOUT_SCREEN.find((kind) => kind === release.kind) ?? 'other'];
  const payee = scalar(valueAt(release, 'payee'));
  return (
    <>
      {o[object.place]} <ObjectLink route={object.route} name={object.name} />
      {payee !== '' && (
        <div class="small">
          <span class="muted">{o.payee}</span> <AccountLink account={payee} />
        </div>
      )}
    </>
  );
}

export function Reserved({ account, balances }: { account: string; balances: Api['Balance'][] }): VNode | null {
  const { client } = useSession();
  const reserved = balances.filter(({ held }) => held !== '0');
  // The node reads through all reservations for this, so it is asked again only when a sum changes.
  const sums = reserved.map(({ asset, held }) => `${held} ${asset}`).join();
  const found = useLoad(
    async () => (sums === '' ? undefined : loadBreakdown(client, account, reserved)),
    [client, account, sums],
  );
  if (sums === '') return null;
  const rows = [
    ...(found.data?.entries ?? []),
    ...(found.data?.rest ?? []).map((leg): ReservedEntry => ({ ...leg, release: { kind: 'rest' }, until: undefined })),
  ];
  return (
    <Panel title={t.title}>
      <Answer of={found}>
        {() => (
          <Table
            label={t.title}
            items={rows}
            empty={o.none}
            columns={[
              { head: t.purpose, cell: purposeOf },
              { head: o.expires, cell: ({ until }) => until !== undefined && <Deadline time={until} /> },
              { head: w.amount, isNumber: true, cell: ({ amount, asset }) => <Amount units={amount} asset={asset} /> },
            ]}
          />
        )}
      </Answer>
    </Panel>
  );
}
