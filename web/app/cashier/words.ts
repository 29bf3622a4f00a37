// Words that several screens of the till use.
import { defineMessages } from '../shared/i18n.ts';

export const tenderNames = defineMessages(
  { wallet: 'Wallet', cash: 'Cash', terminal: 'Card terminal', card: 'Gift card', points: 'Points' },
  { wallet: '卡包支付', cash: '现金', terminal: '刷卡', card: '礼品卡', points: '积分' },
);

export const words = defineMessages(
  {
    sale: 'Sale',
    total: 'Bill total',
    change: 'Change',
    rest: 'Left on the card',
    camera: 'Scan with camera',
    split: 'Split or give change',
    receipt: 'Receipt',
    cardEnded:
      'Nothing can go back to a gift card that was cancelled or has expired. Instead, the owner gives a new card for ' +
      'the refund with “Print codes” in a gift card campaign of the merchant desk, or pays cash from outside the ' +
      'drawer. The till records neither, so note it on the receipt.',
    voidSale: 'Void sale',
    voided: 'Voided',
    nextSale: 'Next sale',
    backToSale: 'Back to the sale',
    card: (name: string) => (/gift card/i.test(name) ? name : `Gift card: ${name}`),
    incomplete: 'This service lacks transactions of the period, so wallet payments and vouchers may be missing.',
    otherBank: 'The customer is at another bank. If that bank refuses the refund, the amount comes back to the shop.',
  },
  {
    sale: '单号',
    total: '消费金额',
    change: '找零',
    rest: '卡内余额',
    camera: '扫一扫',
    split: '组合支付或找零',
    receipt: '小票',
    cardEnded:
      '礼品卡已作废或已过期，款项无法退回该卡。请店主在商家后台的礼品卡活动中点“打印纸质券”，补发一张等额新卡，' +
      '或用钱箱以外的现金退款。收银台不记录这两种退款，请在小票上注明。',
    voidSale: '作废本单',
    voided: '已作废',
    nextSale: '下一单',
    backToSale: '返回本单',
    card: (name) => (name.includes('礼品卡') ? name : `礼品卡：${name}`),
    incomplete: '该服务缺少这段时间的部分交易，卡包收款和卡券核销可能缺失。',
    otherBank: '顾客在其他银行开户；如该行拒收，款项将退回本店。',
  },
);
