// The points that purchases have earned and no till has awarded. The node says what is due.
import type { Api, Instruction } from '@syndic/sdk';
import { loadBalances } from '../cashier/currencies.ts';
import { awardInstruction, loadPoints } from '../cashier/points.ts';
import { DAY, sum } from '../cashier/takings.ts';
import { errorCode, RefusalError } from '../shared/errors.ts';
import { dateTime, money, shortAccount } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ErrorNotice, Notice, Row, Text, toast } from '../shared/ui/index.ts';
import type { CampaignProps } from './campaign.tsx';
import { availableOf, type Campaign, canMint } from './campaigns.ts';
import type { Desk } from './desk.ts';
import { POINTS_STOCK } from './earning-rule.ts';
import { apply, type Shop } from './session.ts';

const t = defineMessages(
  {
    title: 'Awards that are due',
    why: 'A till may have been offline or lost, over its daily limit, or out of points to award.',
    more: 'More are waiting than are listed here.',
    mints: (points: string) => `The stock is too small, so another ${points} will be issued first.`,
    short: 'The stock is too small, and your bank does not allow this key to issue more.',
    make: (points: string) => `Award ${points}`,
    made: 'The points were awarded.',
    waiting: 'Customers are waiting for points that they have earned.',
  },
  {
    title: '待补发的积分',
    why: '这些积分尚未由收银台发放，可能是设备离线或遗失、超出每日限额，或库存不足。',
    more: '还有更多待补发的积分未列出。',
    mints: (points) => `库存不足，将先追加发行 ${points}。`,
    short: '库存不足，且银行未允许当前密钥追加发行。',
    make: (points) => `补发 ${points}`,
    made: '积分已补发。',
    waiting: '有顾客的消费积分尚未发放。',
  },
);

type Award = Api['PointsAward'];

const LISTED_MAX = 20;
/** A transaction has at most 64 instructions. */
const BATCH_SIZE = 50;
/** The node reads every sale of the period, so the dashboard asks about recent ones only, and seldom. */
const RECENT = 7 * DAY;
const NOTICE_REFRESH = 300_000;

const loadRecent = (shop: Shop): Promise<Api['ShopPoints']> => loadPoints(shop, { from: ledgerNow() - RECENT });

async function loadDue(shop: Shop, points: string): Promise<{ awards: Award[]; hasMore: boolean }> {
  const { awards, has_more } = await loadPoints(shop, { from: 0 }).catch((error: unknown) => {
    // The node refuses a period with too many transactions.
    if (errorCode(error) === 'malformed') return loadRecent(shop);
    throw error;
  });
  return { awards: awards.filter(({ asset }) => asset === points), hasMore: has_more };
}

const totalOf = (awards: Award[]): bigint => sum(awards.map(({ due }) => due));

/** More than the shortfall, so that the next purchase does not find the stock empty again. */
function topUpFor(awards: Award[], stock: bigint): bigint {
  const short = totalOf(awards) - stock;
  return short > 0n ? (short / POINTS_STOCK + 1n) * POINTS_STOCK : 0n;
}

async function makeAwards(shop: Shop, campaign: Campaign): Promise<void> {
  const { asset } = campaign;
  const since = Date.now();
  const send = (id: string, instructions: Instruction[]) =>
    apply(shop, { id, since, route: `campaign/${asset}`, instructions });
  // A refund or a till may have changed what is due since it was listed.
  const [{ awards }, balances] = await Promise.all([loadDue(shop, asset), loadBalances(shop)]);
  const amount = canMint(shop, campaign) ? topUpFor(awards, availableOf(balances, asset)) : 0n;
  if (amount > 0n) await send(`top-up:${asset}:${amount}`, [{ type: 'AssetMint', asset, to: shop.account, amount }]);

  const refusals: RefusalError[] = [];
  const award = async (batch: Award[]): Promise<void> => {
    try {
      const instructions = batch.map((each) => awardInstruction(shop.account, each));
      await send(`award:${batch[0]?.order}:${batch.length}:${totalOf(batch)}`, instructions);
    } catch (error) {
      if (!(error instanceof RefusalError)) throw error;
      // One refused award, such as one that a till has just made, must not hold back the others.
      if (batch.length > 1) for (const each of batch) await award([each]);
      else if (errorCode(error) !== 'order_repeated') refusals.push(error);
    }
  };
  for (let start = 0; start < awards.length; start += BATCH_SIZE) await award(awards.slice(start, start + BATCH_SIZE));
  if (refusals[0]) throw refusals[0];
}

export function DueAwards({ shop, campaign, refresh }: CampaignProps) {
  const due = useLoad(() => loadDue(shop, campaign.asset), [campaign.asset], { every: NOTICE_REFRESH });
  const make = useAction(async () => {
    await makeAwards(shop, campaign).finally(() => {
      due.reload();
      return refresh();
    });
    toast(t.made);
  });
  const { awards = [], hasMore = false } = due.data ?? {};
  if (awards.length === 0) return <ErrorNotice error={due.error} onRetry={due.reload} />;
  const topUp = make.busy ? 0n : topUpFor(awards, campaign.stock);
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <p class="muted small">{t.why}</p>
      <ul class="list">
        {awards.slice(0, LISTED_MAX).map(({ order, customer, sale, time, due }) => (
          <Row
            key={order}
            title={shortAccount(customer)}
            detail={<Text>{[dateTime(time), sale].filter(Boolean).join(' · ')}</Text>}
            value={money(due, { asset: '', decimals: campaign.decimals }).trim()}
          />
        ))}
      </ul>
      {(hasMore || awards.length > LISTED_MAX) && <p class="muted small">{t.more}</p>}
      {shop.isOwner && topUp > 0n && (
        <Notice tone="warning">{canMint(shop, campaign) ? t.mints(money(topUp, campaign)) : t.short}</Notice>
      )}
      <ErrorNotice error={make.error} />
      {shop.isOwner && (
        <Button busy={make.busy} onClick={() => make.run()}>
          {t.make(money(totalOf(awards), campaign))}
        </Button>
      )}
    </section>
  );
}

export function AwardsNotice({ shop, portfolio }: Pick<Desk, 'shop' | 'portfolio'>) {
  const points = portfolio.campaigns.filter(({ kind }) => kind === 'points');
  const load = async (): Promise<Award[]> => (points.length > 0 ? (await loadRecent(shop)).awards : []);
  const awards = useLoad(load, [points.length > 0], { every: NOTICE_REFRESH }).data ?? [];
  return (
    <>
      {points
        .filter((campaign) => awards.some(({ asset }) => asset === campaign.asset))
        .map(({ asset, name }) => (
          <Notice key={asset} tone="warning">
            {t.waiting}{' '}
            <a href={`#/campaign/${asset}`}>
              <Text>{name}</Text>
            </a>
          </Notice>
        ))}
    </>
  );
}
