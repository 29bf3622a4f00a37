// The first tab: balances, the main actions and the cards.
import type { JSX } from 'preact';
import { money, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Empty, Icon, Row, Text } from '../shared/ui/index.ts';
import { storedApplication } from './application.ts';
import { ApplicationStatus } from './apply.tsx';
import type { Holding } from './assets.ts';
import { isBackedUp } from './backup.tsx';
import { HeldCard } from './card.tsx';
import { LostRequests } from './cash-list.tsx';
import { useWallet } from './context.ts';
import { useOtherCards } from './other-cards.tsx';
import { PointsTiles } from './points-tiles.tsx';
import { ConsentOffer } from './recovery-consent.tsx';
import { hrefOf, Tab } from './screen.tsx';
import { Trades } from './trades.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    overview: 'Balances',
    noMoney: 'No balance yet',
    reservedPart: (sum: string) => `${sum} reserved`,
    frozen: 'frozen',
    scan: 'Scan',
    pay: 'Pay',
    send: 'Send',
    more: 'More',
    receive: 'Receive',
    packet: 'Red packet',
    reserved: 'Reserved',
    reservedHint: 'Gifts, codes, offers and bids',
    backup: 'Back up your wallet',
    backupHint: 'Only this browser has its key',
    cards: 'Cards and vouchers',
    noCards: 'No cards yet',
    noCardsHint: 'Vouchers that you claim from a shop or a friend appear here.',
    expired: (count: number) => `Expired (${count})`,
  },
  {
    overview: '余额',
    noMoney: '暂无余额',
    reservedPart: (sum) => `另有 ${sum} 占用中`,
    frozen: '已冻结',
    scan: '扫一扫',
    pay: '付款',
    send: '转账',
    more: '更多',
    receive: '收款',
    packet: '发红包',
    reserved: '进行中',
    reservedHint: '红包、转赠、券码、交换和出价',
    backup: '备份卡包',
    backupHint: '未备份，换手机后将无法找回',
    cards: '我的卡券',
    noCards: '还没有卡券',
    noCardsHint: '从商家或好友那里领到的卡券会放在这里。',
    expired: (count) => `已过期（${count}）`,
  },
);

const expiryOf = (holding: Holding) => Number(holding.voucher?.terms.until);

function Balance({ holding }: { holding: Holding }): JSX.Element {
  return (
    <p class="wallet-balance">
      <strong>{money(holding.available, holding)}</strong>
      <span>
        <Text>{unitName(holding)}</Text>
        {holding.held > 0n && ` · ${t.reservedPart(money(holding.held, holding))}`}
        {holding.isFrozen && ` · ${t.frozen}`}
      </span>
    </p>
  );
}

export function Home(): JSX.Element {
  const { account, client, identity, label, holdings, reservations, go, reopen } = useWallet();
  // A gift can open another account for the key while its recovery waits.
  const application = useLoad(() => storedApplication(identity.publicKey), []).data;
  const backedUp = useLoad(() => isBackedUp(identity.publicKey), []);
  const others = useOtherCards();
  const balances = holdings.filter(({ voucher, kind }) => !voucher && kind !== 'points');
  const cards = holdings.filter((holding) => holding.voucher).sort((left, right) => expiryOf(left) - expiryOf(right));
  const expired = cards.filter((card) => expiryOf(card) <= ledgerNow());
  const usable = cards.filter((card) => !expired.includes(card));
  const actions = [
    ['scan', 'scan', t.scan],
    ['payment-code', 'qr', t.pay],
    ['pay', 'send', t.send],
  ] as const;
  const more = [
    ['receive', 'receive', t.receive],
    ['packet', 'packet', t.packet],
    ['top-up', 'plus', words.topUp],
    ['pay-out', 'bank', words.payOut],
  ] as const;
  const cardOf = (holding: Holding) => (
    <HeldCard
      key={holding.asset}
      holding={holding}
      compact
      onClick={() => {
        go(`card/${holding.asset}`);
      }}
    />
  );

  return (
    <Tab id="" title={words.wallet}>
      <LostRequests account={account} client={client} />
      <section class="wallet-hero" aria-label={t.overview}>
        <p class="wallet-owner">
          {label && (
            <span class="wallet-one-line">
              <Text>{label}</Text>
            </span>
          )}
          <span>{account}</span>
        </p>
        {balances.length === 0 && <p>{t.noMoney}</p>}
        {balances.map((holding) => (
          <Balance key={holding.asset} holding={holding} />
        ))}
        <div class="wallet-actions">
          {actions.map(([route, icon, text]) => (
            <a key={route} href={hrefOf(route)}>
              <Icon name={icon} />
              {text}
            </a>
          ))}
        </div>
      </section>
      {application?.kind === 'recovery' && (
        <ApplicationStatus identity={identity} application={application} onEnded={reopen} />
      )}
      <PointsTiles />
      {backedUp.data === false && (
        <ul class="list">
          <Row icon="key" title={t.backup} detail={t.backupHint} href={hrefOf('backup')} />
        </ul>
      )}
      <h2>{t.cards}</h2>
      {usable.map(cardOf)}
      {others.cards}
      {usable.length + others.cards.length === 0 && (
        <Empty icon="card" title={t.noCards}>
          {t.noCardsHint}
        </Empty>
      )}
      {expired.length > 0 && (
        <details>
          <summary>{t.expired(expired.length)}</summary>
          <div class="stack">{expired.map(cardOf)}</div>
        </details>
      )}
      {others.footer}
      <Trades />
      <ConsentOffer />
      <h2>{t.more}</h2>
      <ul class="list">
        {reservations.length > 0 && (
          <Row
            icon="clock"
            title={t.reserved}
            detail={t.reservedHint}
            value={String(reservations.length)}
            href={hrefOf('reserved')}
          />
        )}
        {more.map(([route, icon, text]) => (
          <Row key={route} icon={icon} title={text} href={hrefOf(route)} />
        ))}
      </ul>
    </Tab>
  );
}
