import { normalizeAccount } from '@syndic/sdk';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { setTitle } from '../shared/brand.ts';
import { isChatBrowser } from '../shared/chat-browser.ts';
import { dateTime, money, pointsText, shortAccount, unitName } from '../shared/format.ts';
import { type Action, useAction, useLoad } from '../shared/hooks.ts';
import { giftSuffix, giftUrl } from '../shared/ledger.ts';
import { withMark } from '../shared/ledgers.ts';
import {
  Button,
  ErrorNotice,
  Field,
  Form,
  Icon,
  Notice,
  RedPacket,
  Sheet,
  ShopMark,
  Text,
  VoucherCard,
} from '../shared/ui/index.ts';
import { AvailabilityNotice, hasObstacle } from '../shared/ui/availability.tsx';
import { HandOff } from '../shared/ui/hand-off.tsx';
import { ShareButtons } from '../shared/ui/share.tsx';
import { routeOn } from '../shared/voucher-keys.ts';
import { Claims } from './claims.tsx';
import type { Claimant } from './elsewhere.ts';
import { claim, type GiftView, loadGift } from './gift.ts';
import { t } from './messages.ts';

type Claiming = Action<[typedAccount?: string, pin?: string]>;

const canUseWallet = ({ on, gift, accounts }: GiftView): boolean =>
  accounts.length > 0 || (!on.id && gift.accounts_sponsored > 0);

const AVAILABILITY_EVERY = 30_000;

/** A gift costs nothing, so an obstacle prevents no claim, and the page stays silent without the node's answer. */
function Obstacle({ on, gift: { asset } }: GiftView) {
  const load = () => on.client.get('/v1/vouchers/{asset}/availability', { path: { asset } });
  const answer = useLoad(load, [on.id, asset], { every: AVAILABILITY_EVERY }).data;
  return answer && hasObstacle(answer) ? <AvailabilityNotice answer={answer} /> : null;
}

function Voucher({ view, from }: { view: GiftView; from: string }) {
  const { gift, voucher, card, share, state } = view;
  if (!voucher) return null;
  const equalShare = gift.is_random && gift.shares > 1 ? undefined : BigInt(gift.amount) / BigInt(gift.shares);
  const units = share?.amount ?? (card && card.status !== 'active' ? 0 : equalShare);
  const stamps: Partial<Record<string, string>> = { paused: t.pausedStamp, empty: t.emptyStamp, over: t.overStamp };
  return (
    <>
      <div class="gift-sender">
        <span class="gift-avatar">
          <Icon name="gift" />
        </span>
        <div>
          <p class="muted">
            {t.fromBefore}
            <strong>
              <Text>{from}</Text>
            </strong>
            {t.fromAfter}
          </p>
          {gift.note && !card && (
            <p class="gift-note">
              <Text>{gift.note}</Text>
            </p>
          )}
        </div>
      </div>
      <VoucherCard voucher={voucher} quantity={units} balance={units} stamp={stamps[state]} />
      {state !== 'empty' && state !== 'over' && <Obstacle {...view} />}
    </>
  );
}

function Packet({ view, from, claiming }: { view: GiftView; from: string; claiming: Claiming }) {
  const { gift, unit, pointsShop, share, state } = view;
  const canOpen = state === 'open' && canUseWallet(view);
  const amount = share?.amount ?? (gift.shares === 1 ? gift.amount : undefined);
  return (
    <RedPacket from={from} greeting={gift.note}>
      {canOpen && (
        <button type="button" class="gift-seal" aria-disabled={claiming.busy} onClick={() => claiming.run()}>
          {t.open}
        </button>
      )}
      {amount !== undefined && (
        <p class="amount">{unit.kind === 'points' ? pointsText(amount, unit.decimals) : money(amount, unit)}</p>
      )}
      {pointsShop && (
        <p class="gift-shop">
          <ShopMark name={pointsShop} size="small" />
          <Text>{pointsShop}</Text>
        </p>
      )}
      <p>
        <Text>{unitName(unit)}</Text>
        {gift.is_random && gift.shares > 1 && !share && ` · ${t.lucky}`}
      </p>
    </RedPacket>
  );
}

function OtherAccount({ claiming, onClose }: { claiming: Claiming; onClose: () => void }) {
  const [account, setAccount] = useState('');
  return (
    <Sheet title={t.otherAccount} onClose={onClose}>
      <Form onSubmit={() => claiming.run(account)}>
        <Field
          label={t.account}
          placeholder={t.accountHint}
          hint={t.checkAccount}
          value={account}
          onValue={setAccount}
          autocapitalize="characters"
        />
        <ErrorNotice error={claiming.error} />
        <Button type="submit" busy={claiming.busy}>
          {t.claimInto}
        </Button>
      </Form>
    </Sheet>
  );
}

