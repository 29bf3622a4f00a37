// A campaign as its customers see it.
import { count } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Text, VoucherCard } from '../shared/ui/index.ts';
import type { VoucherInfo } from '../shared/voucher.ts';

const t = defineMessages(
  {
    points: (amount: string) => `${amount} points`,
    spend: (shop: string) => `Spend them at ${shop}. They do not expire.`,
  },
  { points: (amount) => `${amount} 积分`, spend: (shop) => `可在${shop}兑换，长期有效。` },
);

export const pointsText = (amount: bigint): string => t.points(count(amount));
export const pointsConditions = (shop: string): string => t.spend(shop);

interface Props {
  name: string;
  shop: string;
  voucher?: VoucherInfo;
  /** The balance of a gift card, or the number of points. */
  each?: bigint;
  /** What a purchase earns of the points. */
  rule?: string;
  /** What the points are worth on a bill. */
  value?: string;
}

export function CustomerCard({ name, shop, voucher, each, rule, value }: Props) {
  if (voucher) return <VoucherCard voucher={voucher} balance={voucher.terms.worth === undefined ? each : undefined} />;
  return (
    <div class="card stack points-card">
      {each !== undefined && <p class="amount">{pointsText(each)}</p>}
      <strong>
        <Text>{name}</Text>
      </strong>
      {rule && <p>{rule}</p>}
      {value && <p>{value}</p>}
      <p class="muted small">
        <Text>{pointsConditions(shop)}</Text>
      </p>
    </div>
  );
}
