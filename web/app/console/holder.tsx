// The bank's record of an account's holder: showing, correcting, exporting and erasing it.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { download } from '../shared/files.ts';
import { date, dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ConfirmSheet, ErrorNotice, Facts, Field, Form, Notice, Text } from '../shared/ui/index.ts';
import { forgetName } from './names.tsx';
import { Current, linesOf, PartialNotice, Section } from './parts.tsx';
import { fromStore, namesOf, readPages } from './records.ts';
import { DAY, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    title: 'Holder on record',
    name: 'Name',
    since: 'Customer since',
    changed: 'Changed by staff',
    none: 'The bank has no name on record for this account.',
    elsewhere: 'Establish the holder from the bank’s other documents first.',
    erased: (day: string) => `The personal data was erased on ${day}.`,
    differs: 'The name in the request is not the name on record. The request says:',
    recent: 'Staff changed this record in the last 30 days. Check who did, and why, before you rely on it.',
    names: 'Holder’s name',
    namesHint: 'One holder on each line. It stays at the bank, off the ledger.',
    badNames: 'Enter the names of 1 to 16 holders.',
    tooLong: 'A name or the contact is too long.',
    record: 'Record the holder',
    correct: 'Correct the record',
    export: 'Export the data',
    erase: 'Erase the data',
    erases:
      'The customer’s personal data is erased from the bank’s records for good. Entries on the ledger stay, and so do earlier backups.',
    kept: 'The data cannot be erased yet:',
    retention: (day: string) => `The bank must keep the record until ${day}.`,
  },
  {
    title: '客户档案',
    name: '姓名',
    since: '建档时间',
    changed: '员工修改时间',
    none: '本行没有该账户的客户姓名记录。',
    elsewhere: '请先根据本行的其他资料确认账户持有人。',
    erased: (day) => `个人信息已于 ${day} 删除。`,
    differs: '申请中的姓名与档案不符。申请填写的是：',
    recent: '该档案在最近 30 天内被员工修改过。请先核实修改人和原因。',
    names: '持有人姓名',
    namesHint: '每行一位持有人。仅保存在本行，不写入账本。',
    badNames: '请填写 1 至 16 位持有人的姓名。',
    tooLong: '姓名或联系方式过长。',
    record: '登记持有人',
    correct: '更正档案',
    export: '导出个人信息',
    erase: '删除个人信息',
    erases: '将从本行档案中永久删除该客户的个人信息。账本记录和此前的备份不受影响。',
    kept: '暂时不能删除：',
    retention: (day) => `本行须将档案保存至 ${day}。`,
  },
);

const obstacles = defineMessages<Record<string, string>>(
  {
    money: 'The account still holds money or vouchers.',
    'open-account': 'The account is not closed.',
    case: 'A case is still open.',
    request: 'A request is still undecided.',
    'names-file': 'The operator must first remove the name from the node’s file of customer names.',
  },
  {
    money: '账户仍有资金或卡券。',
    'open-account': '账户尚未销户。',
    case: '仍有未办结的工单。',
    request: '仍有未处理的申请。',
    'names-file': '运维管理员须先从节点的客户姓名文件中移除该姓名。',
  },
);

type Details = Api['CustomerDetails'];

const RECENT = 30 * DAY;
const NAMES_MAX = 16;
const TEXT_BYTES_MAX = 200;

/** Only case, spacing and the order of words may differ without a warning. */
const comparable = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean)
    .sort()
    .join(' ');

export async function recordHolder({ client }: Staff, account: string, change: Api['CustomerChange']): Promise<void> {
  await fromStore(client.postTo('/v1/bank/customers/{account}', { path: { account } }, change));
  forgetName(account);
}

export function useHolderFields(customer?: Api['Customer']) {
  const [text, setText] = useState(customer?.names.join('\n') ?? '');
  const [contact, setContact] = useState(customer?.contact ?? '');
  const read = (): Api['CustomerChange'] => {
    const names = linesOf(text);
    if (names.length === 0 || names.length > NAMES_MAX) throw new UserError(t.badNames);
    if ([...names, contact].some((each) => new TextEncoder().encode(each).length > TEXT_BYTES_MAX))
      throw new UserError(t.tooLong);
    return { names, contact: linesOf(contact)[0] };
  };
  const fields = (
    <>
      <Field label={t.names} hint={t.namesHint} multiline rows={2} value={text} onValue={setText} />
      <Field label={w.contact} value={contact} onValue={setContact} />
    </>
  );
  return { fields, read, isBlank: (text + contact).trim() === '' };
}

function HolderForm({ customer, onDone }: { customer: Api['Customer']; onDone: () => void }) {
  const staff = useStaff();
  const { fields, read } = useHolderFields(customer);
  const save = useAction(() => recordHolder(staff, customer.account, read()).then(onDone));
  return (
    <Form onSubmit={() => save.run()}>
      {fields}
      <ErrorNotice error={save.error} />
      <Button type="submit" busy={save.busy}>
        {common.save}
      </Button>
    </Form>
  );
}

