// The customer checks that the bank has adopted from other banks, and that have ended, expire soon or have changed.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Badge, Button, Row } from '../shared/ui/index.ts';
import { AccountLink, Current, NodeText, PAGE, PartialNotice, Section } from './parts.tsx';
import { useStaff } from './session.ts';

const t = defineMessages(
  {
    title: 'Customer checks from other banks',
    none: 'None has ended, expires within 30 days or has changed.',
    advice: 'Check each customer again. An account whose check has ended cannot use assets and mandates that need one.',
    ended: 'Ended',
    expiring: 'Expires soon',
    changed: 'Still counts',
    of: (account: string) => `Adopted from ${account}.`,
    expired: 'It has expired.',
    revoked: 'The other bank has revoked it.',
    missing: 'It was revoked, or has expired.',
    replaced: 'The other bank has replaced it.',
    lowered: 'The other bank has lowered its level.',
    removed: 'The other bank has left the consortium.',
    suspended: 'The other bank is suspended.',
    closed: 'That account is closed.',
    withdrawn: 'The customer has withdrawn the consent.',
  },
  {
    title: '采信他行的客户身份识别',
    none: '没有已失效、30 天内到期或发生变更的记录。',
    advice: '请重新识别以下客户。身份识别失效后，账户无法使用要求身份识别的资产和代扣授权。',
    ended: '已失效',
    expiring: '即将到期',
    changed: '仍然有效',
    of: (account) => `采信自 ${account}。`,
    expired: '已过期。',
    revoked: '对方银行已撤销。',
    missing: '已被撤销或已过期。',
    replaced: '对方银行已更换识别记录。',
    lowered: '对方银行已降低等级。',
    removed: '对方银行已退出联盟。',
    suspended: '对方银行已被暂停。',
    closed: '该账户已销户。',
    withdrawn: '客户已撤回授权。',
  },
);

/** The node reads all of the bank's checks for this list. */
const REFRESH = { every: 300_000 };

function Cause({ check }: { check: Api['PaymentException'] }) {
  const texts: Record<string, string> = {
    expiring: '',
    expired: t.expired,
    revoked: t.revoked,
    missing: t.missing,
    replaced: t.replaced,
    'level-lowered': t.lowered,
    'attester-removed': t.removed,
    'attester-suspended': t.suspended,
    'account-closed': t.closed,
    'consent-withdrawn': t.withdrawn,
  };
  return <>{texts[check.reason_code] ?? <NodeText>{check.detail}</NodeText>}</>;
}

function State({ kind }: { kind: string }) {
  if (kind === 'check-ended') return <Badge tone="danger">{t.ended}</Badge>;
  return <Badge>{kind === 'check-expiring' ? t.expiring : t.changed}</Badge>;
}

export function AdoptedChecks() {
  const { client, bank } = useStaff();
  const [shown, setShown] = useState(PAGE);
  const query = { institution: bank.institution, only_checks: true };
  const found = useLoad(() => client.get('/v1/exceptions', { query }), [], REFRESH);
  return (
    <Section title={t.title}>
      <Current of={found}>
        {({ exceptions, gaps }) => (
          <>
            <PartialNotice reason={gaps[0]} />
            <p class="muted">{exceptions.length === 0 ? t.none : t.advice}</p>
            <ul class="list">
              {exceptions.slice(0, shown).map((check) => (
                <Row
                  key={check.account}
                  title={<AccountLink account={check.account} />}
                  detail={
                    <>
                      <State kind={check.kind} /> {check.time && dateTime(Date.parse(check.time))}{' '}
                      {t.of(check.counterparty)} <Cause check={check} />
                    </>
                  }
                />
              ))}
            </ul>
            {exceptions.length > shown && (
              <Button kind="quiet" onClick={() => setShown(shown + PAGE)}>
                {common.more}
              </Button>
            )}
          </>
        )}
      </Current>
    </Section>
  );
}
