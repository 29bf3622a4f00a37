// Everything that holds back some of the wallet's balance, with a way to each.
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Empty, ErrorNotice, Row, Text } from '../shared/ui/index.ts';
import { routeOn } from '../shared/voucher-keys.ts';
import { sumsText } from './assets.ts';
import { useWallet } from './context.ts';
import type { Reservation } from './reservations.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Reserved',
    hint: 'These still belong to you, but you cannot spend them until they end or you take them back.',
    none: 'Nothing is reserved',
    gift: 'Unclaimed gift',
    code: 'Code for the till',
    offer: 'On offer',
    auction: 'At auction',
    bid: (lot: string) => `Your bid for ${lot}`,
    deposit: (lot: string) => `Deposit of your sealed bid for ${lot}`,
    agreement: 'Agreement',
    hold: 'Reserved payment',
    other: 'Other reservation',
    until: (time: string) => `until ${time}`,
    codeEnds: 'The code stops working.',
  },
  {
    title: '进行中',
    hint: '以下内容仍归你所有，但在结束或撤回前不能另作他用。',
    none: '没有进行中的事项',
    gift: '待领取',
    code: '待核销',
    offer: '在售',
    auction: '拍卖中',
    bid: (lot) => `竞拍 ${lot} 的出价`,
    deposit: (lot) => `竞拍 ${lot} 的保证金`,
    agreement: '协议',
    hold: '预授权',
    other: '其他占用',
    until: (time) => `${time} 截止`,
    codeEnds: '撤回后券码立即失效。',
  },
);

const ICONS = {
  gift: 'gift',
  code: 'qr',
  offer: 'swap',
  auction: 'tag',
  agreement: 'list',
  hold: 'lock',
  other: 'lock',
} as const;

export function Reserved(): JSX.Element {
  const { reservations, reservationsError } = useWallet();
  return (
    <Screen title={t.title}>
      <ErrorNotice error={reservationsError} />
      {reservations.length > 0 && <p class="muted">{t.hint}</p>}
      {reservations.length === 0 && !reservationsError && <Empty icon="clock" title={t.none} />}
      <ul class="list">
        {reservations.map((reservation) => (
          <ReservedRow key={reservation.id} {...reservation} />
        ))}
      </ul>
    </Screen>
  );
}

function ReservedRow({ kind, id, until, sums, note, auction, lot }: Reservation): JSX.Element {
  const { account, on, review } = useWallet();
  const title = sums.length > 0 ? sumsText(sums) : t[kind];
  const purpose = lot ? (auction?.best_by === account ? t.bid : t.deposit)(sumsText([lot])) : t[kind];
  const detail = [sums.length > 0 && purpose, note, t.until(dateTime(until))].filter(Boolean).join(' · ');
  const route = routeOn(on, account, `${kind}/${kind === 'code' ? until : id}`);
  const link = kind === 'other' || kind === 'hold' ? {} : { href: hrefOf(route) };
  // A code that another program made has no screen here, so the list itself can take it back.
  const withdraw = () => {
    review({
      id: `withdraw:${id}`,
      title: words.takeBack,
      confirm: words.takeBack,
      details: <p class="muted">{t.codeEnds}</p>,
      receipt: { result: 'takenBack', amount: title, next: 'reserved' },
      instructions: [{ type: 'VoucherWithdraw', code: id }],
    });
  };
  return (
    <Row icon={ICONS[kind]} title={<Text>{title}</Text>} detail={<Text>{detail}</Text>} {...link}>
      {kind === 'code' && (
        <Button kind="quiet" small onClick={withdraw}>
          {words.takeBack}
        </Button>
      )}
    </Row>
  );
}
