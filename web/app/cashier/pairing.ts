// The link with which the merchant desk hands a restricted key to a device: PAGE#pair=ACCOUNT.SEED
import { normalizeAccount } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { pageUrl } from '../shared/ledger.ts';
import { fromHex, toHex } from '../shared/secrets.ts';

const t = defineMessages(
  {
    none: 'This is not a pairing link. Get one from the merchant desk, under “Tills and staff”.',
    damaged: 'This pairing link is incomplete or was changed. Copy the whole link from the merchant desk again.',
  },
  {
    none: '这不是绑定链接。请在商家后台的“收银台与员工”中获取。',
    damaged: '绑定链接不完整或已被改动，请到商家后台重新复制完整链接。',
  },
);

export interface Pairing {
  account: string;
  seed: Uint8Array;
}

export function pairingUrl(page: 'cashier' | 'merchant', { account, seed }: Pairing): string {
  return pageUrl(page, `pair=${account}.${toHex(seed)}`);
}

export const mentionsPairing = (text: string): boolean => /pair(=|%3D)/i.test(text);

/** Accepts a link or its fragment, in any case and with text appended by a chat. */
export function readPairing(text: string): Pairing {
  if (!mentionsPairing(text)) throw new UserError(t.none);
  const [, account, seed] = /pair(?:=|%3D)([a-z0-9-]+)\.([0-9a-f]{64})/i.exec(text) ?? [];
  if (!account || !seed) throw new UserError(t.damaged);
  try {
    return { account: normalizeAccount(account), seed: fromHex(seed.toLowerCase()) };
  } catch {
    throw new UserError(t.damaged);
  }
}
