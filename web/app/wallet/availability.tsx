// A card that shows whether its voucher can be used.
import type { ComponentProps } from 'preact';
import { type Load, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { type Availability, AvailabilityNotice, hasObstacle } from '../shared/ui/availability.tsx';
import { VoucherCard } from '../shared/ui/index.ts';
import { withCard } from '../shared/voucher.ts';
import { useWallet } from './context.ts';

const t = defineMessages(
  { unknown: 'Whether it can be used could not be checked.', stamp: 'Unusable' },
  { unknown: '暂时无法确认是否可用。', stamp: '已失效' },
);

/** The answer for the wallet's account, and for the units that it holds. */
export function useAvailability(asset: string, every = 5000): Load<Availability> {
  const { account, client } = useWallet();
  const options = { path: { asset }, query: { holder: account } };
  return useLoad(() => client.get('/v1/vouchers/{asset}/availability', options), [asset, account], { every });
}

type CardProps = Omit<ComponentProps<typeof VoucherCard>, 'children'>;

/** A compact card mentions only an obstacle. */
export function CheckedCard({ of, ...card }: CardProps & { of: Pick<Load<Availability>, 'data' | 'error'> }) {
  const answer = of.error ? undefined : of.data;
  const isUnusable = answer?.status === 'never' && answer.obstacle !== 'expired';
  const stamp = card.stamp ?? (isUnusable ? t.stamp : undefined);
  const isShown = answer && (!card.compact || hasObstacle(answer));
  return (
    <VoucherCard {...card} voucher={withCard(card.voucher, of.data)} stamp={stamp}>
      {isShown ? <AvailabilityNotice answer={answer} /> : Boolean(of.error) && <p class="muted small">{t.unknown}</p>}
    </VoucherCard>
  );
}
