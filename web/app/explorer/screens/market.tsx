import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Text } from '../../shared/ui/index.ts';
import { Answer, Panel, Screen } from '../parts/layout.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Amount } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    offers: 'Swap offers',
    auctions: 'Auctions',
    gives: 'Offered',
    wants: 'In exchange for',
    seller: 'Seller',
    until: 'Open until',
    note: 'Note',
    lot: 'Lot',
    price: 'Minimum bid',
    left: 'Remaining',
    revealing: 'Revealing bids',
    english: 'Ascending',
    dutch: 'Descending',
    sealed: 'Sealed bid',
    'sealed-second-price': 'Sealed bid, second price',
    noOffers: 'No offers are open.',
    noAuctions: 'No auctions are running.',
  },
  {
    offers: '互换挂单',
    auctions: '拍卖',
    gives: '出让',
    wants: '换取',
    seller: '卖方',
    until: '截止时间',
    note: '备注',
    lot: '拍品',
    price: '最低出价',
    left: '剩余',
    revealing: '揭标中',
    english: '增价拍',
    dutch: '降价拍',
    sealed: '密封竞价',
    'sealed-second-price': '密封竞价（次高价成交）',
    noOffers: '暂无挂单。',
    noAuctions: '暂无进行中的拍卖。',
  },
);

function legs(all: Api['Leg'][]): VNode[] {
  return all.map(({ asset, amount }) => (
    <div key={asset}>
      <Amount units={amount} asset={asset} />
    </div>
  ));
}

export function Market(): VNode {
  const { client } = useSession();
  const found = useLoad(() => Promise.all([client.get('/v1/offers'), client.get('/v1/auctions')]), [client], {
    every: 10_000,
  });
  return (
    <Screen title={w.market}>
      <Answer of={found}>
        {([{ offers }, { auctions }]) => (
          <>
            <Panel title={t.offers}>
              <Table
                label={t.offers}
                items={offers}
                empty={t.noOffers}
                keyOf={({ offer }) => offer}
                columns={[
                  { head: t.gives, cell: ({ give }) => legs(give) },
                  { head: t.wants, cell: ({ want }) => legs(want) },
                  { head: t.left, cell: ({ left }) => legs(left) },
                  { head: t.seller, cell: ({ from }) => <AccountLink account={from} /> },
                  { head: t.note, cell: ({ note }) => note !== undefined && <Text>{note}</Text> },
                  { head: t.until, cell: ({ until }) => dateTime(until) },
                ]}
              />
            </Panel>
            <Panel title={t.auctions}>
              <Table
                label={t.auctions}
                items={auctions}
                empty={t.noAuctions}
                keyOf={({ auction }) => auction}
                columns={[
                  { head: t.lot, cell: ({ lot }) => legs([lot]) },
                  {
                    head: w.kind,
                    cell: ({ kind, status }) => (
                      <>
                        {t[kind]} {status === 'revealing' && <Badge>{t.revealing}</Badge>}
                      </>
                    ),
                  },
                  { head: t.price, cell: ({ least }) => legs([least]) },
                  { head: t.seller, cell: ({ from }) => <AccountLink account={from} /> },
                  { head: t.note, cell: ({ note }) => note !== undefined && <Text>{note}</Text> },
                  { head: t.until, cell: ({ until }) => dateTime(until) },
                ]}
              />
            </Panel>
          </>
        )}
      </Answer>
    </Screen>
  );
}
