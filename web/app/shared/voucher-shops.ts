// Who owes a voucher, and which shops accept it. Terms can name any shop, so only one that has agreed is shown.
import { defineMessages } from './i18n.ts';
import type { Shop, VoucherInfo } from './voucher.ts';

export const shopWords = defineMessages(
  {
    owedBy: 'Owed by ',
    useAt: 'Use at ',
    more: (others: number) => ` and ${others} more`,
    separator: ', ',
    noneAgreed: 'No shop has agreed to accept it',
    unconfirmed: 'No shop is confirmed to accept it',
    unavailable: ' (not at present)',
    closed: ' (closed)',
  },
  {
    owedBy: '兑付方 ',
    useAt: '适用门店 ',
    more: (others) => ` 及其他${others}家门店`,
    separator: '、',
    noneAgreed: '尚无门店同意受理',
    unconfirmed: '受理门店尚未确认',
    unavailable: '（暂不可用）',
    closed: '（已关闭）',
  },
);

export const nameOfShop = ({ account, label }: Shop): string => label || account;

export const debtorOf = ({ owedBy, shops, terms }: VoucherInfo): Shop =>
  owedBy ?? shops.find(({ account }) => account === terms.fund) ?? { account: terms.fund };

export const acceptingShops = ({ shops, terms }: Pick<VoucherInfo, 'shops' | 'terms'>): Shop[] =>
  shops.filter((shop) => shop.has_agreed ?? shop.account === terms.fund);

/** For a voucher without accepting shops. A list that is not from the node's card does not say who has agreed. */
export const noShopText = ({ shops }: VoucherInfo): string =>
  shops.every((shop) => shop.has_agreed === false) ? shopWords.noneAgreed : shopWords.unconfirmed;

/** Marks a shop that would refuse the voucher while another accepts it. */
export function shopRemark({ shops }: VoucherInfo, { obstacle }: Shop): string {
  if (obstacle === 'shop-closed') return shopWords.closed;
  return obstacle && shops.some((shop) => !shop.obstacle) ? shopWords.unavailable : '';
}
