// Links to gift cards that this key did not make. A sold card's secret includes a random number that never leaves the
// till's browser, so an earlier key of the shop cannot claim it. But that key could give its own link the note of a
// sold card, so the owner sees each one and can end it.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { sum } from '../cashier/takings.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ConfirmSheet, ErrorNotice, Row, Text } from '../shared/ui/index.ts';
import { type Campaign, quantityText } from './campaigns.ts';
import type { Desk } from './desk.ts';
import { type Issue, otherGifts, recoverableOf, shareOf, takeBack } from './links.ts';

const t = defineMessages(
  {
    show: 'Show other keys’ links',
    title: 'Other keys’ links',
    advice:
      'A lost key can still claim the links that it made, and may have marked some as sold. If you lost a key, end ' +
      'those links, and compare the sold cards with your tills’ receipts. If you lost a till’s device, replace its cards.',
    none: 'There are none.',
    sold: 'Marked as sold',
    link: 'Link of another key',
    endLinks: 'End links of other keys',
    takeBack: 'Take back',
    count: 'Cards and links',
    value: 'Unclaimed',
    ends: 'Nobody can claim these afterwards. If a customer has paid for one, give them a new link or their money.',
  },
  {
    show: '查看其他密钥的链接',
    title: '其他密钥的链接',
    advice:
      '丢失的密钥仍可领取它生成的链接，也可能把链接标为已售。如密钥丢失，请作废这些链接，并对照收银小票核对已售礼品卡。如收银设备丢失，请换发它售出的礼品卡。',
    none: '没有此类链接。',
    sold: '标为已售',
    link: '其他密钥生成的链接',
    endLinks: '作废其他密钥生成的链接',
    takeBack: '收回',
    count: '礼品卡和链接',
    value: '未领取',
    ends: '收回后将无法领取。如顾客已付款，请补发链接或退款。',
  },
);

type Gift = Api['Gift'];

/** A till ends its note with the time of the sale. */
const isMarkedSold = ({ shares, note = '' }: Gift): boolean => shares === 1 && note.endsWith(' UTC');

export function OtherCards({ shop, campaign, refresh, issues }: Desk & { campaign: Campaign; issues: Issue[] }) {
  const [gifts, setGifts] = useState<Gift[]>();
  const [chosen, setChosen] = useState<Gift[]>();
  // This takes a request for each card, so it waits for the owner to ask.
  const find = useAction(async () => setGifts(await otherGifts(shop, campaign, issues)));
  const confirm = useAction(async (ended: Gift[]) => {
    const keys = ended.map(({ gift }) => gift);
    await takeBack(shop, campaign.asset, keys).finally(refresh);
    setGifts(gifts?.filter((each) => !ended.includes(each)));
    setChosen(undefined);
  });
  if (recoverableOf(campaign, issues) >= campaign.offered) return null;
  if (!gifts) {
    return (
      <>
        <Button kind="quiet" icon="key" busy={find.busy} onClick={() => find.run()}>
          {t.show}
        </Button>
        <ErrorNotice error={find.error} />
      </>
    );
  }
  const links = gifts.filter((each) => !isMarkedSold(each));
  const valueOf = (some: Gift[]): string =>
    quantityText(campaign, sum(some.map((each) => shareOf(each) * BigInt(each.shares_left))));
  return (
    <>
      <h3>{t.title}</h3>
      <p class="muted">{t.advice}</p>
      {gifts.length === 0 && <p>{t.none}</p>}
      <ul class="list desk-list">
        {gifts.map((each) => (
          <Row
            key={each.gift}
            title={`${isMarkedSold(each) ? t.sold : t.link} · ${valueOf([each])}`}
            detail={each.note && <Text>{each.note}</Text>}
          >
            <Button kind="quiet" small onClick={() => setChosen([each])}>
              {t.takeBack}
            </Button>
          </Row>
        ))}
      </ul>
      {links.length > 0 && (
        <Button kind="quiet" icon="undo" onClick={() => setChosen(links)}>
          {t.endLinks}
        </Button>
      )}
      {chosen && (
        <ConfirmSheet
          title={t.takeBack}
          facts={[
            [t.count, String(chosen.length)],
            [t.value, valueOf(chosen)],
          ]}
          confirm={t.takeBack}
          danger
          busy={confirm.busy}
          error={confirm.error}
          onConfirm={() => confirm.run(chosen)}
          onClose={() => {
            confirm.clear();
            setChosen(undefined);
          }}
        >
          <p>{t.ends}</p>
        </ConfirmSheet>
      )}
    </>
  );
}
