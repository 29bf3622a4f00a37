// The points that a purchase has earned, on its result screen.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dateTime, pointsText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Text } from '../shared/ui/index.ts';
import { loadSum, type Sum } from './assets.ts';
import { useWallet } from './context.ts';
import { loadShopTerms } from './customer-points.ts';

const t = defineMessages(
  { from: (time: string) => `yours from ${time}` },
  { from: (time) => `${time} 到账` },
);

/** The shop's books can be a moment behind the payment. */
const ASK_EVERY = 2000;
const ASK_FOR = 20_000;

/** Shows nothing unless the node lists an award for this very transaction. */
export function Earned({ shop, transaction }: { shop: string; transaction: string }): JSX.Element | null {
  const wallet = useWallet();
  const [since] = useState(Date.now);
  const [answer, setAnswer] = useState<{ sum: Sum; from: string | undefined } | null>();
  const ask = async () => {
    if (answer !== undefined) return;
    const [terms] = await loadShopTerms(wallet, shop);
    const award = terms?.awards.find(({ payment }) => payment?.startsWith(`${transaction}:`));
    if (award) {
      const sum = await loadSum({ asset: award.asset, amount: BigInt(award.earned) - BigInt(award.set_off) });
      setAnswer({ sum, from: BigInt(award.pending ?? 0) > 0n ? award.due_at : undefined });
    } else if (!terms?.rule || Date.now() > since + ASK_FOR) setAnswer(null);
  };
  useLoad(ask, [shop, transaction], { every: ASK_EVERY });
  if (!answer || answer.sum.amount <= 0n) return null;
  const { sum, from } = answer;
  return (
    <p class="wallet-earned" role="status">
      <strong>+{pointsText(sum.amount, sum.of.decimals)}</strong>{' '}
      <span class="wallet-line small">
        <Text>{sum.of.name}</Text>
        {from !== undefined && ` · ${t.from(dateTime(from))}`}
      </span>
    </p>
  );
}
