// Finding the bank's accounts, and opening one for keys that a customer brings.
import {
  accountId,
  type Api,
  derivedAccount,
  type KeySet,
  normalizeAccount,
  parseAccount,
  randomBytes,
  toHex,
} from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { Badge, Button, ErrorNotice, Field, Form, Loaded, Row, Select, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { sameNameWarning } from './decisions.ts';
import { grantsOf } from './grants.ts';
import { recordHolder, useHolderFields } from './holder.tsx';
import { PagedList, Section, usePaged } from './parts.tsx';
import type { Plan } from './plans.ts';
import { namesOf, readPages } from './records.ts';
import { collect, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    query: 'Account number or name',
    search: 'Search',
    none: 'No account has this number or public name',
    more: (shown: number) => `These are the first ${shown}. Search to find the others.`,
    active: 'Active',
    frozen: 'Frozen',
    closed: 'Closed',
    intro:
      'A customer with a wallet, or a shop, sends a request instead. Use this form for keys that are made elsewhere.',
    keys: 'The holders’ public keys',
    keysHint: 'One key on each line, such as ed25519:1f0c…',
    badKey: 'This is not a public key. It begins with ed25519:, p256: or sm2:.',
    repeated: 'A key is in the list twice.',
    needed: 'Signatures needed for a payment',
    name: 'Public name (optional)',
    nameHint: 'Every member of the ledger can read it. Leave it empty for a person.',
    exists: (account: string) => `This key already has the account ${account}.`,
    next: 'Continue',
    holders: 'Holders on record',
    byLabel: 'Search all public names',
    noHolder: 'No holder on record has this name',
    unrecorded: 'The account is open, but its holder was not recorded. Record the holder on this screen.',
  },
  {
    query: '账号、姓名或公开名称',
    search: '搜索',
    none: '没有账号或公开名称匹配的账户',
    more: (shown) => `仅显示前 ${shown} 个，其余账户请通过搜索查找。`,
    active: '正常',
    frozen: '已冻结',
    closed: '已销户',
    intro: '卡包用户和商家可自行提交申请。此处用于为客户在别处生成的密钥开户。',
    keys: '持有人公钥',
    keysHint: '每行一个，例如 ed25519:1f0c…',
    badKey: '公钥格式不正确，应以 ed25519:、p256: 或 sm2: 开头。',
    repeated: '公钥有重复。',
    needed: '付款所需签名数',
    name: '公开名称（选填）',
    nameHint: '账本的所有成员机构都能看到。个人账户请留空。',
    exists: (account) => `该公钥已开立账户 ${account}。`,
    next: '继续',
    holders: '客户档案',
    byLabel: '搜索全部公开名称',
    noHolder: '客户档案中没有该姓名',
    unrecorded: '账户已开立，但持有人未能登记，请在本页补登。',
  },
);

const SHOWN_MAX = 50;
const TONES = { active: 'success', frozen: 'danger', closed: undefined } as const;

export const AccountStatus = ({ status }: { status: Api['AccountStatus'] }) => (
  <Badge tone={TONES[status]}>{t[status]}</Badge>
);

function readPublicKey(text: string): string {
  const key = text.trim().toLowerCase();
  if (!/^(ed25519:[0-9a-f]{64}|(p256|sm2):[0-9a-f]{66})$/.test(key)) throw new UserError(t.badKey);
  return key;
}

function readKeySet(lines: string[], threshold: number): KeySet {
  const keys = lines.map(readPublicKey).sort();
  if (keys.length === 0) throw new UserError(t.badKey);
  if (new Set(keys).size < keys.length) throw new UserError(t.repeated);
  return { threshold, keys: keys.map((key) => ({ key, weight: 1 })) };
}

/** The fields for an account's keys. All of them must sign, unless the user chooses fewer. */
export function useKeyFields(label: string) {
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(Infinity);
  const lines = text.split(/\s+/).filter(Boolean);
  const threshold = Math.min(chosen, lines.length);
  const options = lines.map((_, index) => ({ value: String(index + 1), label: String(index + 1) }));
  const fields = (
    <>
      <Field label={label} hint={t.keysHint} multiline spellcheck={false} value={text} onValue={setText} />
      {lines.length > 1 && (
        <Select
          label={t.needed}
          value={String(threshold)}
          onValue={(value) => setChosen(Number(value))}
          options={options}
        />
      )}
    </>
  );
  return { fields, read: () => readKeySet(lines, threshold) };
}

const isNumber = (query: string): boolean => /^[A-Z]{2,8}\d\d\s*\p{Pd}\s*\d+$/iu.test(query.normalize('NFKC'));

function Holders({ name }: { name: string }) {
  const { client } = useStaff();
  const found = usePaged(
    (limit) =>
      readPages(
        (after) => client.post('/v1/bank/customers/query', { name, after }),
        (page) => page.customers,
        limit,
      ),
    [name],
  );
  const row = (customer: Api['Customer']) => (
    <Row
      key={customer.account}
      href={`#/accounts/${customer.account}`}
      title={<Text>{namesOf(customer).join(', ')}</Text>}
      detail={
        <>
          {customer.account}{' '}
          {customer.contact && (
            <>
              · <Text>{customer.contact}</Text>
            </>
          )}
        </>
      }
      value={customer.closed && <AccountStatus status="closed" />}
    />
  );
  return <PagedList of={found} row={row} empty={<p class="muted">{t.noHolder}</p>} />;
}

