// The receipt of a finished sale, with everything that was returned or refunded since, and the codes of its gift cards.
import { cardSecretOf } from '../shared/cards.ts';
import { date, dateTime, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { giftUrl } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Loaded, Sheet, Text } from '../shared/ui/index.ts';
import { type Bill, billRows } from '../shared/ui/payment-parts.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import { type CardStanding, isEnded, isLink } from './card-standing.ts';
import { useEarned } from './earning.tsx';
import { loadRecord, newRecord, type SaleRecord } from './journal.ts';
import { PrintablePaper, type Slip } from './paper.tsx';
import { billOf, type Sale } from './sale.ts';
import type { Till } from './session.ts';
import { loadStanding, refundedOf, type Standing } from './standing.ts';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    when: 'When',
    till: 'Till',
    given: 'Cash given',
    includes: (card: string) => `${card} (in the total)`,
    points: 'Points',
    later: 'Returned or refunded',
    voucherBack: 'returned',
    cardBack: 'no longer valid',
    refund: (tender: string) => `Refund: ${tender}`,
    code: 'Gift card QR code',
    card: (amount: string, until: string) =>
      `Gift card of ${amount}, valid until ${until}. Show it at the till. Anyone with this code can spend it.`,
    claim: (amount: string, until: string) =>
      `Gift card of ${amount}. Add it to a wallet by ${until}. Anyone with this code or link can take it.`,
  },
  {
    when: '时间',
    till: '收银台',
    given: '实收现金',
    includes: (card) => `${card}（已计入）`,
    points: '积分',
    later: '退货与退款',
    voucherBack: '已退券',
    cardBack: '已失效',
    refund: (tender) => `退款：${tender}`,
    code: '礼品卡二维码',
    card: (amount, until) => `${amount} 礼品卡，有效期至 ${until}。结账时出示即可。任何人凭此码均可消费，请妥善保管。`,
    claim: (amount, until) =>
      `${amount} 礼品卡，请在 ${until} 前领取到卡包。任何人凭此二维码或链接均可领取，请妥善保管。`,
  },
);

export interface FinishedSale {
  record: SaleRecord;
  standing: Standing;
}

export async function loadFinished(till: Till, sale: Sale): Promise<FinishedSale> {
  const [record, standing] = await Promise.all([loadRecord(till.account, sale), loadStanding(till, sale)]);
  return { record: record ?? newRecord(sale), standing };
}

type Rows = Slip['sections'][number]['rows'];

/** The bill and what paid it, as the customer's wallet shows them. */
export const paidBill = (sale: Sale): Bill => ({
  total: billOf(sale),
  unit: sale.unit,
  parts: [
    ...sale.vouchers.map(({ name, paid }) => ({ name, amount: paid })),
    ...sale.payments.map(({ tender, amount, points }) =>
      points
        ? { name: points.unit.name, amount, points: { amount: points.amount, decimals: points.unit.decimals } }
        : { tender: tenderNames[tender], amount },
    ),
  ],
});

/** The cards that the bill includes, and what its payment left on printed ones. */
export const cardRows = ({ cards, vouchers, unit }: Sale): Rows => [
  ...cards.map(({ name, amount }) => [t.includes(words.card(name)), money(amount, unit)] as const),
  ...vouchers.flatMap(({ rest }) => (rest === undefined ? [] : [[words.rest, money(rest, unit)] as const])),
];

/** The transaction of the last wallet payment, which the explorer finds. */
export const transactionOf = ({ standing }: FinishedSale): string | undefined =>
  standing.payments.flatMap((each) => each?.payment.payment.slice(0, 64) ?? []).pop();

