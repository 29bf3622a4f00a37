// The instructions of an approval request, for the signer who is asked to approve them.
import type { Api, Client } from '@syndic/sdk';
import { useLoad } from '../hooks.ts';
import { instructionsOf } from '../instructions.ts';
import { Text } from '../ui/content.tsx';
import { Party } from '../ui/party.tsx';
import { scalar, valueAt } from './parts.ts';
import { InstructionSentence } from './view.tsx';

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
            <InstructionSentence instruction={instruction} client={client} account={(id) => <Party account={id} />} />
          </p>
        );
      })}
    </>
  );
}
