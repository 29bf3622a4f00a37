// What needs attention: money in the gateway's suspense account, open bundles, returns, refusals and customer checks.
import type { Api } from '@syndic/sdk';
import { refusalText } from '../shared/errors.ts';
import { dateTime, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Badge, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { AdoptedChecks } from './adopted-checks.tsx';
import { Money, NodeText, Section } from './parts.tsx';
import { collect, DAY, useStaff } from './session.ts';

const t = defineMessages(
  {
    suspense: 'Suspense account',
    noGateway: 'This node has no gateway to other banks, so it has no suspense account.',
    clear: 'The suspense account is empty.',
    holds: (amounts: string) =>
      `The gateway could not deliver ${amounts}. Find each owner below, and ask the gateway’s operator to release it.`,
    parked: 'In suspense',
    released: 'Released',
    returnPending: 'Return pending',
    returnFailed: 'Return failed',
    bundles: 'Bundles that await an answer',
    expires: (time: string) => `Expires ${time}`,
    returned: 'Returned in the last 7 days',
    refused: 'Refused in the last 7 days',
    none: 'None.',
    newest: (shown: number) => `These are the newest ${shown}.`,
  },
  {
    suspense: '挂账账户',
    noGateway: '本节点未接入跨行网关，因此没有挂账账户。',
    clear: '挂账账户没有余额。',
    holds: (amounts) => `网关有 ${amounts} 未能入账。请根据下方明细查明归属，并联系网关运维人员销账。`,
    parked: '挂账中',
    released: '已销账',
    returnPending: '退回处理中',
    returnFailed: '退回失败',
    bundles: '等待应答的跨行批次',
    expires: (time) => `${time} 过期`,
    returned: '近 7 天退回的付款',
    refused: '近 7 天被拒绝的付款',
    none: '暂无。',
    newest: (shown) => `仅显示最近 ${shown} 笔。`,
  },
);

const SHOWN_MAX = 100;
const REFRESH = { every: 15_000 };

/** The gateway passes money on under the payment's UETR as the end-to-end id, and a person under it as the order id. */
const isReleased = ({ end_to_end_id: uetr }: Api['Booking'], bookings: Api['Booking'][]): boolean =>
  uetr !== undefined &&
  bookings.some(
    ({ direction, order, end_to_end_id }) => direction === 'debit' && [order, end_to_end_id].includes(uetr),
  );

function Parked({ credit, bookings }: { credit: Api['Booking']; bookings: Api['Booking'][] }) {
  const isDone = isReleased(credit, bookings);
  return (
    <Row
      title={<NodeText>{credit.remittance ?? credit.counterparty ?? credit.payment}</NodeText>}
      value={<Money units={credit.amount} asset={credit.asset} />}
      detail={
        <>
          <Badge tone={isDone ? 'success' : 'danger'}>{isDone ? t.released : t.parked}</Badge> {dateTime(credit.time)}{' '}
          <Text>{credit.end_to_end_id}</Text>
        </>
      }
    />
  );
}

function Suspense({ account }: { account: string }) {
  const { client } = useStaff();
  const found = useLoad(
    () =>
      Promise.all([
        collect(client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } })),
        collect(client.list('/v1/bookings', 'bookings', { query: { account, newest_first: true } }), SHOWN_MAX),
      ]),
    [account],
    REFRESH,
  );
  return (
    <Loaded of={found}>
      {([balances, bookings]) => {
        const amounts = balances
          .filter(({ available }) => available !== '0')
          .map((each) => money(each.available, each));
        const credits = bookings.filter(({ direction }) => direction === 'credit');
        return (
          <>
            {amounts.length > 0 ? <Notice tone="warning">{t.holds(amounts.join(', '))}</Notice> : <p>{t.clear}</p>}
            <ul class="list">
              {credits.map((credit, index) => (
                <Parked key={index} credit={credit} bookings={bookings} />
              ))}
            </ul>
            {bookings.length === SHOWN_MAX && <p class="muted small">{t.newest(credits.length)}</p>}
          </>
        );
      }}
    </Loaded>
  );
}

function Bundles() {
  const { client, bank } = useStaff();
  const query = { institution: bank.institution };
  const found = useLoad(() => collect(client.list('/v1/interbank/bundles', 'bundles', { query })), [], REFRESH);
  return (
    <Section title={t.bundles}>
      <Loaded of={found}>
        {(bundles) =>
          bundles.length === 0 ? (
            <p class="muted">{t.none}</p>
          ) : (
            <ul class="list">
              {bundles.map(({ sent, channel, total, expires }) => (
                <Row
                  key={sent}
                  title={`${channel.from} → ${channel.to}`}
                  detail={t.expires(dateTime(expires))}
                  value={<Money units={total} asset={channel.currency} />}
                />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Section>
  );
}

function reasonOf({ status, reason, reason_code: code }: Api['TrackedPayment']): string {
  if (status === 'refused' && code !== undefined) return refusalText({ code, message: reason ?? code });
  return [code, reason].filter(Boolean).join(' ');
}

/** Marks a listed payment whose amount has not reached its payer. */
function Undelivered({ status }: { status: string }) {
  if (status === 'in-suspense') return <Badge tone="danger">{t.parked}</Badge>;
  if (status === 'return-failed') return <Badge tone="danger">{t.returnFailed}</Badge>;
  return status === 'return-pending' ? <Badge>{t.returnPending}</Badge> : null;
}

function Payments({ title, path }: { title: string; path: '/v1/returned-payments' | '/v1/refused-payments' }) {
  const { client, bank } = useStaff();
  const found = useLoad(
    () => {
      const query = {
        institution: bank.institution,
        from: String(Math.round(ledgerNow() - 7 * DAY)),
        newest_first: true,
      };
      return collect<Api['TrackedPayment']>(client.list(path, 'payments', { query }), SHOWN_MAX);
    },
    [path],
    REFRESH,
  );
  return (
    <Section title={title}>
      <Loaded of={found}>
        {(payments) => (
          <>
            {payments.length === 0 && <p class="muted">{t.none}</p>}
            <ul class="list">
              {payments.map((payment, index) => (
                <Row
                  key={index}
                  title={[payment.originator, payment.beneficiary].filter(Boolean).join(' → ')}
                  value={<Money units={payment.returned ?? payment.amount} asset={payment.asset} />}
                  detail={
                    <>
                      <Undelivered status={payment.status} /> {dateTime(payment.changed ?? payment.time)}{' '}
                      <Text>{reasonOf(payment)}</Text>
                    </>
                  }
                />
              ))}
            </ul>
            {payments.length === SHOWN_MAX && <p class="muted small">{t.newest(SHOWN_MAX)}</p>}
          </>
        )}
      </Loaded>
    </Section>
  );
}

export function Exceptions() {
  const account = useStaff().bank.suspense_account;
  return (
    <>
      <Section title={t.suspense}>
        {account ? <Suspense account={account} /> : <p class="muted">{t.noGateway}</p>}
      </Section>
      <Bundles />
      <Payments title={t.returned} path="/v1/returned-payments" />
      <Payments title={t.refused} path="/v1/refused-payments" />
      <AdoptedChecks />
    </>
  );
}
