// Why a shop's payment code is refused.
import { defineMessages } from './i18n.ts';

export const codeFaults = defineMessages(
  {
    damaged: 'This payment code is damaged. Scan it again.',
    foreign: 'This code is for another payment network.',
    ambiguous: 'This code names two payees on this network. Ask the shop for a new code.',
    currency: 'This code names two different currencies. Ask the shop for a new code.',
    amount: 'The amount in this code is not valid in its currency.',
    fee: 'This code asks for a tip or fee in a way that cannot be paid here.',
  },
  {
    damaged: '收款码已损坏，请重新扫描。',
    foreign: '这是其他支付平台的收款码，暂不支持。',
    ambiguous: '该收款码包含本网络的两个收款方，请向商家索取新的收款码。',
    currency: '该收款码中的币种不一致，请向商家索取新的收款码。',
    amount: '收款码中的金额对该币种无效。',
    fee: '无法支付该收款码要求的小费或手续费。',
  },
);
