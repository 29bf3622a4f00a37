// A checkout as the ledger has it. A link carries only its id, so it can change neither the terms nor the way back.
import type { Api, Client } from '@syndic/sdk';
import { UserError } from './errors.ts';
import { money, type Unit, unitName } from './format.ts';
import { defineMessages } from './i18n.ts';
import { cached, chainId, ledger, ownLedger, unitOn } from './ledger.ts';
import { bankName, speaksFor } from './ledgers.ts';
import { bankOf } from './other-banks.ts';
import { loadParts, type Part } from './payment-parts.ts';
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
  /** The name of the payee's bank. */
  bank?: string | undefined;
  /** If vouchers paid some of it. */
  parts?: Part[] | undefined;
};

export const CHECKOUT_REFRESH = 2000;

const knownParts = new Map<string, ReturnType<typeof loadParts>>();

/** The outcome is shown even if its parts cannot be read. */
async function partsOf(client: Client, { accepts_vouchers: acceptsVouchers, payment }: Api['Checkout']) {
  if (!acceptsVouchers || payment === undefined) return undefined;
  return (await cached(knownParts, payment, () => loadParts(client, payment)).catch(() => undefined))?.parts;
}

/** Only a client that reads for one of the two parties learns the payer and the parts. */
export async function loadCheckout(request: string, client: Client = ledger, on = ownLedger): Promise<Checkout> {
  // The chain's status also gives the node's clock and public address.
  const [found] = await Promise.all([client.find('/v1/checkouts/{request}', { path: { request } }), chainId()]);
  if (!found || !speaksFor(on, found.to)) throw new UserError(t.unknown);
  const [unit, shop, bank, parts] = await Promise.all([
    unitOn(on, found.asset),
    currentShopName(found.to, on.client),
    bankName(bankOf(found.to)),
    partsOf(client, found),
  ]);
  return { ...found, unit, shop, bank, parts };
}

export const askedText = ({ amount, unit }: Pick<Checkout, 'amount' | 'unit'>): string =>
  amount ? money(amount, unit) : `${t.anyAmount} (${unitName(unit)})`;
