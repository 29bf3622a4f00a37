// One card, with what its holder can do with it.
import type { JSX } from 'preact';
import { type Load, useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isConnected, ledgerNow } from '../shared/ledger.ts';
import type { Availability } from '../shared/ui/availability.tsx';
import { Button, Empty, Notice, Row } from '../shared/ui/index.ts';
import { routeOn } from '../shared/voucher-keys.ts';
import { isExpired } from '../shared/voucher.ts';
import { availableOf, cardSize, type Holding, shortSumText } from './assets.ts';
import { CheckedCard, useAvailability } from './availability.tsx';
import { presentIntent } from './code.tsx';
import { useWallet } from './context.ts';
import { codeFor } from './reservations.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Card details',
    gone: 'This card is not in your wallet',
    expired: 'Expired',
    frozen: 'Frozen',
    reserved: 'Reserved',
    showing: 'In use',
    use: 'Use at the till',
    showAgain: 'Show the code again',
    give: 'Forward as a gift',
    packet: 'Share in a red packet',
    transfer: 'Send to an account',
    swap: 'Offer a swap',
    auction: 'Sell by auction',
    notTransferable: 'This card cannot be passed on.',
    elsewhere: 'The shop’s bank keeps this card, without your account number. It cannot be swapped or auctioned.',
  },
  {
    title: '卡券详情',
    gone: '卡包里没有这张卡券',
    expired: '已过期',
    frozen: '已冻结',
    reserved: '占用中',
    showing: '待核销',
    use: '立即使用',
    showAgain: '查看券码',
    give: '转赠好友',
    packet: '装进红包',
    transfer: '转到指定账户',
    swap: '发布交换',
    auction: '发起拍卖',
    notTransferable: '此卡券不可转赠。',
    elsewhere: '此卡券由商家的开户银行保管，不关联你的账号，不能交换或拍卖。',
  },
);

interface CardProps {
  holding: Holding;
  compact?: boolean;
  onClick?: () => void;
}

/** A wallet can have many cards, and each takes a request. */
const LISTED_EVERY = 30_000;

/** A card in a list. */
export function HeldCard(props: CardProps): JSX.Element {
  return <Card {...props} availability={useAvailability(props.holding.asset, LISTED_EVERY)} />;
}

function Card({ holding, compact, onClick, availability }: CardProps & { availability: Load<Availability> }) {
  const { reservations } = useWallet();
  const { voucher, available, held } = holding;
  if (!voucher) return null;
  let stamp: string | undefined;
  if (isExpired(voucher)) stamp = t.expired;
  else if (holding.isFrozen) stamp = t.frozen;
  else if (available === 0n) stamp = codeFor(reservations, holding.asset, ledgerNow()) ? t.showing : t.reserved;
  const size = cardSize({ amount: available === 0n ? held : available, of: holding });
  return (
    <CheckedCard voucher={voucher} {...size} of={availability} compact={compact} stamp={stamp} onClick={onClick} />
  );
}

export function CardScreen({ asset }: { asset: string }): JSX.Element {
  const { holdings } = useWallet();
  const holding = holdings.find((each) => each.asset === asset);
  return (
    <Screen title={t.title}>{holding ? <OpenCard holding={holding} /> : <Empty icon="card" title={t.gone} />}</Screen>
  );
}

function OpenCard({ holding }: { holding: Holding }): JSX.Element {
  const availability = useAvailability(holding.asset);
  // Without an answer the holder may still try, because the redemption itself decides.
  const isRefused = !availability.error && availability.data !== undefined && availability.data.status !== 'now';
  return (
    <>
      <Card holding={holding} availability={availability} />
      <CardActions holding={holding} isRefused={isRefused} />
    </>
  );
}

function CardActions({ holding, isRefused }: { holding: Holding; isRefused: boolean }): JSX.Element | null {
  const wallet = useWallet();
  const isOnline = useObservable(isConnected);
  const { asset, available, held, voucher } = holding;
  const now = ledgerNow();
  if (!voucher || isExpired(voucher)) return null;
  const code = codeFor(wallet.reservations, asset, now);
  const isTransferable = voucher.terms.passes !== 0 || voucher.terms.fund === wallet.account;
  const canPass = available > 0n && isTransferable;
  const canTrade = canPass && !wallet.on.id;
  const linkTo = (route: string) => hrefOf(routeOn(wallet.on, wallet.account, route));
  const canUse = code !== undefined || (!isRefused && available > 0n && wallet.status === 'active');
  const hasMoney = !wallet.on.id && availableOf(wallet.holdings, voucher.terms.currency) > 0n;
  const use = () => {
    if (code) wallet.go(`code/${code.until}`);
    else if (hasMoney) wallet.go(`payment-code-with/${asset}`);
    else wallet.perform(presentIntent(wallet, holding));
  };
  const give = () => {
    wallet.go(`give/${asset}`);
  };
  return (
    <>
      {!isOnline && <Notice tone="warning">{words.codeNeedsConnection}</Notice>}
      <Button kind="primary" icon="qr" block disabled={!isOnline || !canUse} onClick={use}>
        {code ? t.showAgain : t.use}
      </Button>
      {canPass && (
        <Button kind="secondary" icon="gift" block onClick={give}>
          {t.give}
        </Button>
      )}
      {!isTransferable && <p class="muted center">{t.notTransferable}</p>}
      {wallet.on.id && <p class="muted small center">{t.elsewhere}</p>}
      <ul class="list">
        {held > 0n && (
          <Row
            icon="clock"
            title={t.reserved}
            value={shortSumText({ amount: held, of: holding })}
            href={linkTo('reserved')}
          />
        )}
        {canPass && available > 1n && <Row icon="packet" title={t.packet} href={linkTo(`packet/${asset}`)} />}
        {canTrade && <Row icon="send" title={t.transfer} href={hrefOf(`pay/${asset}`)} />}
        {canTrade && <Row icon="swap" title={t.swap} href={hrefOf(`new-offer/${asset}`)} />}
        {canTrade && <Row icon="tag" title={t.auction} href={hrefOf(`new-auction/${asset}`)} />}
      </ul>
    </>
  );
}
