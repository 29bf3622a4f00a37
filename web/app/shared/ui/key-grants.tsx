// A right to issue that the bank has granted to a key. Unlike a grant to the account, it outlasts a change of keys.
import type { Api, Client } from '@syndic/sdk';
import { date } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { Notice } from './feedback.tsx';

const t = defineMessages(
  {
    warning: (key: string, until: string) =>
      `The right to issue this shop’s vouchers and gift cards belongs to the key ${key}…, not to the account. ` +
      `Until ${until}, that key can issue them alone, even when it is no longer a signer. ` +
      'Ask your bank to move the right to the account, or to revoke it.',
  },
  {
    warning: (key, until) =>
      `本店的发券权限属于密钥 ${key}…，而不属于账户。${until} 之前，即使该密钥不再是签署人，也能单独发行卡券和礼品卡。` +
      '请联系银行将权限转到账户，或将其撤销。',
  },
);

/** An account's list has one page. */
export const loadGrants = async (client: Client, owner: string): Promise<Api['ShopGrant'][]> =>
  (await client.get('/v1/shop-grants', { query: { owner } })).grants;

/** Warns of those grants that belong to a key. */
export function KeyGrants({ grants }: { grants: Api['ShopGrant'][] }) {
  return (
    <>
      {grants.map(
        ({ key, until }) =>
          key && (
            <Notice key={key} tone="danger">
              {t.warning(key.slice(0, 16), date(until))}
            </Notice>
          ),
      )}
    </>
  );
}
