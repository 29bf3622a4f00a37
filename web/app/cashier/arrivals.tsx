// Announces the payments that reach the shop without a till, such as those to its counter code.
import { useRef, useState } from 'preact/hooks';
import { money, shortAccount, time, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow, unitOf } from '../shared/ledger.ts';
import { IconButton, Notice, Text } from '../shared/ui/index.ts';
import { loadLines } from './report.ts';
import type { Till } from './session.ts';
import { loadBookings } from './takings.ts';

const t = defineMessages(
  {
    received: (amount: string) => `${amount} received by counter code or transfer`,
    more: (count: number) => `${count} more under “Today”`,
    dismiss: 'Dismiss',
  },
  {
    received: (amount) => `收款码或转账到账 ${amount}`,
    more: (count) => `另有 ${count} 笔，见“今日”`,
    dismiss: '知道了',
  },
);

const CHECK_EVERY = 4000;
/** An old announcement could pass for the next customer's payment. */
const SHOWN_FOR = 5 * 60_000;
const SHOWN_MAX = 3;

interface Arrival {
  id: string;
  at: number;
  amount: string;
  unit: Unit;
  detail: string;
}

export function Arrivals({ till, isSelling }: { till: Till; isSelling: boolean }) {
  const [arrivals, setArrivals] = useState<Arrival[]>([]);
  const unread = useRef(Math.floor(ledgerNow()));
  const check = async (): Promise<void> => {
    const oldest = Math.floor(ledgerNow()) - SHOWN_FOR;
    const from = Math.max(unread.current, oldest);
    // Bookings cost the node much less than a report, which only classifies the new ones.
    const credits = (await loadBookings(till, { from })).filter(({ direction }) => direction === 'credit');
    const until = credits[0] ? Number(credits[0].time) + 1 : from;
    const added: Arrival[] = [];
    for (const line of (await loadLines(till, from, until)).lines) {
      const { id, kind, channel, amount, asset, customer, sale, text } = line;
      if (kind !== 'sale' || channel !== 'transfer') continue;
      const detail = [customer && shortAccount(customer), sale ?? text].filter(Boolean).join(' · ');
      added.push({ id, at: Number(line.time), amount, unit: await unitOf(asset), detail });
    }
    unread.current = until;
    setArrivals((old) => [...added, ...old].filter(({ at }) => at >= oldest));
  };
  useLoad(check, [], { every: CHECK_EVERY });
  if (!isSelling || arrivals.length === 0) return null;
  return (
    <Notice tone="success">
      <div class="till-arrivals">
        <div>
          {arrivals.slice(0, SHOWN_MAX).map(({ id, at, amount, unit, detail }) => (
            <p key={id}>
              <strong>{t.received(money(amount, unit))}</strong> {time(at)} · <Text>{detail}</Text>
            </p>
          ))}
          {arrivals.length > SHOWN_MAX && <p>{t.more(arrivals.length - SHOWN_MAX)}</p>}
        </div>
        <IconButton icon="close" label={t.dismiss} onClick={() => setArrivals([])} />
      </div>
    </Notice>
  );
}
