import { count, dateTime, money, pointsText, shortAccount } from '../shared/format.ts';
import { Badge, Row, Text } from '../shared/ui/index.ts';
import type { GiftView } from './gift.ts';
import { t } from './messages.ts';

/** The account with the largest share, once every random share is drawn. The earlier claim wins a tie. */
function luckiest({ gift }: GiftView): string | undefined {
  if (!gift.is_random || gift.shares < 2 || gift.claimed.length < gift.shares) return undefined;
  return gift.claimed.reduce((best, share) => (BigInt(share.amount) > BigInt(best.amount) ? share : best)).by;
}

export function Claims({ view }: { view: GiftView }) {
  const { gift, unit, voucher, share: own } = view;
  const quantity = (units: string): string => {
    if (!voucher) return unit.kind === 'points' ? pointsText(units, unit.decimals) : money(units, unit);
    return voucher.terms.worth === undefined ? money(units, voucher.currency) : t.vouchers(count(units));
  };
  const winner = luckiest(view);
  return (
    <section class="card">
      <h2>{t.claims}</h2>
      <p class="muted small">{t.progress(gift.claimed.length, gift.shares, quantity(gift.amount))}</p>
      <ul class="list">
        {gift.claimed.map(({ by, label, amount, at }) => (
          <Row
            key={by}
            icon="user"
            title={by === own?.by ? t.you : <Text>{label || shortAccount(by)}</Text>}
            detail={dateTime(at)}
            value={
              <span class="gift-share">
                {quantity(amount)}
                {by === winner && <Badge tone="warning">{t.luckiest}</Badge>}
              </span>
            }
          />
        ))}
      </ul>
    </section>
  );
}
