// The campaign templates, and the form values with which each starts.
import { defineMessages } from '../shared/i18n.ts';

export const TEMPLATES = ['amount', 'percent', 'minimum', 'item', 'card', 'points'] as const;
export type Template = (typeof TEMPLATES)[number];

export const TEMPLATE_ICONS = {
  amount: 'tag',
  percent: 'chart',
  minimum: 'shop',
  item: 'gift',
  card: 'card',
  points: 'refresh',
} as const;

export const templateNames = defineMessages(
  {
    amount: 'Amount off',
    percent: 'Percentage off',
    minimum: 'Minimum spend',
    item: 'Free item',
    card: 'Gift card',
    points: 'Points',
  },
  { amount: '代金券', percent: '折扣券', minimum: '满减券', item: '兑换券', card: '礼品卡', points: '积分' },
);

export const templateExamples = defineMessages(
  {
    amount: '5 off any bill',
    percent: '20% off, up to a limit',
    minimum: 'Spend 100, get 20 off',
    item: 'One coffee on the house',
    card: 'A balance to use over several visits',
    points: 'Earned with each purchase, spent on bills or rewards',
  },
  {
    amount: '无门槛立减，如减 5',
    percent: '按比例优惠，如 8 折',
    minimum: '满额立减，如满 100 减 20',
    item: '免费兑换，如一杯咖啡',
    card: '储值余额，可分次使用',
    points: '消费得积分，可抵现或换好礼',
  },
);

export const TEMPLATE_DEFAULTS: Record<Template, { value: string; minimum: string; days: string }> = {
  amount: { value: '5', minimum: '', days: '30' },
  percent: { value: '50', minimum: '', days: '30' },
  minimum: { value: '20', minimum: '100', days: '30' },
  item: { value: '4', minimum: '', days: '30' },
  card: { value: '50', minimum: '', days: '1095' },
  points: { value: '100', minimum: '', days: '30' },
};
