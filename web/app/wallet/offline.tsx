// The wallet without a connection: the last balances that this device saw, with their time, and nothing to act on.
import type { JSX } from 'preact';
import { dateTime, money, quantity, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { Notice, Page, Row, Text, VoucherCard } from '../shared/ui/index.ts';
import { type Asset, cardSize, type Holding } from './assets.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    offline: 'You are offline. Paying and showing a code need a connection.',
    asOf: (account: string, time: string) => `Account ${account} as of ${time}. It may have changed since then.`,
  },
  {
    offline: '当前处于离线状态，联网后才能付款或出示券码。',
    asOf: (account, time) => `以下是账户 ${account} 截至 ${time} 的情况，此后可能已有变动。`,
  },
);

interface Snapshot {
  time: number;
  balances: { of: Asset; available: string }[];
}

/** Unchanged balances are stored again this often, in milliseconds, to keep their time recent. */
const SAVE_EVERY = 60_000;

const nameOf = (account: string): string => `wallet.snapshot.${account}`;
let saved = { content: '', time: 0 };

/** A snapshot is only a convenience, so a failure to store it is ignored. */
export function saveSnapshot(account: string, holdings: Holding[]): void {
  const balances = holdings
    .filter(({ available }) => available > 0n)
    .map(({ asset, name, decimals, kind, voucher, available }) => ({
      of: { asset, name, decimals, kind, voucher },
      available: String(available),
    }));
  const [content, time] = [JSON.stringify([account, balances]), Math.round(ledgerNow())];
  if (content === saved.content && time - saved.time < SAVE_EVERY) return;
  saved = { content, time };
  store.set(nameOf(account), { time, balances } satisfies Snapshot).catch(() => undefined);
}

export async function forgetSnapshots(accounts: string[]): Promise<void> {
  for (const account of accounts) await store.remove(nameOf(account));
}

export function OfflineWallet({ account }: { account: string }): JSX.Element {
  const snapshot = useLoad(() => store.get<Snapshot>(nameOf(account)), [account]).data;
  const sums = snapshot?.balances.map(({ of, available }) => ({ of, amount: BigInt(available) })) ?? [];
  return (
    <Page title={words.wallet}>
      <Notice tone="warning">{t.offline}</Notice>
      {snapshot && <p class="muted">{t.asOf(account, dateTime(snapshot.time))}</p>}
      <ul class="list">
        {sums.map(
          ({ amount, of }) =>
            !of.voucher && (
              <Row
                key={of.asset}
                title={<Text>{unitName(of)}</Text>}
                value={of.kind === 'points' ? quantity(amount, of.decimals) : money(amount, of)}
              />
            ),
        )}
      </ul>
      {sums.map(
        (sum) => sum.of.voucher && <VoucherCard key={sum.of.asset} voucher={sum.of.voucher} {...cardSize(sum)} />,
      )}
    </Page>
  );
}
