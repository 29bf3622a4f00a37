// What the wallet says about requests to its bank.
import { defineMessages } from '../shared/i18n.ts';

export const requestStatuses = defineMessages<Record<string, string>>(
  {
    pending: 'Waiting for the bank',
    'awaiting-approval': 'Being approved',
    approved: 'Done',
    declined: 'Declined',
    expired: 'Expired without an answer',
    lost: 'The bank no longer has this request',
    debited: 'Debited, waiting for the bank to pay',
    untraced: 'Debited, payment not confirmed',
    paid: 'Paid by the bank',
    returning: 'Not paid, the bank is giving it back',
    returned: 'Given back to your account',
  },
  {
    pending: '等待银行处理',
    'awaiting-approval': '银行复核中',
    approved: '已完成',
    declined: '未通过',
    expired: '已超时未处理',
    lost: '银行已查不到这笔申请',
    debited: '已扣款，等待银行付款',
    untraced: '已扣款，尚未确认付款',
    paid: '银行已付款',
    returning: '未付款，银行正在退回',
    returned: '已退回账户',
  },
);

export const declineReasons = defineMessages<Record<string, string>>(
  {
    details: 'The details were incomplete or wrong.',
    identity: 'The bank could not confirm your identity.',
    duplicate: 'It repeats another request.',
    funds: 'The money was not there.',
    other: 'Ask your bank for the reason.',
  },
  {
    details: '资料不完整或有误。',
    identity: '银行未能核实你的身份。',
    duplicate: '与另一笔申请重复。',
    funds: '款项未到位。',
    other: '具体原因请咨询银行。',
  },
);

export const isOpenRequest = ({ status }: { status: string }): boolean =>
  status === 'pending' || status === 'awaiting-approval';
