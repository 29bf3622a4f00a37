// Puts a gift card on the bill.
import { useState } from 'preact/hooks';
import { isTransient } from '../shared/errors.ts';
import { date, money, parseAmount } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Empty, ErrorNotice, Field, Form, Loaded, ResultScreen, Select, Sheet } from '../shared/ui/index.ts';
import { type CardOffer, issueCard, loadCardOffers, newCard } from './gift-cards.ts';
import { atBill, type Sale, type SoldCard } from './sale.ts';
import type { Till } from './session.ts';
import type { SaleProps } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Sell a gift card',
    none: 'No gift card can be sold now',
    noneHint: 'In the merchant desk, check that the campaign is running and has stock, and this till’s daily limit.',
    card: 'Gift card',
    value: 'Value',
    validity: (from: string, until: string) => `Valid from ${from} to ${until}.`,
    range: (most: string) => `Enter a value of at most ${most}.`,
    explain: 'The customer gets the card’s code after paying. Vouchers cannot pay for a gift card.',
    add: 'Add to the bill',
    issuing: 'Reserving the gift card…',
    failed: 'The gift card was not added',
  },
  {
    title: '出售礼品卡',
    none: '暂无可出售的礼品卡',
    noneHint: '请在商家后台确认活动未暂停、仍有库存，且未超出本收银台的每日限额。',
    card: '礼品卡',
    value: '面值',
    validity: (from, until) => `有效期 ${from} 至 ${until}。`,
    range: (most) => `请输入面值，最多 ${most}。`,
    explain: '顾客付款后即可获得礼品卡二维码。礼品卡不能用卡券抵扣。',
    add: '加入本单',
    issuing: '正在预留礼品卡…',
    failed: '礼品卡未能加入本单',
  },
);

interface SellProps {
  till: Till;
  sale: Sale;
  onAdd: (card: SoldCard) => void;
}

function CardForm({ sale, offers, onAdd }: SellProps & { offers: CardOffer[] }) {
  const [asset, setAsset] = useState('');
  const [text, setText] = useState('');
  const [isTried, setTried] = useState(false);
  const offer = offers.find((each) => each.asset === asset) ?? offers[0];
  if (!offer) {
    return (
      <Empty icon="card" title={t.none}>
        {t.noneHint}
      </Empty>
    );
  }
  const amount = parseAmount(text, sale.unit.decimals) ?? 0n;
  const isValid = amount > 0n && amount <= offer.most;
  return (
    <Form onSubmit={() => (isValid ? onAdd(newCard(offer, amount)) : setTried(true))}>
      <Select
        label={t.card}
        hint={t.validity(date(offer.from), date(BigInt(offer.until) - 1n))}
        value={offer.asset}
        options={offers.map((each) => ({ value: each.asset, label: each.name }))}
        onValue={setAsset}
      />
      <Field
        label={t.value}
        inputMode="decimal"
        suffix={sale.unit.asset}
        error={isTried && !isValid && t.range(money(offer.most, sale.unit))}
        value={text}
        onValue={setText}
      />
      <p class="muted small">{t.explain}</p>
      <Button type="submit" kind="primary" block>
        {t.add}
      </Button>
    </Form>
  );
}

export function SellCardSheet({ onClose, ...props }: SellProps & { onClose: () => void }) {
  const { till, sale } = props;
  const loaded = useLoad(() => loadCardOffers(till, sale.unit.asset), [sale.unit.asset]);
  return (
    <Sheet title={t.title} onClose={onClose}>
      <Loaded of={loaded}>{(offers) => <CardForm {...props} offers={offers} />}</Loaded>
    </Sheet>
  );
}

export function Issuing({ till, sale, advance, card }: SaleProps & { card: SoldCard }) {
  const work = useLoad(async () => {
    await issueCard(till, card, sale.number);
    await advance(atBill({ ...sale, cards: [...sale.cards, card] }));
  }, [card.gift]);
  const isFailed = work.error !== undefined && !isTransient(work.error);
  return (
    <ResultScreen tone={isFailed ? 'danger' : 'pending'} title={isFailed ? t.failed : t.issuing}>
      <ErrorNotice error={work.error} onRetry={work.reload} />
      {isFailed && (
        <Button block onClick={() => void advance(atBill(sale))}>
          {words.backToSale}
        </Button>
      )}
    </ResultScreen>
  );
}
