// Agreements that name the account: reading their terms, signing, approving clauses and ending them.
import type { AgreementClause, AgreementCondition, AgreementInstruction, AgreementPayment, Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { Badge, Button, Empty, Facts, Loaded, Row, Text } from '../shared/ui/index.ts';
import { type AgreementView, describeAgreement, reservedBy } from './agreement-terms.ts';
import { agreementWords as t } from './agreement-words.ts';
import { sumsText, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import type { Fact, Intent } from './flow.tsx';
import type { ResultKind } from './results.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const awaits = ({ status, terms, signatures }: Api['Agreement'], account: string, key: string) =>
  status === 'draft' &&
  terms.parties.includes(account) &&
  !signatures.some((signature) => signature.party === account && signature.key === key);

export function Agreements(): JSX.Element {
  const { account, client, identity } = useWallet();
  const loaded = useLoad(async () => {
    const all: Api['Agreement'][] = [];
    for await (const each of client.list('/v1/agreements', 'agreements', { query: { account } })) all.push(each);
    return all.sort((left, right) => Number(right.created) - Number(left.created));
  }, []);
  return (
    <Screen title={t.list} parent="me">
      <Loaded of={loaded}>
        {(all) =>
          all.length === 0 ? (
            <Empty icon="list" title={t.none}>
              {t.noneHint}
            </Empty>
          ) : (
            <ul class="list">
              {all.map((agreement) => (
                <Row
                  key={agreement.id}
                  title={<Text>{agreement.terms.title || t.title}</Text>}
                  detail={awaits(agreement, account, identity.publicKey) ? t.awaitsYou : t.statuses[agreement.status]}
                  href={hrefOf(`agreement/${agreement.id}`)}
                />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Screen>
  );
}

export function AgreementScreen({ id }: { id: string }): JSX.Element {
  const { account, client } = useWallet();
  const load = async () => {
    const [agreement] = (await client.get('/v1/agreements', { query: { id, account } })).agreements;
    if (!agreement) throw new UserError(t.notFound);
    return describeAgreement(agreement, id);
  };
  const loaded = useLoad(load, [id], { every: 3000 });
  return (
    <Screen title={t.title} parent="agreements">
      <Loaded of={loaded}>{(view) => <Agreement {...view} />}</Loaded>
    </Screen>
  );
}

/** Writes the terms as phrases, from the point of view of `account`. */
function phrasesFor({ assets }: AgreementView, account: string) {
  const name = (party: string) => (party === account ? t.you : party);
  const names = (parties: readonly string[]) => parties.map(name).join(', ');
  const payment = ({ from, to, asset, amount }: AgreementPayment) => {
    const of = assets.get(asset);
    if (!of) throw new Error(`the asset ${asset} is not loaded`);
    return t.payment(name(from), sumText({ amount, of }), name(to));
  };
  const condition = (each: AgreementCondition): string => {
    switch (each.type) {
      case 'After':
        return t.after(dateTime(each.time));
      case 'Preimage':
        return t.preimage(each.sha256);
      case 'Approved':
        return t.approved(names(each.by), each.atLeast, each.by.length);
      case 'Attested':
        return t.attested(each.institution, each.topic, each.min, each.max);
      case 'Paid':
        return t.paid(payment(each.payment), each.endToEndId);
      case 'Performed':
        return t.performed(each.clause);
    }
  };
  const payments = (all: readonly AgreementPayment[]) => <Text>{all.map(payment).join('; ') || t.noPayment}</Text>;
  const clause = ({ when, then, deadline, otherwise, arbiter }: AgreementClause): Fact[] => {
    const alternatives = when.map((conditions) => conditions.map(condition).join(t.and) || t.always);
    return [
      alternatives.length === 0 && [t.when, t.never],
      ...alternatives.map((text, index): Fact => [index === 0 ? t.when : t.or, <Text key={index}>{text}</Text>]),
      [t.then, payments(then)],
      [t.deadline, dateTime(deadline)],
      [t.otherwise, payments(otherwise)],
      arbiter !== undefined && [t.arbiter, name(arbiter)],
    ];
  };
  return { names, clause };
}

function Agreement(view: AgreementView): JSX.Element {
  const { account, identity, review } = useWallet();
  const { agreement, terms } = view;
  const { id, status, cancelled_by: cancelledBy } = agreement;
  const phrases = phrasesFor(view, account);
  const reserved = reservedBy(view, account);
  const reserves: Fact = [t.reserves, <Text key="reserves">{sumsText(reserved) || t.nothing}</Text>];
  const isParty = terms.parties.includes(account);
  const isPayee = terms.clauses.some(({ then, otherwise }) => [...then, ...otherwise].some(({ to }) => to === account));
  const mustSign = awaits(agreement, account, identity.publicKey);

  const ask = (
    title: string,
    rule: string,
    result: ResultKind,
    value: AgreementInstruction,
    more?: Partial<Intent>,
  ) => {
    review({
      id: `agreement:${value.type}:${id}:${'clause' in value ? value.clause : ''}`,
      title,
      facts: [[t.title, <Text key="title">{terms.title}</Text>]],
      details: <p class="muted small">{rule}</p>,
      receipt: { result, next: `agreement/${id}` },
      instructions: [{ type: 'Agreement', value }],
      ...more,
    });
  };
  const sign = () => {
    const facts: Fact[] = [[t.title, <Text key="title">{terms.title}</Text>], reserves];
    const value = { type: 'Sign' as const, terms, party: account, keys: [identity.publicKey] };
    ask(t.signNow, t.signRule, 'agreementSigned', value, { facts, spends: reserved });
  };
  const withdraw = () => {
    const value = { type: 'Withdraw' as const, agreement: id, party: account };
    ask(t.withdraw, t.withdrawRule, 'agreementWithdrawn', value, { isDangerous: true });
  };
  const cancel = () => ask(t.cancel, t.cancelRule, 'cancelConsented', { type: 'Cancel', agreement: id, by: account });

  const clauseCard = (clause: AgreementClause, index: number) => {
    const { outcome = 'open', approvals = [] } = agreement.clauses[index] ?? {};
    const isApprover = clause.when.flat().some((each) => each.type === 'Approved' && each.by.includes(account));
    const approve = () => {
      const value = { type: 'Approve' as const, agreement: id, clause: index + 1, by: account };
      ask(t.approve, t.approveRule, 'clauseApproved', value, { facts: phrases.clause(clause) });
    };
    return (
      <section key={index} class="card stack">
        <div class="spread">
          <h3>{t.clause(index + 1)}</h3>
          {status !== 'draft' && <Badge>{t.outcomes[outcome]}</Badge>}
        </div>
        <Facts items={[...phrases.clause(clause), approvals.length > 0 && [t.approvedBy, phrases.names(approvals)]]} />
        {status === 'active' && outcome === 'open' && isApprover && !approvals.includes(account) && (
          <Button kind="primary" block onClick={approve}>
            {t.approve}
          </Button>
        )}
      </section>
    );
  };

  return (
    <>
      <section class="card stack">
        <h2>
          <Text>{terms.title || t.title}</Text>
        </h2>
        <Facts
          items={[
            [words.status, mustSign ? t.awaitsYou : t.statuses[status]],
            [words.reference, <Text key="reference">{terms.reference}</Text>],
            [t.parties, phrases.names(terms.parties)],
            status === 'draft' && [
              t.signedBy,
              phrases.names([...new Set(agreement.signatures.map(({ party }) => party))]),
            ],
            status === 'draft' && [t.signBy, dateTime(terms.signBy)],
            status === 'draft' && reserves,
            cancelledBy.length > 0 && [t.cancelledBy, phrases.names(cancelledBy)],
          ]}
        />
      </section>
      {terms.clauses.map(clauseCard)}
      {mustSign && (
        <Button kind="primary" block onClick={sign}>
          {t.sign}
        </Button>
      )}
      {status === 'draft' && isParty && (
        <Button kind="quiet" block onClick={withdraw}>
          {mustSign ? t.decline : t.withdraw}
        </Button>
      )}
      {status === 'active' && (isParty || isPayee) && !cancelledBy.includes(account) && (
        <Button kind="quiet" block onClick={cancel}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}
