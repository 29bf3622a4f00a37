// Direct debit mandates: approving one from a creditor's link, and pausing or revoking those that exist.
import { type Api, type Client, grantMandate, type MandateAction, mandateInstruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { isRefused, UserError } from '../shared/errors.ts';
import { date } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { openProxy } from '../shared/other-banks.ts';
import { routeTo, shopNameBy } from '../shared/routing.ts';
import { Badge, Button, Empty, Facts, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { type Sum, sumText } from './assets.ts';
import { HOUR, type Session, useWallet } from './context.ts';
import type { Fact, Intent } from './flow.tsx';
import { describeMandate, hasEnded, type MandateView, NO_END, readMandateLink } from './mandate-terms.ts';
import { mandateWords as t } from './mandate-words.ts';
import { PublicNotice } from './other-bank.tsx';
import type { ResultKind } from './results.ts';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const SCHEME_NAMES = { Core: 'core', Business: 'b2b', Once: 'once' } as const;

/** How much a mandate lets its creditor collect. */
export function limitFacts({ terms, limits, of, arrears }: MandateView): Fact[] {
  const periodic = limits.periodic.map(({ period, amount, count }): Fact => {
    const parts = [amount !== undefined && sumText({ amount, of }), count !== undefined && t.times(count)];
    return [t.limitPer(t.periods[period]), parts.filter(Boolean).join(', ')];
  });
  return [
    [t.each, sumText({ amount: limits.each, of })],
    ...periodic,
    periodic.length === 0 && terms.scheme !== 'Once' && [t.total, t.noLimit],
    arrears !== undefined && [t.late, t.latePeriods(arrears.periods)],
    arrears !== undefined && arrears.amount > 0n && [t.arrears, sumText({ amount: arrears.amount, of })],
  ];
}

function factsOf(view: MandateView): Fact[] {
  const { creditor, reference, terms, shop } = view;
  return [
    shop !== undefined && [words.shop, <Text key="shop">{shop}</Text>],
    [t.creditor, <Party key="creditor" account={creditor} />],
    terms.payees.length > 0 && [t.payees, terms.payees.join(', ')],
    terms.purpose !== '' && [t.purpose, <Text key="purpose">{terms.purpose}</Text>],
    [words.reference, <Text key="reference">{reference}</Text>],
    ...limitFacts(view),
    terms.notice > 0n && [t.notice, t.hours(Math.floor(Number(terms.notice) / HOUR))],
    [t.refunds, t.schemes[terms.scheme]],
    [words.until, terms.until === NO_END ? t.noEnd : date(terms.until)],
  ];
}

async function listMandates(client: Client, payer: string): Promise<Api['Mandate'][]> {
  const all: Api['Mandate'][] = [];
  for await (const mandate of client.list('/v1/mandates', 'mandates', { query: { payer } })) all.push(mandate);
  return all;
}

/** A mandate stays on the payer's ledger. Throws if its creditor could not collect from there. */
async function loadOffer({ account: payer, client, identity }: Session, query: string) {
  const view = await readMandateLink(query);
  const { creditor, reference, terms, limits } = view;
  const route = await routeTo(creditor, terms.asset, { isRetail: true });
  if (route.kind === 'deposit') throw new UserError(t.notFromShared);
  if (route.kind === 'proxy') {
    await openProxy(client, payer, creditor);
    // The node knows whether the bank guarantees refunds for creditors elsewhere.
    const tried = { asset: terms.asset, from: String(terms.from), scheme: SCHEME_NAMES[terms.scheme] };
    const grant = { payer, creditor, reference, terms: tried, limits: { each: String(limits.each) } };
    // The generated type has only the fields of the first protocols.
    const instruction = { kind: 'mandate-grant', ...grant } as unknown as Api['InstructionFields'];
    const trial = { instructions: [instruction], signers: [identity.publicKey] };
    await client.post('/v1/transactions/prepare', trial).catch((error: unknown) => {
      throw isRefused(error) ? new UserError(t.notGuaranteed) : error;
    });
  }
  return { ...view, route, shop: route.kind === 'proxy' ? await shopNameBy(route, creditor) : undefined };
}

export function MandateLink({ query }: { query: string }): JSX.Element {
  const wallet = useWallet();
  const { account, review } = wallet;
  const loaded = useLoad(() => loadOffer(wallet, query), [query]);
  const approve = (view: MandateView) => {
    const { creditor, reference, terms, limits } = view;
    review({
      id: `mandate-grant:${creditor}:${reference}`,
      title: t.approveTitle,
      confirm: t.approveNow,
      facts: factsOf(view),
      receipt: { result: 'mandateGranted', to: creditor, next: 'mandates' },
      instructions: [grantMandate({ payer: account, creditor, reference }, terms, limits)],
    });
  };
  return (
    <Screen title={t.approveTitle}>
      <Loaded of={loaded}>
        {(view) => (
          <>
            <Notice tone="warning">{t.warning(view.creditor)}</Notice>
            <div class="card">
              <Facts items={factsOf(view)} />
            </div>
            <PublicNotice route={view.route} />
            <Button kind="primary" block onClick={() => approve(view)}>
              {t.approve}
            </Button>
          </>
        )}
      </Loaded>
    </Screen>
  );
}

export function Mandates(): JSX.Element {
  const { account, client } = useWallet();
  const loaded = useLoad(async () => {
    const all = await listMandates(client, account);
    return Promise.all(all.map(async (mandate) => ({ mandate, view: await describeMandate(client, mandate) })));
  }, []);
  return (
    <Screen title={t.title} parent="me">
      <Loaded of={loaded}>
        {(all) => (
          <>
            {all.length === 0 && (
              <Empty icon="bank" title={t.none}>
                {t.noneHint}
              </Empty>
            )}
            {all.map((each) => (
              <Mandate key={`${each.view.creditor} ${each.view.reference}`} {...each} />
            ))}
          </>
        )}
      </Loaded>
    </Screen>
  );
}

function Mandate({ mandate, view }: { mandate: Api['Mandate']; view: MandateView }): JSX.Element {
  const { review } = useWallet();
  const { payer, creditor, reference, status } = mandate;
  const priced = (amount: string) => sumText({ amount: BigInt(amount), of: view.of });
  const button = (label: string, rule: string, result: ResultKind, action: MandateAction, order = '') => {
    const isDangerous = action.type === 'Revoke';
    const intent: Intent = {
      id: `mandate:${action.type}:${creditor}:${reference}:${order}`,
      title: label,
      facts: [
        [t.creditor, <Party key="creditor" account={creditor} />],
        [words.reference, <Text key="reference">{reference}</Text>],
      ],
      details: <p class="muted">{rule}</p>,
      isDangerous,
      receipt: { result, next: 'mandates' },
      instructions: [mandateInstruction({ payer, creditor, reference }, action)],
    };
    return (
      <Button kind={isDangerous ? 'danger' : 'secondary'} small onClick={() => review(intent)}>
        {label}
      </Button>
    );
  };
  const usage = mandate.usage.map(({ used, ends }): Fact => [t.usedUntil(date(ends)), priced(used)]);
  return (
    <section class="card stack">
      <div class="spread">
        <h2>
          <Text>{view.terms.purpose || reference}</Text>
        </h2>
        <Badge tone={status === 'active' ? 'success' : 'warning'}>{t.statuses[status]}</Badge>
      </div>
      <Facts items={[...factsOf(view), ...usage]} />
      {mandate.announced.map(({ run, order, amount, due, is_refused: wasRefused }) => (
        <div key={`${run} ${order}`} class="spread">
          <span>{(wasRefused ? t.refusedOn : t.announced)(priced(amount), date(due))}</span>
          {!wasRefused &&
            button(t.refuse, t.refuseRule, 'collectionRefused', { type: 'Refuse', run, id: order }, order)}
        </div>
      ))}
      <div class="row">
        {status === 'active' && button(t.pause, t.pauseRule, 'mandatePaused', { type: 'Pause' })}
        {status === 'paused' && button(t.resume, t.resumeRule, 'mandateResumed', { type: 'Resume' })}
        {!hasEnded(mandate) && button(t.revoke, t.revokeRule, 'mandateRevoked', { type: 'Revoke' })}
      </div>
    </section>
  );
}

/** Takes back a collection. Its booking names the payee, which can be a sub-merchant of the creditor. */
export function refundIntent(client: Client, payer: string, booking: Api['Booking'], sum: Sum): Intent {
  const { payment, counterparty: payee, mandate: reference } = booking;
  return {
    id: `mandate-refund:${payment}`,
    title: t.refundTitle,
    details: <p class="muted">{t.refundRule}</p>,
    receipt: { result: 'refunded', amount: sumText(sum), next: 'activity' },
    instructions: async () => {
      if (!payee || !reference) throw new UserError(t.notRefundable);
      const isItsMandate = (mandate: Api['Mandate']) =>
        mandate.reference === reference && mandate.terms.payees?.includes(payee);
      const creditor = (await listMandates(client, payer)).find(isItsMandate)?.creditor ?? payee;
      return [mandateInstruction({ payer, creditor, reference }, { type: 'Refund', value: payment })];
    },
  };
}
