// One swap offer: others take it, and its maker shares it or takes it back.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, pageUrl } from '../shared/ledger.ts';
import { Button, Facts, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { ShareLink } from '../shared/ui/qr.tsx';
import { availableOf, loadSum, type Sum, sumsText, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { endWithin, ExpiryNotice, requireUnexpired } from './expiry.tsx';
import { AmountField, readAmount, useInput } from './fields.tsx';
import { type SaleCheck, useSaleCheck } from './sale-check.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Swap offer',
    offered: 'On offer',
    price: 'In exchange for',
    rate: (want: string, give: string) => `${want} for ${give}; you can take a part`,
    maker: 'Offered by',
    taken: 'This offer has been taken.',
    over: 'This offer has ended.',
    forAnother: 'This offer is for another account.',
    short: 'You do not have enough for this swap.',
    budget: 'Pay up to',
    tooLittle: 'That is too little to buy anything.',
    tooMuch: (left: string) => `Only ${left} is left.`,
    take: 'Swap',
    confirmTitle: 'Confirm the swap',
    confirm: 'Swap now',
    rule: 'Both sides move at once, and the swap cannot be undone.',
    takeBack: 'Take back the offer',
  },
  {
    title: '交换详情',
    offered: '出让',
    price: '换取',
    rate: (want, give) => `${want} 换 ${give}，可部分成交`,
    maker: '发布者',
    taken: '该交换已成交。',
    over: '该交换已结束。',
    forAnother: '该交换仅限指定账户参与。',
    short: '余额不足，无法交换。',
    budget: '最多支付',
    tooLittle: '金额过低，无法成交。',
    tooMuch: (left) => `仅剩 ${left}。`,
    take: '我要交换',
    confirmTitle: '确认交换',
    confirm: '立即交换',
    rule: '双方同时到账，成交后无法撤销。',
    takeBack: '撤回交换',
  },
);

interface Described {
  offer: Api['Offer'];
  give: Sum[];
  left: Sum[];
  want: Sum[];
}

export async function describeOffer(offer: Api['Offer']): Promise<Described> {
  const sums = (legs: Api['Leg'][]) => Promise.all(legs.map((leg) => loadSum(leg)));
  return { offer, give: await sums(offer.give), left: await sums(offer.left), want: await sums(offer.want) };
}

export function OfferScreen({ id }: { id: string }): JSX.Element {
  const load = async () => describeOffer(await ledger.get('/v1/offers/{offer}', { path: { offer: id } }));
  const loaded = useLoad(load, [id], { every: 3000 });
  return (
    <Screen title={t.title} parent="market">
      <Loaded of={loaded}>{(data) => <Offer {...data} />}</Loaded>
    </Screen>
  );
}

function Offer(props: Described): JSX.Element {
  const { account, review } = useWallet();
  const { offer, give, left, want } = props;
  const isOpen = offer.status === 'open';
  const offered = isOpen ? left : give;
  const check = useSaleCheck(offered, offer.offer, offer.from);
  const price = offer.is_divisible ? t.rate(sumsText(want), sumsText(give)) : sumsText(want);
  const takeBack = () => {
    review({
      id: `offer-return:${offer.offer}`,
      title: t.takeBack,
      confirm: words.takeBack,
      receipt: { result: 'takenBack', amount: sumsText(left), next: '', endsTrade: `offer/${offer.offer}` },
      instructions: [{ type: 'OfferReturn', offer: offer.offer }],
    });
  };
  return (
    <>
      {check.cards}
      <div class="card">
        <Facts
          items={[
            [t.offered, <Text key="give">{sumsText(offered)}</Text>],
            [t.price, <Text key="want">{price}</Text>],
            [t.maker, offer.from === account ? words.you : <Party key="maker" account={offer.from} />],
            offer.note !== undefined && [words.note, <Text key="note">{offer.note}</Text>],
            [words.until, dateTime(endWithin([...give, ...want], Number(offer.until)))],
          ]}
        />
      </div>
      {!isOpen && <Notice>{offer.status === 'taken' ? t.taken : t.over}</Notice>}
      {isOpen && offer.from !== account && <Take {...props} check={check} />}
      {isOpen && offer.from === account && (
        <>
          <ShareLink url={pageUrl('wallet', `offer=${offer.offer}`)} title={sumsText(left)} />
          <Button kind="quiet" icon="undo" block onClick={takeBack}>
            {t.takeBack}
          </Button>
        </>
      )}
    </>
  );
}

/** What a budget buys of a divisible offer, and what that costs, rounded as the ledger does. */
function partOf(budget: bigint, give: Sum, want: Sum): { bought: Sum; cost: Sum } {
  const bought = (budget * give.amount) / want.amount;
  const cost = (bought * want.amount + give.amount - 1n) / give.amount;
  return { bought: { amount: bought, of: give.of }, cost: { amount: cost, of: want.of } };
}

function Take({ offer, give, left, want, check }: Described & { check: SaleCheck }): JSX.Element {
  const { account, holdings, review } = useWallet();
  const budget = useInput();
  if ((offer.to ?? account) !== account) return <Notice tone="warning">{t.forAnother}</Notice>;
  if (check.stop) return check.stop;
  const [[whole], [rest], [price]] = [give, left, want];
  const isShort = !offer.is_divisible && want.some(({ amount, of }) => amount > availableOf(holdings, of.asset));
  const confirm = (gets: Sum[], pays: Sum[], pay?: bigint) => {
    review({
      id: `offer-take:${offer.offer}:${pay ?? 'all'}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: [
        [t.maker, <Party key="maker" account={offer.from} />],
        [words.youPay, <Text key="pay">{sumsText(pays)}</Text>],
        [words.youGet, <Text key="get">{sumsText(gets)}</Text>],
      ],
      details: (
        <>
          {check.summary}
          <ExpiryNotice sums={gets} />
          <p class="muted small">{t.rule}</p>
        </>
      ),
      spends: pays,
      receipt: { result: 'swapped', amount: sumsText(gets), next: '' },
      instructions: async () => {
        requireUnexpired([...gets, ...pays], 0);
        await check.verify();
        return [{ type: 'OfferTake', offer: offer.offer, by: account, pay }];
      },
    });
  };
  const submit = () => {
    if (!offer.is_divisible || !whole || !rest || !price) return confirm(left, want);
    const pay = readAmount(budget, price.of, availableOf(holdings, price.of.asset));
    if (!pay) return;
    const { bought, cost } = partOf(pay, whole, price);
    if (bought.amount === 0n) budget.fail(t.tooLittle);
    else if (bought.amount > rest.amount) budget.fail(t.tooMuch(sumText(rest)));
    else confirm([bought], [cost], pay);
  };
  return (
    <Form onSubmit={submit}>
      {isShort && <Notice tone="warning">{t.short}</Notice>}
      {offer.is_divisible && price && (
        <AmountField input={budget} of={price.of} label={t.budget} available={availableOf(holdings, price.of.asset)} />
      )}
      <Button type="submit" kind="primary" block disabled={isShort}>
        {t.take}
      </Button>
    </Form>
  );
}
