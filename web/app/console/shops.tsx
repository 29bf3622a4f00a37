// The shops' rights to issue vouchers: moving one from a key to the account, renewing it and revoking it.
import { normalizeAccount } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { date } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { grantLabel } from '../shared/shop-name.ts';
import { Badge, Button, Empty, ErrorNotice, Field, Row, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { type Grant, GRANT_LIFETIME, grantsOf, grantToAccount, grantToKey, revokeKey } from './grants.ts';
import { AccountLink, PagedList, Section, usePaged } from './parts.tsx';
import { bankByTwo, type Plan } from './plans.ts';
import { readPages } from './records.ts';
import { deadline, shortKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    title: 'Rights to issue vouchers',
    none: 'No shop can issue vouchers',
    intro: 'A right that belongs to a key keeps working after the shop’s keys change.',
    ofAccount: 'Follows the account',
    ofKey: (key: string) => `Belongs to the key ${key}`,
    invalid: 'Needs renewal',
    convert: 'Move to the account',
    renew: 'Renew',
    unknown: 'The node cannot tell whose right this is.',
    confirmed: (account: string) => `I have checked that ${account} is this shop’s account.`,
    otherPrefix: 'The account already issues under other codes, and can have only one right. Revoke one of the two.',
    formerKey: 'This key is not a key of the shop’s account. Revoke its right.',
  },
  {
    title: '发券权限',
    none: '暂无商家拥有发券权限',
    intro: '属于密钥的权限在店铺更换密钥后仍然有效。',
    ofAccount: '跟随账户',
    ofKey: (key) => `属于密钥 ${key}`,
    invalid: '需要续期',
    convert: '转到账户',
    renew: '续期',
    unknown: '节点无法判断该权限属于哪个账户。',
    confirmed: (account) => `我已核实 ${account} 是该店铺的账户。`,
    otherPrefix: '该账户已有其他代码前缀的发券权限，且只能保留一项。请撤销其中之一。',
    formerKey: '该密钥不是店铺账户的密钥，请撤销其权限。',
  },
);

async function conversionPlan(staff: Staff, grant: Grant, account: string): Promise<Plan> {
  const { asset_prefix: assetPrefix } = grant;
  const [held, { label }] = await Promise.all([
    grantsOf(staff, account),
    staff.client.get('/v1/accounts/{account}', { path: { account } }),
  ]);
  const own = held.find(({ key }) => key === undefined);
  if (own && own.asset_prefix !== assetPrefix) throw new UserError(t.otherPrefix);
  const same = [grant, ...held.filter((each) => each.asset_prefix === assetPrefix && each.key !== grant.key)];
  // A key's label may hold only the beginning of the name.
  const name = own?.name ?? (grantLabel(label) === grant.name ? label : grant.name);
  const until = BigInt(Math.max(...same.map((each) => Number(each.until))));
  const revocations = same.flatMap(({ key }) => (key ? [revokeKey(staff, key)] : []));
  const plan = bankByTwo(
    staff,
    `convert:${account}:${assetPrefix}`,
    ...revocations,
    grantToAccount(account, { assetPrefix, name, until }),
  );
  return { ...plan, check: t.confirmed(account) };
}

async function renewalPlan(
  staff: Staff,
  { key, asset_prefix: assetPrefix, name }: Grant,
  account: string,
): Promise<Plan> {
  const terms = { assetPrefix, name, until: deadline(staff, GRANT_LIFETIME) };
  if (key === undefined) return bankByTwo(staff, `renew:${account}`, grantToAccount(account, terms));
  const { keys } = await staff.client.get('/v1/accounts/{account}', { path: { account } });
  if (!keys.some((each) => each.key === key)) throw new UserError(t.formerKey);
  return bankByTwo(staff, `renew:${key}`, grantToKey(staff.bank.institution, key, terms));
}

const revocationPlan = (staff: Staff, { key, account = '' }: Grant): Plan =>
  bankByTwo(
    staff,
    `revoke:${key ?? account}`,
    key ? revokeKey(staff, key) : { type: 'Rights', value: { type: 'Revoke', account } },
  );

function GrantRow({ grant, onDone }: { grant: Grant; onDone: () => void }) {
  const staff = useStaff();
  const planner = usePlanner(onDone);
  const [typed, setTyped] = useState('');
  const { account, key, name, asset_prefix: prefix, until } = grant;
  const [verb, plan] = key && staff.protocol >= 5 ? [t.convert, conversionPlan] : [t.renew, renewalPlan];
  const button = (label: string, make: () => Plan | Promise<Plan>, danger = false) => (
    <Button
      kind="quiet"
      small
      aria-label={`${label}: ${name || prefix}`}
      onClick={() => planner.start({ verb: label, danger }, make)}
    >
      {label}
    </Button>
  );
  return (
    <Row
      icon="shop"
      title={
        <>
          <Text>{name || prefix}</Text> {account && <AccountLink account={account} />}
        </>
      }
      detail={
        <>
          <Badge tone={key || !grant.is_valid ? 'warning' : 'success'}>
            {key ? t.ofKey(shortKey(key)) : grant.is_valid ? t.ofAccount : t.invalid}
          </Badge>{' '}
          {prefix} · {w.expires} {date(until)}
        </>
      }
    >
      {staff.role === 'officer' && (
        <>
          {account === undefined && <Field label={w.account} hint={t.unknown} value={typed} onValue={setTyped} />}
          {button(verb, () => plan(staff, grant, account ?? normalizeAccount(typed)))}
          {button(w.revokeGrant, () => revocationPlan(staff, grant), true)}
          <ErrorNotice error={planner.error} />
          {planner.sheet}
        </>
      )}
    </Row>
  );
}

/** The bank's list, or that of one account if it has any. */
export function Shops({ account }: { account?: string }) {
  const { client, bank } = useStaff();
  const owner = account ?? bank.institution;
  const found = usePaged(
    (limit) =>
      readPages(
        (after) => client.get('/v1/shop-grants', { query: { owner, after } }),
        (page) => page.grants,
        limit,
      ),
    [owner],
  );
  if (account && !found.error && !found.data?.items.length) return null;
  return (
    <Section title={t.title}>
      {found.data?.items.some(({ key }) => key) && <p class="muted">{t.intro}</p>}
      <PagedList
        of={found}
        empty={<Empty icon="shop" title={t.none} />}
        row={(grant) => <GrantRow key={grant.key ?? grant.account} grant={grant} onDone={found.reload} />}
      />
    </Section>
  );
}
