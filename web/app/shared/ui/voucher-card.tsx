import type { ComponentChildren } from 'preact';
import { count, type Whole } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { shopColour } from '../shop-look.ts';
import { acceptingShops, debtorOf, nameOfShop, noShopText, shopRemark, shopWords } from '../voucher-shops.ts';
import {
  isExpired,
  voucherConditions,
  type VoucherInfo,
  voucherKind,
  voucherValidity,
  voucherValue,
} from '../voucher.ts';
import { classes } from './button.tsx';
import { Text } from './content.tsx';
import { Icon } from './icon.tsx';
import { ShopMark } from './shop-mark.tsx';

const t = defineMessages({ expired: 'Expired' }, { expired: '已过期' });

export function AcceptingShops({ voucher, most = Infinity }: { voucher: VoucherInfo; most?: number }) {
  const shops = acceptingShops(voucher);
  if (shops.length === 0) return <strong>{noShopText(voucher)}</strong>;
  return (
    <>
      {shopWords.useAt}
      {shops.slice(0, most).map((shop, index) => (
        <span key={shop.account}>
          {index > 0 && shopWords.separator}
          <Text>{nameOfShop(shop)}</Text>
          {shopRemark(voucher, shop)}
        </span>
      ))}
      {shops.length > most && shopWords.more(shops.length - most)}
    </>
  );
}

interface VoucherCardProps {
  voucher: VoucherInfo;
  /** How many vouchers the card stands for. */
  quantity?: Whole;
  /** The balance of a gift card, in minor units. */
  balance?: Whole;
  /** Shows only the main condition and the first shop, for lists. */
  compact?: boolean;
  /** Greys the card out, with a word such as "Used". */
  stamp?: string;
  onClick?: () => void;
  children?: ComponentChildren;
}

export function VoucherCard({ voucher, quantity, balance, compact, stamp, onClick, children }: VoucherCardProps) {
  const [mainCondition, ...conditions] = voucherConditions(voucher);
  const mark = stamp ?? (isExpired(voucher) ? t.expired : undefined);
  const isSeveral = voucher.terms.worth !== undefined && quantity !== undefined && BigInt(quantity) > 1n;
  const name = <Text>{voucher.name}</Text>;
  const debtor = debtorOf(voucher);
  const accepting = acceptingShops(voucher);
  const shop = nameOfShop(debtor.label ? debtor : (accepting[0] ?? debtor));
  return (
    <article
      class={classes('voucher', mark !== undefined && 'voucher-spent', compact && 'voucher-compact')}
      style={{ '--shop': shopColour(shop) }}
    >
      <div class="voucher-face">
        <div class="voucher-heading">
          <ShopMark name={shop} />
          <div class="voucher-titles">
            <p class="voucher-shop">
              <Text>{shop}</Text>
            </p>
            <div class="spread">
              {onClick ? (
                <button type="button" class="voucher-name" onClick={() => onClick()}>
                  {name}
                </button>
              ) : (
                <p class="voucher-name">{name}</p>
              )}
              <span class="voucher-tag">
                {mark ?? voucherKind(voucher)}
                {isSeveral && ` ×${count(quantity)}`}
              </span>
            </div>
          </div>
        </div>
        <p class="voucher-value">{voucherValue(voucher, balance)}</p>
        <p>{mainCondition}</p>
      </div>
      <ul class="voucher-terms">
        <li>
          <Icon name="shop" />
          <span>
            <AcceptingShops voucher={voucher} most={compact ? 1 : undefined} />
          </span>
        </li>
        {!accepting.some(({ account }) => account === debtor.account) && (
          <li>
            <Icon name="bank" />
            <span>
              {shopWords.owedBy}
              <Text>{nameOfShop(debtor)}</Text>
            </span>
          </li>
        )}
        <li>
          <Icon name="clock" />
          <span>{voucherValidity(voucher)}</span>
        </li>
        {!compact &&
          conditions.map((condition) => (
            <li key={condition}>
              <Icon name="info" />
              <span>{condition}</span>
            </li>
          ))}
      </ul>
      {children && <div class="voucher-footer">{children}</div>}
    </article>
  );
}
