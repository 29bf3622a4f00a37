// Agreements that name the account: reading their terms, signing, approving clauses and ending them.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useLoad } from '../shared/hooks.ts';
import { Empty, Loaded, Row, Text } from '../shared/ui/index.ts';
import { awaitsKey, shortKey } from './agreement-signing.ts';
import { loadAgreement } from './agreement-terms.ts';
import { Agreement, type AgreementStep } from './agreement-view.tsx';
import { agreementWords as t } from './agreement-words.ts';
import { useWallet } from './context.ts';
import { signsAlone, TreasuryLink } from './joint-account.tsx';
import { hrefOf, Screen } from './screen.tsx';

export function Agreements(): JSX.Element {
  const { account, client, identity } = useWallet();
  const loaded = useLoad(async () => {
    const all: Api['Agreement'][] = [];
    for await (const each of client.list('/v1/agreements', 'agreements', { query: { account } })) all.push(each);
    all.sort((left, right) => Number(right.created) - Number(left.created));
    return { all, own: await client.get('/v1/accounts/{account}', { path: { account } }) };
  }, []);
  return (
    <Screen title={t.list} parent="me">
      <Loaded of={loaded}>
        {({ all, own }) =>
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
                  detail={awaitsKey(agreement, own, identity.publicKey) ? t.awaitsYou : t.statuses[agreement.status]}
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
  const { account, client, identity, review } = useWallet();
  const loaded = useLoad(() => loadAgreement(client, account, id), [id], { every: 3000 });
  const { publicKey } = identity;
  const ask = ({ result, amount, instructions, check, ...shown }: AgreementStep): void => {
    const checked = async () => {
      await check?.();
      return instructions;
    };
    const receipt = { result, amount, next: `agreement/${id}` };
    review({ ...shown, receipt, instructions: checked, subject: { instructions } });
  };
  return (
    <Screen title={t.title} parent="agreements">
      <Loaded of={loaded}>
        {(view) => (
          <Agreement
            view={view}
            ownKey={publicKey}
            keyName={(key) => (key === publicKey ? t.you : t.key(shortKey(key)))}
            review={ask}
            instead={!signsAlone(view.own, publicKey) && <TreasuryLink route={`agreement/${id}`} own={view.own} />}
          />
        )}
      </Loaded>
    </Screen>
  );
}
