// The staff's keys, and revoking one.
import { type Api, revokeRestrictedKey } from '@syndic/sdk';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Button, ErrorNotice, Loaded, Row, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { Money, Section } from './parts.tsx';
import { byTwo, newApproval, type Plan } from './plans.ts';
import { isFrozen, keysOf, roleOf, shortKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    intro: 'A new colleague opens this page on their own device. Only the bank’s operator can enrol their key.',
    you: 'You',
    until: (time: string) => `until ${time}`,
    cashOnly: 'Cash account only',
    both: 'This makes two approval requests, for the bank and for its cash account. The second officer approves both.',
    limit: 'Daily limit:',
    unlimited: 'No daily limit',
    cashFrozen:
      'The cash account is frozen, so this revokes only the key for the bank. Revoke it again as soon as the freeze is lifted.',
  },
  {
    intro: '新同事请在自己的设备上打开本页面。只有本行的运维管理员能登记员工密钥。',
    you: '本人',
    until: (time) => `有效期至 ${time}`,
    cashOnly: '仅限现金账户',
    both: '将生成两项复核，分别针对本行和现金账户。另一位主管需逐项批准。',
    limit: '每日限额：',
    unlimited: '无每日限额',
    cashFrozen: '现金账户已冻结，本次仅停用其本行权限。解冻后请立即再次停用。',
  },
);

interface Member {
  entry: Api['RestrictedKey'];
  /** The bank, its cash account, or both. */
  owners: string[];
}

async function loadMembers({ client, bank, protocol }: Staff): Promise<Member[]> {
  const members = new Map<string, Member>();
  // From protocol 5, a key of the cash account ends with the bank's.
  for (const owner of [bank.institution, ...(bank.cash_account && protocol < 5 ? [bank.cash_account] : [])]) {
    for (const entry of (await keysOf(client, owner)).filter(roleOf)) {
      const known = members.get(entry.key) ?? { entry, owners: [] };
      members.set(entry.key, { ...known, owners: [...known.owners, owner] });
    }
  }
  return [...members.values()];
}

async function revocationPlan(staff: Staff, { entry: { key }, owners }: Member): Promise<Plan> {
  const [, cash] = owners;
  const isCashFrozen = cash !== undefined && (await isFrozen(staff, cash));
  const approvals = (isCashFrozen ? owners.slice(0, 1) : owners).map((owner) =>
    newApproval(staff, owner, [revokeRestrictedKey({ owner, key })]),
  );
  return { ...byTwo(`revoke:${key}`, approvals), warning: isCashFrozen ? t.cashFrozen : cash && t.both };
}

function DailyLimit({ entry: { permissions_v5, terms } }: { entry: Api['RestrictedKey'] }) {
  if (!permissions_v5?.includes('capped')) return <Badge tone="warning">{t.unlimited}</Badge>;
  const limits = terms.daily_limits?.map(({ asset, amount }, index) => (
    <span key={asset}>
      {index > 0 && ', '}
      <Money units={amount} asset={asset} />
    </span>
  ));
  return (
    <>
      {t.limit} {limits ?? 0}
    </>
  );
}

export function StaffList() {
  const staff = useStaff();
  const found = useLoad(() => loadMembers(staff), [], { every: 15_000 });
  const planner = usePlanner(found.reload);
  const revoke = (member: Member): void =>
    planner.start({ verb: w.revoke, danger: true }, () => revocationPlan(staff, member));
  const row = (member: Member) => {
    const { key, terms } = member.entry;
    const role = member.owners.includes(staff.bank.institution) ? w[roleOf(member.entry) ?? 'teller'] : t.cashOnly;
    const name = terms.label || shortKey(key);
    return (
      <Row
        key={key}
        icon="user"
        title={<Text>{name}</Text>}
        detail={
          <>
            {role} · {shortKey(key)} · {t.until(dateTime(terms.until))}
            {staff.protocol >= 5 && roleOf(member.entry) === 'officer' && (
              <>
                <br />
                <DailyLimit entry={member.entry} />
              </>
            )}
          </>
        }
        value={key === staff.signer.publicKey ? <Badge tone="info">{t.you}</Badge> : undefined}
      >
        <a class="button button-quiet button-small" aria-label={`${w.log}: ${name}`} href={`#/log/by/${key}`}>
          {w.log}
        </a>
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