function Offer({ path, view, claiming }: { path: string; view: GiftView; claiming: Claiming }) {
  const {
    gift,
    voucher,
    card,
    accounts: [account],
  } = view;
  const [isTyping, setTyping] = useState(false);
  const [pin, setPin] = useState('');
  const intoWallet = view.on.id && voucher ? () => t.intoWalletUnlinked : t.intoWallet;
  const toggle = (): void => {
    claiming.clear();
    setTyping(!isTyping);
  };
  return (
    <>
      {card && <Notice>{t.cardUse}</Notice>}
      {!isTyping && <ErrorNotice error={claiming.error} />}
      {!canUseWallet(view) && <Notice>{view.on.id ? t.noWallet : t.notSponsored}</Notice>}
      {view.isPublic && <Notice>{t.isPublic}</Notice>}
      {view.needsPin && (
        <Field label={t.pin} type="password" inputMode="numeric" autocomplete="off" value={pin} onValue={setPin} />
      )}
      {voucher && canUseWallet(view) && (
        <Button class="gift-claim" block busy={claiming.busy} onClick={() => claiming.run(undefined, pin)}>
          {card ? t.cardMove : t.claim}
        </Button>
      )}
      <div class="muted small center">
        <p>
          {gift.shares > 1 && `${t.left(gift.shares_left, gift.shares)} · `}
          {card ? t.cardMoveEffect : t.claimBy(dateTime(gift.until))}
        </p>
        {canUseWallet(view) && <p>{account ? intoWallet(account) : t.intoNew}</p>}
      </div>
      {!account && <HandOff path={path} />}
      {!account && isChatBrowser() && <Notice>{t.chatWallet}</Notice>}
      <Button kind={canUseWallet(view) ? 'quiet' : 'primary'} onClick={toggle}>
        {t.otherAccount}
      </Button>
      {isTyping && <OtherAccount claiming={claiming} onClose={toggle} />}
    </>
  );
}

function Received({ view, by, account, isSent }: Claimant & { view: GiftView }) {
  const { on, gift, voucher, accounts, delivery } = view;
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that had the focus is gone.
  useLayoutEffect(() => heading.current?.focus(), []);
  const isInWallet = accounts.includes(account);
  const isOnItsWay = isSent && delivery !== 'accepted';
  const arrived = isInWallet ? t.inWallet : t.inAccount(account);
  if (delivery === 'rejected') return <Notice tone="danger">{t.rejected(account)}</Notice>;
  return (
    <section class="card stack center">
      <h2 ref={heading} class="gift-received" tabIndex={-1}>
        {!isOnItsWay && <Icon name="check" />}
        {isOnItsWay ? t.sent(account) : arrived}
      </h2>
      {isOnItsWay && <p class="muted small">{t.sentHint}</p>}
      {isInWallet && (
        <>
          <a
            class="button button-primary"
            href={voucher ? `wallet#/${routeOn(on, by, `card/${gift.asset}`)}` : 'wallet'}
          >
            {voucher ? t.useIt : t.openWallet}
          </a>
          <p class="muted small">
            {t.backup} <a href="wallet#/backup">{t.backupLink}</a>
          </p>
        </>
      )}
    </section>
  );
}

export function GiftScreen(props: { secret: Uint8Array; sender: string; view: GiftView; reload: () => void }) {
  const { secret, sender, reload } = props;
  // The button stays busy until the claimed share can be shown.
  const [claimed, setClaimed] = useState<GiftView | null>(null);
  const view = props.view.share ? props.view : (claimed ?? props.view);
  const { on, gift, card, state, share, claimant } = view;
  // A link cannot rename an account that has a name on the ledger, such as a shop's.
  const from = gift.from_label || sender || shortAccount(gift.from);
  const claiming: Claiming = useAction(async (typed?: string, pin?: string) => {
    try {
      await claim(secret, view, typed === undefined ? undefined : normalizeAccount(typed), pin);
      const after = await loadGift(secret, on.id);
      if (after?.share) setClaimed(after);
    } finally {
      reload();
    }
  });
  // A chat app takes the document's title for the message that its menu forwards.
  const title = view.voucher ? t.voucherTitle(view.voucher.name) : t.packetTitle;
  useEffect(() => {
    setTitle(title);
    return () => setTitle(t.title);
  }, [title]);
  return (
    <>
      {view.voucher ? <Voucher view={view} from={from} /> : <Packet view={view} from={from} claiming={claiming} />}
      {state === 'open' && (
        <Offer path={withMark(`gift${giftSuffix(secret, sender)}`, on.id)} view={view} claiming={claiming} />
      )}
      {claimant && <Received view={view} {...claimant} />}
      {state === 'own' && <Notice>{t.own}</Notice>}
      {state === 'paused' && <Notice tone="warning">{t.paused}</Notice>}
      {card && (state === 'empty' || state === 'over') && <Notice tone="warning">{t.cardOver(card.status)}</Notice>}
      {!card && state === 'empty' && <Notice tone="warning">{t.empty(gift.shares)}</Notice>}
      {!card && state === 'over' && <Notice tone="warning">{t.over}</Notice>}
      {(state === 'open' || state === 'own' || state === 'paused') && (
        <div class="gift-forward stack">
          {state === 'open' && <p class="muted small center">{t.forward}</p>}
          {isChatBrowser() && <p class="muted small center">{t.chatForward}</p>}
          <ShareButtons url={giftUrl(secret, sender, on)} title={title} text={card ? undefined : gift.note} />
        </div>
      )}
      {!card && gift.claimed.length > 0 && (gift.shares > 1 || !share) && <Claims view={view} />}
    </>
  );
}