const folded = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The browser compares the shops' names, so that the text stays out of any URL. */
function MatchingShops({ name }: { name: string }) {
  const staff = useStaff();
  const found = useLoad(() => grantsOf(staff, staff.bank.institution), []);
  const words = folded(name).split(/\s+/);
  const matching = found.data?.filter((grant) => words.every((word) => folded(grant.name).includes(word))) ?? [];
  const shops = [...new Map(matching.flatMap((grant) => (grant.account ? [[grant.account, grant.name]] : [])))];
  if (shops.length === 0) return <ErrorNotice error={found.error} onRetry={found.reload} />;
  return (
    <>
      <h3>{w.shops}</h3>
      <ul class="list">
        {shops.slice(0, SHOWN_MAX).map(([account, label]) => (
          <Row key={account} href={`#/accounts/${account}`} title={<Text>{label}</Text>} detail={account} />
        ))}
      </ul>
      {shops.length > SHOWN_MAX && <p class="muted small">{t.more(SHOWN_MAX)}</p>}
    </>
  );
}

async function search({ client, bank: { institution } }: Staff, query: string): Promise<Api['Account'][]> {
  if (!isNumber(query)) {
    const options = { query: { institution, label: query || undefined } };
    return collect(client.list('/v1/accounts', 'accounts', options), SHOWN_MAX + 1);
  }
  const account = normalizeAccount(query);
  if (parseAccount(account).institution !== institution) return [];
  const found = await client.find('/v1/accounts/{account}', { path: { account } });
  return found ? [found] : [];
}

export function Accounts() {
  const staff = useStaff();
  const [typed, setTyped] = useState('');
  const [query, setQuery] = useState('');
  // A search for public names puts the text in a URL, which proxies log, and reads all accounts. So it runs only on request.
  const [labelQuery, setLabelQuery] = useState<string>();
  const isName = query !== '' && !isNumber(query);
  const isListed = !isName || labelQuery === query;
  const found = useLoad(async () => (isListed ? search(staff, query) : undefined), [query, isListed]);
  const open = (
    <a class="button button-secondary button-small" href="#/accounts/new">
      {w.openAccount}
    </a>
  );
  return (
    <Section title={w.accounts} action={open}>
      <Form onSubmit={() => setQuery(typed.trim())}>
        <Field label={t.query} type="search" maxLength={70} value={typed} onValue={setTyped} />
        <Button type="submit" kind="secondary" icon="search">
          {t.search}
        </Button>
      </Form>
      {isName && (
        <>
          <MatchingShops name={query} />
          <h3>{t.holders}</h3>
          <Holders name={query} />
          <Button kind="quiet" aria-expanded={isListed} onClick={() => setLabelQuery(isListed ? undefined : query)}>
            {t.byLabel}
          </Button>
        </>
      )}
      <Loaded of={found}>
        {(accounts) =>
          accounts && (
            <>
              {accounts.length === 0 && <p class="muted">{t.none}</p>}
              <ul class="list">
                {accounts.slice(0, SHOWN_MAX).map(({ account, label, status }) => (
                  <Row
                    key={account}
                    href={`#/accounts/${account}`}
                    title={accountText(account)}
                    detail={label && <Text>{label}</Text>}
                    value={<AccountStatus status={status} />}
                  />
                ))}
              </ul>
              {accounts.length > SHOWN_MAX && <p class="muted small">{t.more(SHOWN_MAX)}</p>}
            </>
          )
        }
      </Loaded>
    </Section>
  );
}

async function openingPlan(staff: Staff, keySet: KeySet, label: string, holder?: Api['CustomerChange']): Promise<Plan> {
  const { client, bank } = staff;
  const keys = keySet.keys.map(({ key }) => key);
  const [first = '', ...others] = keys;
  // A wallet finds the account that is derived from its key.
  const account =
    others.length === 0
      ? derivedAccount(bank.institution, first)
      : accountId(bank.institution, 10n ** 9n + BigInt(`0x${toHex(randomBytes(4))}`));
  if (others.length === 0 && (await client.find('/v1/accounts/{account}', { path: { account } }))) {
    throw new UserError(t.exists(account));
  }
  return {
    id: `open:${keys.join()}:${keySet.threshold}`,
    instructions: [{ type: 'AccountOpen', account, keys: keySet, label }],
    warning: await sameNameWarning(staff, account, label),
    route: `accounts/${account}`,
    after:
      holder && (() => recordHolder(staff, account, holder).catch(() => Promise.reject(new UserError(t.unrecorded)))),
  };
}

export function NewAccount() {
  const staff = useStaff();
  const planner = usePlanner(() => undefined);
  const [label, setLabel] = useState('');
  const keys = useKeyFields(t.keys);
  const holder = useHolderFields();
  const submit = (): void =>
    planner.start({ verb: w.openAccount }, () =>
      openingPlan(staff, keys.read(), label.trim(), holder.isBlank ? undefined : holder.read()),
    );
  return (
    <Section title={w.openAccount}>
      <p class="muted">{t.intro}</p>
      <Form onSubmit={submit}>
        {keys.fields}
        {holder.fields}
        <Field label={t.name} hint={t.nameHint} value={label} onValue={setLabel} />
        <ErrorNotice error={planner.error} />
        <Button type="submit" busy={planner.busy}>
          {t.next}
        </Button>
      </Form>
      {planner.sheet}
    </Section>
  );
}
