import { shopColour, shopInitials } from '../shop-look.ts';
import { classes } from './button.tsx';
import { Icon } from './icon.tsx';

/** Stands beside a shop's name, in place of a logo. The style sheet draws the initials, so they are no part of the text. */
export function ShopMark({ name, size }: { name: string; size?: 'small' | 'large' }) {
  const initials = shopInitials(name);
  return (
    <span
      class={classes('shop-mark', size && `shop-mark-${size}`)}
      style={{ '--shop': shopColour(name) }}
      data-initials={initials}
      aria-hidden="true"
    >
      {!initials && <Icon name="shop" />}
    </span>
  );
}
