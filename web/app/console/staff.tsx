// The staff's keys, and revoking one.
import { type Api, revokeRestrictedKey } from '@syndic/sdk';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Button, ErrorNotice, Loaded, Row, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { Section } from './parts.tsx';
import { byTwo, newApproval } from './plans.ts';
import { keysOf, roleOf, shortKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    intro: 'A new colleague opens this page on their own device. Only the bank’s operator can enrol their key.',
    you: 'You',
    until: (time: string) => `until ${time}`,
    cashOnly: 'Cash account only',
    both: 'This makes two approval requests, for the bank and for its cash account. The second officer approves both.',
  },
  {
    intro: '新同事请在自己的设备上打开本页面。只有本行的运维管理员能登记员工密钥。',
    you: '本人',
    until: (time) => `有效期至 ${time}`,
    cashOnly: '仅限现金账户',
    both: '将生成两项复核，分别针对本行和现金账户。另一位主管需逐项批准。',
  },
);

interface Member {
  entry: Api['RestrictedKey'];
  /** The bank, its cash account, or both. */
  owners: string[];
}

async function loadMembers({ client, bank }: Staff): Promise<Member[]> {
  const members = new Map<string, Member>();
  for (const owner of [bank.institution, ...(bank.cash_account ? [bank.cash_account] : [])]) {
    for (const entry of (await keysOf(client, owner)).filter(roleOf)) {
      const known = members.get(entry.key) ?? { entry, owners: [] };
      members.set(entry.key, { ...known, owners: [...known.owners, owner] });
    }
  }
  return [...members.values()];
}

export function StaffList() {
  const staff = useStaff();
  const found = useLoad(() => loadMembers(staff), [], { every: 15_000 });
  const planner = usePlanner(found.reload);
  const revoke = ({ entry: { key }, owners }: Member): void =>
    planner.start({ verb: w.revoke, danger: true, intro: owners.length > 1 && <p>{t.both}</p> }, () =>
      byTwo(
        `revoke:${key}`,
        owners.map((owner) => newApproval(staff, owner, [revokeRestrictedKey({ owner, key })])),
      ),
    );
  const row = (member: Member) => {
    const { key, terms } = member.entry;
    const role = member.owners.includes(staff.bank.institution) ? w[roleOf(member.entry) ?? 'teller'] : t.cashOnly;
    const name = terms.label || shortKey(key);
    return (
      <Row
        key={key}
        icon="user"
        title={<Text>{name}</Text>}
        detail={`${role} · ${shortKey(key)} · ${t.until(dateTime(terms.until))}`}
        value={key === staff.signer.publicKey ? <Badge tone="info">{t.you}</Badge> : undefined}
      >
        {staff.role === 'officer' && (
          <Button kind="quiet" small aria-label={`${w.revoke}: ${name}`} onClick={() => revoke(member)}>
            {w.revoke}
          </Button>
        )}
      </Row>
    );
  };
  return (
    <Section title={w.staff}>
      <p class="muted">{t.intro}</p>
      <ErrorNotice error={planner.error} />
      <Loaded of={found}>{(members) => <ul class="list">{members.map(row)}</ul>}</Loaded>
      {planner.sheet}
    </Section>
  );
}