/** What was undone after the sale. */
export function laterRows({ record, standing }: FinishedSale): Rows {
  const { unit } = record.sale;
  const refunds = [
    ...record.sale.payments.map((paid, index) => ({
      tender: paid.points ? ('points' as const) : paid.tender,
      amount: refundedOf(paid, standing.payments[index]),
    })),
    ...standing.vouchers.flatMap(({ status, paid, left }) =>
      status === 'returned' ? [] : [{ tender: 'card' as const, amount: BigInt(paid) - BigInt(left) }],
    ),
    ...record.refunds.map(({ tender, amount }) => ({ tender, amount: BigInt(amount) })),
  ];
  const isReturned = ({ status }: { status: string }): boolean => status === 'returned';
  return [
    ...standing.vouchers.filter(isReturned).map(({ name }) => [name, t.voucherBack] as const),
    ...standing.cards.filter(isEnded).map(({ name }) => [words.card(name), t.cardBack] as const),
    ...refunds
      .filter(({ amount }) => amount > 0n)
      .map(({ tender, amount }) => [t.refund(tenderNames[tender]), `−${money(amount, unit)}`] as const),
    ...(record.voidedAt === undefined ? [] : [[words.voided, dateTime(record.voidedAt)] as const]),
  ];
}

interface CardLink {
  url: string;
  text: string;
  /** What a cashier can type instead. */
  code?: string;
}

/** The unused cards whose secrets this browser still has. */
export function cardLinks(till: Till, sale: Sale, cards: CardStanding[]): CardLink[] {
  return cards.flatMap((card): CardLink[] => {
    const { status, code, nonce = '', current, gift, amount, until = '0' } = card;
    const secret = code ? cardSecretOf(code) : till.cardSecret(nonce);
    if (status !== 'unused' || publicKeyOf(secret) !== (current?.card ?? gift)) return [];
    const [url, value] = [giftUrl(secret), money(amount, sale.unit)];
    if (isLink(card)) return [{ url, text: t.claim(value, dateTime(until)) }];
    return [{ url, code, text: t.card(value, date(BigInt(until) - 1n)) }];
  });
}

export function CardCodes({ links }: { links: CardLink[] }) {
  return (
    <>
      {links.map(({ url, text, code }) => (
        <div key={url} class="stack center till-card-code">
          <QrCode text={url} label={t.code} />
          {code && <p class="mono">{code}</p>}
          <p class="small">
            <Text>{text}</Text>
          </p>
        </div>
      ))}
    </>
  );
}

function slipOf(till: Till, finished: FinishedSale, links: CardLink[], points: string[]): Slip {
  const { sale, at } = finished.record;
  const { unit } = sale;
  const sections: Slip['sections'] = [
    {
      rows: [
        [words.sale, sale.number],
        [t.when, dateTime(at)],
        [t.till, till.label || till.tag],
      ],
    },
    { rows: billRows(paidBill(sale)) },
    {
      rows: [
        ...sale.payments.flatMap(({ amount, change }): Rows => {
          if (!change) return [];
          return [
            [t.given, money(BigInt(amount) + BigInt(change), unit)],
            [words.change, money(change, unit)],
          ];
        }),
        ...cardRows(sale),
      ],
    },
    { rows: points.map((line) => [t.points, line] as const) },
    { heading: t.later, rows: laterRows(finished) },
  ];
  return {
    title: till.shop,
    sections: sections.filter(({ rows }) => rows.length > 0),
    footer: links.map(({ text, code, url }) => [text, code, url].filter(Boolean).join('\n')),
  };
}

export function ReceiptSheet({ till, sale, onClose }: { till: Till; sale: Sale; onClose: () => void }) {
  const loaded = useLoad(() => loadFinished(till, sale), [sale.id]);
  const { lines } = useEarned(till, sale);
  return (
    <Sheet title={words.receipt} onClose={onClose}>
      <Loaded of={loaded}>
        {(finished) => {
          const links = cardLinks(till, sale, finished.standing.cards);
          const slip = slipOf(till, finished, links, lines);
          return <PrintablePaper slip={slip} extra={() => <CardCodes links={links} />} />;
        }}
      </Loaded>
    </Sheet>
  );
}
