// The screens that the desk's menus list.
import type { ComponentType } from 'preact';
import type { IconName } from '../shared/ui/index.ts';
import { Cards } from './card-list.tsx';
import { cardText } from './card-words.ts';
import { CounterCode, counterText } from './counter-code.tsx';
import type { Desk } from './desk.ts';
import { FeeScreen, feeText } from './fees.tsx';
import { PARTNER_ROUTE, partnerText, PartnerVouchers } from './partner-vouchers.tsx';
import { linkText, PaymentLinks } from './payment-links.tsx';

export interface MenuScreen {
  /** The first part of its route. `View` gets the others as `path`. */
  route: string;
  tab: 'get-paid' | 'more';
  icon: IconName;
  title: () => string;
  hint: () => string;
  View: ComponentType<Desk & { path: string[] }>;
}

export const SCREENS: MenuScreen[] = [
  { route: 'cards', tab: 'more', icon: 'card', title: () => cardText.title, hint: () => cardText.hint, View: Cards },
  {
    route: 'counter',
    tab: 'get-paid',
    icon: 'qr',
    title: () => counterText.title,
    hint: () => counterText.hint,
    View: CounterCode,
  },
  {
    route: 'links',
    tab: 'get-paid',
    icon: 'link',
    title: () => linkText.title,
    hint: () => linkText.hint,
    View: PaymentLinks,
  },
  {
    route: PARTNER_ROUTE,
    tab: 'more',
    icon: 'shop',
    title: () => partnerText.title,
    hint: () => partnerText.hint,
    View: PartnerVouchers,
  },
  { route: 'fees', tab: 'more', icon: 'bank', title: () => feeText.title, hint: () => feeText.hint, View: FeeScreen },
];
