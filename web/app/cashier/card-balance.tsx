// Shows what is left on a printed gift card, or why it cannot pay.
import { findCard, readCardSecret } from '../shared/cards.ts';
import { UserError } from '../shared/errors.ts';
import { date, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Facts, Loaded, Notice, Sheet, Text } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { CodeSheet } from './code-sheet.tsx';
import { faultOf } from './redeem.ts';
import type { CardFault } from './sale.ts';
import { tenderNames, words } from './words.ts';

export const cardFaults = defineMessages<Record<CardFault, string>>(
  {
    'card-unknown': 'No gift card has this code. Check it. A voucher’s link must be opened in a wallet first.',
    'card-empty': 'Nothing is left on this gift card.',
    'card-moved': 'This gift card was moved to a wallet. Ask the customer to show it there.',
    'card-cancelled': 'This gift card was cancelled.',
    'card-replaced': 'This gift card was replaced by a new one.',
    'card-expired': 'This gift card has expired.',
    'card-needs-wallet': 'This network cannot take printed cards yet. Ask the customer to scan the card into a wallet.',
  },
  {
    'card-unknown': '礼品卡不存在，请核对卡密。优惠券链接须先领取到卡包。',
    'card-empty': '该礼品卡已无余额。',
    'card-moved': '该礼品卡已存入卡包，请顾客在卡包中出示。',
    'card-cancelled': '该礼品卡已作废。',
    'card-replaced': '该礼品卡已补发新卡，旧卡不能再用。',
    'card-expired': '该礼品卡已过期。',
    'card-needs-wallet': '本网络暂不支持纸质礼品卡，请顾客先扫码领取到卡包。',
  },
);

const t = defineMessages(
  {
    shop: 'Issued by',
    until: 'Valid until',
    how: 'Nothing was charged. To pay with it, enter the bill total first.',
    code: 'Code of the printed gift card',
    hint: 'The card is not charged.',
    show: 'Show the balance',
    unreadable: 'This is not the code of a printed gift card. Scan or type it again.',
  },
  {
    shop: '发卡商家',
    until: '有效期至',
    how: '本次仅查询，没有扣款。如需用卡支付，请先输入消费金额。',
    code: '礼品卡卡密',
    hint: '仅查询，不会扣款。',
    show: '查询余额',
    unreadable: '这不是礼品卡卡密，请重新扫描或输入。',
  },
);

export function CardCodeSheet({ onCard, onClose }: { onCard: (key: string) => void; onClose: () => void }) {
  const read = (text: string): void => {
    const secret = readCardSecret(text);
    if (!secret) throw new UserError(t.unreadable);
    onCard(publicKeyOf(secret));
  };
  return <CodeSheet title={words.rest} label={t.code} hint={t.hint} confirm={t.show} onCode={read} onClose={onClose} />;
}

export function BalanceSheet({ cardKey, onClose }: { cardKey: string; onClose: () => void }) {
  const loaded = useLoad(async () => ({ card: await findCard(cardKey) }), [cardKey]);
  return (
    <Sheet title={words.rest} onClose={onClose}>
      <Loaded of={loaded}>
        {({ card }) => {
          const fault = faultOf(card);
          if (fault || !card) return <Notice tone="warning">{fault && cardFaults[fault]}</Notice>;
          return (
            <>
              <p class="amount center">{money(card.left, { asset: card.currency, decimals: card.decimals })}</p>
              <Facts
                items={[
                  [tenderNames.card, <Text key="name">{card.name}</Text>],
                  [t.shop, <Party key="shop" account={card.from} />],
                  [t.until, date(BigInt(card.until) - 1n)],
                ]}
              />
              <p class="muted">{t.how}</p>
            </>
          );
        }}
      </Loaded>
    </Sheet>
  );
}
