// The instructions of an approval request, for the signer who is asked to approve them.
import type { Api, Client } from '@syndic/sdk';
import { useLoad } from '../hooks.ts';
import { defineMessages } from '../i18n.ts';
import { instructionsOf } from '../instructions.ts';
import { Text } from '../ui/content.tsx';
import { Party } from '../ui/party.tsx';
import { scalar, valueAt } from './parts.ts';
import { InstructionSentence } from './view.tsx';

const t = defineMessages({ bank: 'your bank' }, { bank: '您的银行' });

/** A signer must be able to tell the bank's tariff from a mandate that only looks like it. */
async function feeAccounts(client: Client, request: Api['ApprovalRequest']): Promise<string[]> {
  if (!instructionsOf(request).some(({ kind }) => kind === 'mandate-grant')) return [];
  const { offers } = await client.get('/v1/fee-tariffs', { query: { account: request.terms.owner } });
  return offers.filter(({ accept }) => accept.length > 0).map(({ fee_account }) => fee_account);
}

async function keyLabels(client: Client, owner: string): Promise<Map<string, string | undefined>> {
  const labels = new Map<string, string | undefined>();
  for await (const { key, terms } of client.list('/v1/restricted-keys', 'keys', { query: { owner } })) {
    labels.set(key, terms.label);
  }
  return labels;
}

/** An instruction about an existing restricted key follows that key's name, which a revocation does not contain. */
export function ProposedInstructions({ request, client }: { request: Api['ApprovalRequest']; client: Client }) {
  const labels = useLoad(() => keyLabels(client, request.terms.owner), [request.transaction]).data;
  const banks = useLoad(() => feeAccounts(client, request), [request.transaction]).data;
  const party = (id: string) => (banks?.includes(id) ? <strong>{t.bank}</strong> : <Party account={id} />);
  return (
    <>
      {instructionsOf(request).map((instruction, place) => {
        const label = labels?.get(scalar(valueAt(instruction, 'key')));
        return (
          <p key={place}>
            {label && (
              <strong>
                <Text>{label}</Text>:{' '}
              </strong>
            )}
            <InstructionSentence instruction={instruction} client={client} account={party} />
          </p>
        );
      })}
    </>
  );
}
