// The part of the campaign form that limits what a discount can cost: per sale, per customer and in total.
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Field, Notice, Select } from '../shared/ui/index.ts';
import { type Draft, type DraftField, type Plan, STACKINGS } from './draft.ts';

const stackingNames = defineMessages(
  {
    exclusive: 'One discount voucher of any campaign',
    campaign: 'One of this campaign, and others',
    unlimited: 'Any number',
  },
  { exclusive: '每单限用一张优惠券', campaign: '本券限一张，可与其他券同用', unlimited: '不限张数，可叠加' },
);

const t = defineMessages(
  {
    stacking: 'Vouchers in one sale',
    exclusiveHint: 'Gift cards, and vouchers that allow combining, can still be used with it.',
    stacks: 'These vouchers add up: enough of them make a bill free.',
    perHolder: 'Uses for each customer',
    budget: 'Budget (optional)',
    noLimit: 'No limit',
    budgetHint: 'When the discounts reach it, tills refuse the remaining vouchers, including those already claimed.',
    cost: (amount: string) => `This campaign gives at most ${amount} in discounts.`,
  },
  {
    stacking: '叠加规则',
    exclusiveHint: '礼品卡和允许叠加的券仍可同时使用。',
    stacks: '本券可以叠加：张数足够时，整单都会免单。',
    perHolder: '每人限用次数',
    budget: '活动预算（选填）',
    noLimit: '不限',
    budgetHint: '累计优惠达到预算后，其余的券将无法核销，包括顾客已领到的。',
    cost: (amount) => `本活动最多优惠 ${amount}。`,
  },
);

export interface Binding {
  value: string;
  error: string | undefined;
  onValue: (text: string) => void;
}

interface Props {
  draft: Draft;
  bind: (name: DraftField) => Binding;
  change: (changes: Partial<Draft>) => void;
}

export function costText({ voucher, count }: Plan): string | undefined {
  if (!voucher) return undefined;
  const all = BigInt(voucher.terms.worth ?? 0) * BigInt(count);
  const budget = BigInt(voucher.terms.budget ?? all);
  return t.cost(money(budget < all ? budget : all, voucher.currency));
}

export function Limits({ draft, bind, change }: Props) {
  return (
    <>
      <Select
        label={t.stacking}
        hint={draft.stacking === 'exclusive' ? t.exclusiveHint : undefined}
        value={draft.stacking}
        options={STACKINGS.map((value) => ({ value, label: stackingNames[value] }))}
        onValue={(stacking) => change({ stacking })}
      />
      {draft.stacking === 'unlimited' && <Notice tone="warning">{t.stacks}</Notice>}
      <Field label={t.perHolder} inputMode="numeric" placeholder={t.noLimit} {...bind('perHolder')} />
      <Field
        label={t.budget}
        hint={t.budgetHint}
        inputMode="decimal"
        placeholder={t.noLimit}
        suffix={draft.currency}
        {...bind('budget')}
      />
    </>
  );
}
