// A checkout as the ledger has it. A link carries only its id, so it can change neither the terms nor the way back.
import type { Api, Client } from '@syndic/sdk';
import { UserError } from './errors.ts';
import { money, type Unit, unitName } from './format.ts';
import { defineMessages } from './i18n.ts';
import { chainId, ledger, ownLedger, unitOn } from './ledger.ts';
import { speaksFor } from './ledgers.ts';
import { currentShopName } from './shops.ts';

const t = defineMessages(
  {
    anyAmount: 'Any amount',
    unknown: 'This network has no such payment request. Ask for a new link.',
  },
  { anyAmount: '金额不限', unknown: '本网络中没有这张收款单，请向对方索取新链接。' },
);

export type Checkout = Api['Checkout'] & {
  unit: Unit;
  /** The payee's public name, if it is a shop. */
  shop?: string | undefined;
};

export const CHECKOUT_REFRESH = 2000;

/** Only a client that reads for one of the two parties learns the payer. */
export async function loadCheckout(request: string, client: Client = ledger, on = ownLedger): Promise<Checkout> {
  // The chain's status also gives the node's clock and public address.
  const [found] = await Promise.all([client.find('/v1/checkouts/{request}', { path: { request } }), chainId()]);
  if (!found || !speaksFor(on, found.to)) throw new UserError(t.unknown);
  const [unit, shop] = await Promise.all([unitOn(on, found.asset), currentShopName(found.to, on.client)]);
  return { ...found, unit, shop };
}

export const askedText = ({ amount, unit }: Pick<Checkout, 'amount' | 'unit'>): string =>
  amount ? money(amount, unit) : `${t.anyAmount} (${unitName(unit)})`;
