import type { Card } from '../shared/cards.ts';
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';

export const cardText = defineMessages(
  {
    title: 'Gift cards',
    hint: 'Find, refund or replace a sold card',
    name: 'Gift card',
    key: 'Public key',
    created: 'Issued',
    sale: 'Sale',
    till: 'Till',
    formerTill: 'A former till',
    amount: 'Original value',
    left: 'Balance',
    leftAtEnd: 'Balance when it ended',
    currency: 'Currency',
    until: 'Valid until',
    status: 'Status',
    replacement: 'Replacement',
    link: 'Link',
    active: 'Active',
    spent: 'Used up',
    moved: 'In a wallet',
    cancelled: 'Cancelled',
    replaced: 'Replaced',
    expired: 'Expired',
  },
  {
    title: '礼品卡',
    hint: '查询已售礼品卡，办理退卡或补卡',
    name: '礼品卡',
    key: '公钥',
    created: '发卡时间',
    sale: '单号',
    till: '收银台',
    formerTill: '已停用的收银台',
    amount: '面值',
    left: '余额',
    leftAtEnd: '失效时余额',
    currency: '币种',
    until: '有效期至',
    status: '状态',
    replacement: '补发卡',
    link: '链接',
    active: '可用',
    spent: '已用完',
    moved: '已存入卡包',
    cancelled: '已作废',
    replaced: '已补卡',
    expired: '已过期',
  },
);

export const cardStatus = ({ status, left }: Card): string =>
  cardText[status === 'active' && left === '0' ? 'spent' : status];

export const cardMoney = ({ currency, decimals }: Card, units: string): string =>
  money(units, { asset: currency, decimals });
