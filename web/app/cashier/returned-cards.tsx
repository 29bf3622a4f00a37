// Asks which of a sale's unused gift cards a refund is for, at the till and in the desk.
import { decimalText, money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Checkbox } from '../shared/ui/index.ts';
import type { CardStanding } from './card-standing.ts';
import { type CardCover, valueOf } from './sold-cards.ts';

const t = defineMessages(
  { card: (value: string) => `Take back the gift card of ${value}` },
  { card: (value) => `退回价值 ${value} 的礼品卡` },
);

interface Props {
  cover: CardCover | undefined;
  unit: Unit;
  returned: CardStanding[];
  onReturned: (cards: CardStanding[]) => void;
  onAmount: (text: string) => void;
}

export function ReturnedCards({ cover, unit, returned, onReturned, onAmount }: Props) {
  const unused = cover?.unused ?? [];
  const choose = (cards: CardStanding[]): void => {
    onReturned(cards);
    onAmount(decimalText(valueOf(cards), unit.decimals));
  };
  return (
    <>
      {unused.map((card) => {
        const others = returned.filter(({ gift }) => gift !== card.gift);
        // Nothing here tells two cards of one value apart. The desk's card list finds one by its code.
        if (unused.some((each) => each !== card && each.amount === card.amount)) return null;
        return (
          <Checkbox
            key={card.gift}
            label={t.card(money(card.amount, unit))}
            checked={others.length < returned.length}
            onValue={(isOn) => choose(isOn ? [...others, card] : others)}
          />
        );
      })}
    </>
  );
}
