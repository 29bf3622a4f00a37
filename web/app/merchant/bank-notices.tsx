// What the shop needs from its bank: the permission to issue vouchers, and accounts for new customers.
import { useState } from 'preact/hooks';
import { DAY } from '../cashier/takings.ts';
import { date } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ErrorNotice, Field, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { KeyGrants, loadGrants } from '../shared/ui/key-grants.tsx';
import type { Desk } from './desk.ts';
import { FieldErrors, readContact } from './inputs.ts';
import { endText, followRequest, forgetRequest, isOpen, startRequest } from './requests.ts';
import type { Shop } from './session.ts';
import { signUpText } from './sign-up.tsx';

const t = defineMessages(
  {
    grantTitle: 'Your bank has not enabled campaigns for this shop',
    renewTitle: (day: string) => `Your permission to create campaigns ends on ${day}`,
    grant: 'You need it to create campaigns and add to their stock. Vouchers that you have issued stay valid.',
    ask: 'Ask the bank',
    waiting: 'Your bank has the request. This page continues by itself when the bank approves.',
    sponsor:
      'New customers cannot claim yet: your bank has no accounts left to open for them. Ask it to allow more. ' +
      'Customers who already have a wallet can claim.',
    frozen: 'Your bank has frozen the shop’s account, so it cannot pay, refund or hand out vouchers. Contact the bank.',
    closed: 'The shop’s account is closed.',
  },
  {
    grantTitle: '开户银行尚未为本店开通发券权限',
    renewTitle: (day) => `发券权限将于 ${day} 到期`,
    grant: '新建活动和追加库存需要该权限，已发出的券不受影响。',
    ask: '向银行申请',
    waiting: '银行已收到申请，审核通过后本页会自动更新。',
    sponsor: '新顾客暂时无法领券：开户银行的“领券即开户”名额已用完，请联系银行增加。已有卡包的顾客可以正常领取。',
    frozen: '店铺账户已被银行冻结，暂时无法付款、退款或发券，请联系开户银行。',
    closed: '店铺账户已注销。',
  },
);

const RENEW_WITHIN = 7 * DAY;

export const needsGrant = ({ isOwner, status, prefix, grantUntil = 0 }: Shop): boolean =>
  isOwner && status === 'active' && (!prefix || grantUntil < ledgerNow() + RENEW_WITHIN);

export function GrantNeeded({ shop, refresh }: Pick<Desk, 'shop' | 'refresh'>) {
  const name = `grant.${shop.account}`;
  const [typed, setTyped] = useState('');
  const [wasTried, setTried] = useState(false);
  const errors = new FieldErrors<'contact'>();
  const contact = errors.read('contact', () => readContact(typed));
  const follow = async () => {
    const followed = await followRequest(name);
    if (followed?.request?.status !== 'approved') return { followed };
    await forgetRequest(name, followed);
    await refresh();
    return { followed: undefined };
  };
  const loaded = useLoad(follow, [name], { every: 3000 });
  const ask = useAction(async () => {
    setTried(true);
    if (!contact) return;
    const ended = loaded.data?.followed;
    if (ended && !isOpen(ended.request)) await forgetRequest(name, ended);
    await startRequest(name, { kind: 'shop', account: shop.account, shop_name: shop.name, contact }, shop.signer);
    loaded.reload();
  });
  return (
    <section class="card stack no-print">
      <h2>{shop.prefix && shop.grantUntil ? t.renewTitle(date(shop.grantUntil)) : t.grantTitle}</h2>
      <p class="muted">{t.grant}</p>
      <Loaded of={loaded}>
        {({ followed }) =>
          isOpen(followed?.request) ? (
            <Notice>{t.waiting}</Notice>
          ) : (
            <Form onSubmit={() => ask.run()}>
              {followed && <Notice tone="warning">{endText(followed.request)}</Notice>}
              <Field
                label={signUpText.contact}
                hint={signUpText.contactHint}
                error={wasTried && errors.of.contact}
                value={typed}
                onValue={setTyped}
              />
              <ErrorNotice error={ask.error} />
              <Button type="submit" kind="primary" busy={ask.busy}>
                {t.ask}
              </Button>
            </Form>
          )
        }
      </Loaded>
    </section>
  );
}

/** Warns of keys that can issue for the shop although they have been replaced, or are about to be. */
export function StrayGrants({ shop: { client, account, keys, recovery } }: { shop: Shop }) {
  const { data = [], error } = useLoad(() => loadGrants(client, account), [account, keys.join(), recovery?.effective]);
  return (
    <>
      <ErrorNotice error={error} />
      <KeyGrants grants={recovery ? data : data.filter(({ key = '' }) => !keys.includes(key))} />
    </>
  );
}

export function SponsorNeeded({ shop }: { shop: Shop }) {
  return shop.accountsSponsored > 0 ? null : <Notice tone="warning">{t.sponsor}</Notice>;
}

export function AccountNotice({ shop: { status, freezeReason } }: { shop: Shop }) {
  if (status === 'active') return null;
  return (
    <div class="no-print">
      <Notice tone="danger">
        {t[status]} {freezeReason && <Text>{freezeReason}</Text>}
      </Notice>
    </div>
  );
}
