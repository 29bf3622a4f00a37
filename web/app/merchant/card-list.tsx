// The shop's gift cards, with a search and an export.
import { useState } from 'preact/hooks';
import { collect } from '../cashier/takings.ts';
import { type Card, findCard, readCardSecret } from '../shared/cards.ts';
import { dateTime, decimalText } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, Empty, ErrorNotice, Field, Form, Loaded, Row, Text } from '../shared/ui/index.ts';
import { cardRoute, cardsOf, withTillNames } from './card-actions.ts';
import { CardScreen } from './card-screen.tsx';
import { cardMoney, cardStatus, cardText as w } from './card-words.ts';
import type { Desk } from './desk.ts';
import { save } from './export.ts';
import { timestamp } from './periods.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    search: 'Sale number or card code',
    find: 'Find',
    export: 'Export CSV',
    none: 'No gift cards',
    sell: 'The cards that your tills sell appear here.',
    noMatch: 'None of your cards has this sale number or code.',
    left: (amount: string) => `${amount} left`,
  },
  {
    search: '单号或卡密',
    find: '查询',
    export: '导出 CSV',
    none: '暂无礼品卡',
    sell: '收银台售出的礼品卡会显示在这里。',
    noMatch: '本店没有该单号或卡密对应的礼品卡。',
    left: (amount) => `余额 ${amount}`,
  },
);

const PAGE_SIZE = 50;

/** The search text never goes to the bank, because it may be a card's code with a typing error. */
async function findCards(shop: Shop, search: string, most: number): Promise<Card[]> {
  const secret = readCardSecret(search);
  const named = secret && (await findCard(publicKeyOf(secret)));
  if (named?.from === shop.account) return [named];
  const found: Card[] = [];
  for await (const card of cardsOf(shop)) {
    if ((card.sale ?? '').toUpperCase().includes(search.toUpperCase())) found.push(card);
    if (found.length >= most) break;
  }
  return found;
}

/** Each sold value and each open balance appears once, so that the columns can be summed. */
async function exportCards(shop: Shop): Promise<void> {
  const [cards, tillOf] = await withTillNames(shop, await collect(cardsOf(shop)));
  save('gift-cards', [
    [w.created, w.name, w.sale, w.till, w.amount, w.left, w.leftAtEnd, w.currency, w.status, w.until, w.key],
    ...cards.map((card) => {
      const left = decimalText(card.left, card.decimals);
      return [
        timestamp(card.created),
        card.name,
        card.sale ?? '',
        tillOf(card),
        card.replaces ? '' : decimalText(card.amount, card.decimals),
        ...(card.status === 'active' ? [left, ''] : ['', left]),
        card.currency,
        cardStatus(card),
        timestamp(card.until),
        card.card,
      ];
    }),
  ]);
}

function CardRow({ card, till }: { card: Card; till: string }) {
  const { name, amount, left, status, sale, replaces, is_link, created } = card;
  const details = [dateTime(created), till, sale && `${w.sale} ${sale}`, replaces && w.replacement, is_link && w.link];
  return (
    <Row
      title={<Text>{`${name} · ${cardMoney(card, amount)}`}</Text>}
      detail={<Text>{details.filter(Boolean).join(' · ')}</Text>}
      value={status === 'active' && left !== '0' ? t.left(cardMoney(card, left)) : cardStatus(card)}
      href={`#/${cardRoute(card.card)}`}
    />
  );
}

function CardList({ shop }: Desk) {
  const [text, setText] = useState('');
  const [query, setQuery] = useState({ search: '', most: PAGE_SIZE });
  const { search, most } = query;
  const loaded = useLoad(async () => withTillNames(shop, await findCards(shop, search, most + 1)), [query]);
  const download = useAction(() => exportCards(shop));
  return (
    <div class="stack">
      <Form class="card" onSubmit={() => setQuery({ search: text.trim(), most: PAGE_SIZE })}>
        <Field label={t.search} value={text} onValue={setText} autocomplete="off" />
        <div class="row">
          <Button type="submit" kind="secondary" icon="search">
            {t.find}
          </Button>
          <Button kind="quiet" icon="download" busy={download.busy} onClick={() => download.run()}>
            {t.export}
          </Button>
        </div>
      </Form>
      <ErrorNotice error={download.error} />
      <Loaded of={loaded}>
        {([cards, tillOf]) =>
          cards.length === 0 ? (
            <Empty icon="card" title={t.none}>
              {search ? t.noMatch : t.sell}
            </Empty>
          ) : (
            <>
              <ul class="list">
                {cards.slice(0, most).map((card) => (
                  <CardRow key={card.card} card={card} till={tillOf(card)} />
                ))}
              </ul>
              {cards.length > most && (
                <Button kind="quiet" onClick={() => setQuery({ search, most: 2 * most })}>
                  {common.more}
                </Button>
              )}
            </>
          )
        }
      </Loaded>
    </div>
  );
}

export function Cards({ path: [digits], ...desk }: Desk & { path: string[] }) {
  return digits ? <CardScreen key={digits} {...desk} cardKey={`ed25519:${digits}`} /> : <CardList {...desk} />;
}
