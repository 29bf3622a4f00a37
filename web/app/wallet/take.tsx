// The confirmation and the transaction with which a customer takes an offer.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { accountText } from '../shared/internal-accounts.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Text } from '../shared/ui/index.ts';
import { type Deal, dealKind, dealWords, goodsText } from './deal.ts';
import { ExpiryNotice, requireUnexpired } from './expiry.tsx';
import type { Intent } from './flow.tsx';
import type { SaleCheck } from './sale-check.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: { money: 'Confirm the purchase', points: 'Buy with points', swap: 'Confirm the swap' },
    confirm: { money: 'Buy now', points: 'Buy now', swap: 'Swap now' },
    rule: 'It arrives in your wallet as you pay. This cannot be undone.',
    member: (account: string) => `${account} (private)`,
  },
  {
    title: { money: '确认购买', points: '积分兑换', swap: '确认交换' },
    confirm: { money: '立即购买', points: '立即兑换', swap: '立即交换' },
    rule: '支付后立即到账，成交后无法撤销。',
    member: (account) => `${account}（个人）`,
  },
);

/** `name` is the public name of a seller that is a shop. */
export function Seller({ account, name }: { account: string; name: string | undefined }): JSX.Element {
  return <Text>{name ?? t.member(accountText(account))}</Text>;
}

interface Taking {
  by: string;
  offer: Api['Offer'];
  sellerName: string | undefined;
  deal: Deal;
  check: SaleCheck;
}

export function takeIntent({ by, offer, sellerName, deal: { gets, pays, pay }, check }: Taking): Intent {
  const kind = dealKind(gets, pays);
  const known = sellerName && offer.from;
  return {
    id: `offer-take:${offer.offer}:${pay ?? 'all'}`,
    title: t.title[kind],
    confirm: t.confirm[kind],
    facts: [
      [dealWords.seller, <Seller key="seller" account={offer.from} name={sellerName} />],
      [words.youPay, <Text key="pay">{goodsText(pays, known)}</Text>],
      [words.youGet, <Text key="get">{goodsText(gets, known)}</Text>],
    ],
    details: (
      <>
        {check.summary}
        <ExpiryNotice sums={gets} />
        <p class="muted small">{t.rule}</p>
      </>
    ),
    spends: pays,
    receipt: { result: kind === 'swap' ? 'swapped' : 'bought', amount: goodsText(gets), next: '' },
    instructions: async () => {
      requireUnexpired([...gets, ...pays], 0);
      await check.verify();
      return [{ type: 'OfferTake', offer: offer.offer, by, pay }];
    },
  };
}
