// Placing a sealed bid, and what its bidder must know until it is revealed.
import { sealBid } from '@syndic/sdk';
import type { JSX } from 'preact';
import { refusalText } from '../shared/errors.ts';
import { download } from '../shared/files.ts';
import { useAction } from '../shared/hooks.ts';
import { pageUrl } from '../shared/ledger.ts';
import { toHex } from '../shared/secrets.ts';
import { Button, ErrorNotice, Form, Notice, Text } from '../shared/ui/index.ts';
import { availableOf, sumText } from './assets.ts';
import type { Described } from './auction.tsx';
import { revealWindowText, bidWords as t } from './bid-words.ts';
import { calendarFile } from './calendar.ts';
import { useWallet } from './context.ts';
import { goodsText } from './deal.ts';
import { bidSalt } from './derived.ts';
import { ExpiryNotice } from './expiry.tsx';
import { AmountField, readAmount, useInput } from './fields.tsx';
import type { SaleCheck } from './sale-check.tsx';
import { rememberBid } from './sealed-bids.ts';

type Checked = Described & { check: SaleCheck };

export function SealedBidding({ canBid, ...props }: Checked & { canBid: boolean }): JSX.Element {
  const { bids, reservations } = useWallet();
  const { auction: id, status } = props.auction;
  const bid = bids.find(({ auction }) => auction === id);
  const hasDeposit = reservations.some((reservation) => reservation.id === id);
  const isUnknown = bid?.state !== 'sealed' && bid?.state !== 'revealed';
  return (
    <>
      {status === 'open' && canBid && <SealForm {...props} hasDeposit={hasDeposit} />}
      {(status === 'open' || status === 'revealing') && isUnknown && (
        <details open={hasDeposit}>
          <summary>{t.enter}</summary>
          <RecallForm {...props} />
        </details>
      )}
    </>
  );
}

export function BidState({ auction, least }: Described): JSX.Element | null {
  const bid = useWallet().bids.find((each) => each.auction === auction.auction);
  if (!bid) return null;
  const priced = (amount: string | undefined) => sumText({ amount: BigInt(amount ?? 0), of: least.of });
  const amount = priced(bid.candidates[0]?.amount);
  if (bid.state === 'revealed') return <Notice tone="success">{t.revealed(amount)}</Notice>;
  if (bid.state === 'missed') return <Notice tone="danger">{t.missed}</Notice>;
  if (bid.state === 'unmatched') return <Notice tone="warning">{t.unmatched}</Notice>;
  if (bid.refusal?.code === 'short') return <Notice tone="danger">{refusalText(bid.refusal)}</Notice>;
  if (auction.status !== 'open') return <Notice tone="warning">{t.revealing}</Notice>;
  const rules = [t.placed(amount), revealWindowText(auction), t.forfeit(priced(auction.deposit), amount)].join(t.space);
  const remind = () => {
    const event = {
      id: `${auction.auction}-${bid.by}`,
      start: Number(auction.until),
      end: Number(auction.reveal_until),
      title: t.calendarTitle,
      description: rules,
      url: pageUrl('wallet', `auction=${auction.auction}`),
    };
    download('reveal-bid.ics', calendarFile(event), 'text/calendar');
  };
  return (
    <>
      <Notice tone="warning">{rules}</Notice>
      <Button kind="primary" icon="clock" block onClick={remind}>
        {t.calendar}
      </Button>
    </>
  );
}

function SealForm({ auction, lot, least, check, hasDeposit }: Checked & { hasDeposit: boolean }): JSX.Element {
  const { account, identity, holdings, bids, review } = useWallet();
  const typed = useInput();
  const { of } = least;
  const id = auction.auction;
  const deposit = { amount: BigInt(auction.deposit ?? 0), of };
  // A bid that the balance does not cover cannot be revealed, and would lose its deposit.
  const available = availableOf(holdings, of.asset) + (hasDeposit ? deposit.amount : 0n);
  const submit = () => {
    const amount = readAmount(typed, of, available);
    if (!amount) return;
    if (amount < least.amount) return typed.fail(t.tooLow(sumText(least)));
    if (available < deposit.amount) return typed.fail(t.shortOfDeposit(sumText(deposit)));
    const salt = bidSalt(identity.seed, account, id, amount);
    const price = sumText({ amount, of });
    const placed = bids.find((bid) => bid.auction === id)?.candidates[0];
    if (hasDeposit && placed?.salt === toHex(salt)) return typed.fail(t.placed(price));
    review({
      id: `seal:${id}:${amount}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: [
        [t.lot, <Text key="lot">{goodsText([lot])}</Text>],
        [t.deposit, sumText(deposit)],
      ],
      details: (
        <>
          {check.summary}
          <ExpiryNotice sums={[lot]} />
          <Notice tone="warning">{revealWindowText(auction) + t.space + t.forfeit(sumText(deposit), price)}</Notice>
        </>
      ),
      spends: hasDeposit ? [] : [{ amount, of }],
      receipt: {
        result: 'bidSealed',
        amount: price,
        next: `auction/${id}`,
        isTrade: true,
        bid: { auction: id, salt: toHex(salt) },
      },
      instructions: async () => {
        await check.verify();
        await rememberBid(id, account, { amount: String(amount), salt: toHex(salt) });
        const seal = sealBid({ auction: id, by: account, amount, salt });
        return [{ type: 'AuctionSeal', auction: id, by: account, seal }];
      },
    });
  };
  return (
    <Form onSubmit={submit}>
      {!hasDeposit && <Notice>{revealWindowText(auction)}</Notice>}
      <AmountField input={typed} of={of} label={t.yourBid} available={available} />
      <Button type="submit" kind={hasDeposit ? 'secondary' : 'primary'} block>
        {hasDeposit ? t.replace : t.seal}
      </Button>
    </Form>
  );
}

/** A recovered wallet can derive the salt again, but only its owner knows the amount. */
function RecallForm({ auction, least }: Described): JSX.Element {
  const { account, identity } = useWallet();
  const typed = useInput();
  const recall = useAction(async () => {
    const amount = readAmount(typed, least.of);
    if (!amount) return;
    const salt = toHex(bidSalt(identity.seed, account, auction.auction, amount));
    await rememberBid(auction.auction, account, { amount: String(amount), salt });
  });
  return (
    <Form onSubmit={recall.run}>
      <AmountField input={typed} of={least.of} label={t.earlierAmount} />
      <ErrorNotice error={recall.error} />
      <Button type="submit" kind="secondary" block busy={recall.busy}>
        {t.keep}
      </Button>
    </Form>
  );
}