/** Returns why the file may be incomplete. */
async function exportData({ client }: Staff, account: string): Promise<string | undefined> {
  const data = await fromStore(client.postTo('/v1/bank/customers/{account}/export', { path: { account } }, {}));
  const tills = await readPages(
    (after) => client.get('/v1/till-records', { query: { account, after } }),
    (page) => page.records,
  );
  const partial = data.partial ?? tills.partial;
  download(
    `customer-${account}.json`,
    JSON.stringify({ ...data, till_records: tills.items, partial }, undefined, 2),
    'application/json',
  );
  return partial;
}

function Erasure({ of, onDone }: { of: Details; onDone: () => void }) {
  const { client } = useStaff();
  const { customer, erasure_obstacles: codes, retained_until: until } = of;
  const path = { account: customer.account };
  const erase = useAction(async () => {
    await fromStore(client.postTo('/v1/bank/customers/{account}/erasure', { path }, {}));
    forgetName(customer.account);
    onDone();
  });
  if (codes.length > 0) {
    return (
      <Notice tone="warning">
        <strong>{t.kept}</strong>
        {codes.map((code) => (
          <p key={code}>{code === 'retention' && until ? t.retention(date(until)) : (obstacles[code] ?? code)}</p>
        ))}
      </Notice>
    );
  }
  return (
    <ConfirmSheet
      title={t.erase}
      confirm={t.erase}
      danger
      busy={erase.busy}
      error={erase.error}
      onConfirm={() => erase.run()}
      onClose={onDone}
    >
      <Facts items={[[customer.account, <Text>{namesOf(customer).join(', ')}</Text>]]} />
      <p>{t.erases}</p>
      <PartialNotice reason={of.partial} />
    </ConfirmSheet>
  );
}

function Upkeep({ of, opened, reload }: { of: Details; opened: string; reload: () => void }) {
  const staff = useStaff();
  const { customer } = of;
  const [shown, setShown] = useState<'form' | 'erasure'>();
  const [gap, setGap] = useState<string>();
  const save = useAction(async () => setGap(await exportData(staff, customer.account)));
  const show = (part?: typeof shown): void => {
    setShown(part === shown ? undefined : part);
    reload();
  };
  const isOfficer = staff.role === 'officer';
  const isNew = customer.names.length === 0;
  if (!isOfficer && !(isNew && ledgerNow() < Number(opened) + DAY)) return null;
  return (
    <>
      <div class="row">
        <Button kind="secondary" aria-expanded={shown === 'form'} onClick={() => show('form')}>
          {isNew ? t.record : t.correct}
        </Button>
        {isOfficer && (
          <>
            <Button kind="secondary" busy={save.busy} onClick={() => save.run()}>
              {t.export}
            </Button>
            <Button kind="secondary" onClick={() => show('erasure')}>
              {t.erase}
            </Button>
          </>
        )}
      </div>
      <ErrorNotice error={save.error} />
      {gap !== of.partial && <PartialNotice reason={gap} />}
      {shown === 'form' && <HolderForm customer={customer} onDone={() => show()} />}
      {shown === 'erasure' && <Erasure of={of} onDone={() => show()} />}
    </>
  );
}

function Doubts({ customer, claimant }: { customer: Api['Customer']; claimant: string | undefined }) {
  const names = namesOf(customer).map(comparable);
  if (names.length === 0)
    return (
      <Notice tone="warning">
        {t.none} {t.elsewhere}
      </Notice>
    );
  return (
    <>
      {claimant !== undefined && !names.includes(comparable(claimant)) && (
        <Notice tone="danger">
          {t.differs} <Text>{claimant}</Text>
        </Notice>
      )}
      {Number(customer.changed ?? 0) > ledgerNow() - RECENT && (
        <Notice tone="warning">
          {t.recent} <a href={`#/log/account/${customer.account}`}>{w.log}</a>
        </Notice>
      )}
    </>
  );
}

interface HolderProps {
  account: string;
  /** The name in a request to recover the account. */
  claimant?: string;
  /** When the account was opened. Only its own screen gives this, and offers to change the record. */
  opened?: string;
}

export function HolderCard({ account, claimant, opened }: HolderProps) {
  const { client } = useStaff();
  const found = useLoad(() => fromStore(client.get('/v1/bank/customers/{account}', { path: { account } })), [account], {
    every: 10_000,
  });
  const show = (details: Details) => {
    const { customer, partial } = details;
    const { contact, since, changed, erased } = customer;
    if (erased !== undefined) return <p class="muted">{t.erased(date(erased))}</p>;
    return (
      <>
        <PartialNotice reason={partial} />
        <Facts
          items={[
            ...namesOf(customer).map((name) => [t.name, <Text>{name}</Text>]),
            contact && [w.contact, <Text>{contact}</Text>],
            since && [t.since, date(since)],
            changed && [t.changed, dateTime(changed)],
          ]}
        />
        {opened === undefined ? (
          <Doubts customer={customer} claimant={claimant} />
        ) : (
          <>
            {namesOf(customer).length === 0 && <Notice tone="warning">{t.none}</Notice>}
            <Upkeep of={details} opened={opened} reload={found.reload} />
          </>
        )}
      </>
    );
  };
  return (
    <Section title={t.title}>
      <Current of={found}>{show}</Current>
    </Section>
  );
}
