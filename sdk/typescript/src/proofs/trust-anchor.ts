import type { Api } from '../api.js';
import { fromHex, toHex } from '../bytes.js';
import { decode, encode } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import { digestOf } from '../identifiers.js';
import { type FileContent, type JsonObject, parseDocument, reading, requireSame } from './document.js';
import { electFounders } from './election.js';
import { fail } from './error.js';
import { genesisOf } from './genesis.js';
import { type TrustAnchor, trustAnchorOf } from './validators.js';

const GENESIS_FORMAT = 'syndic genesis 1';
const CHECKPOINT_FORMAT = 'syndic checkpoint 1';

const checkpointOf = (anchor: TrustAnchor): JsonObject => ({
  format: CHECKPOINT_FORMAT,
  chain: anchor.chain,
  epoch: String(anchor.epoch),
  fingerprint: anchor.fingerprint,
  validators: anchor.validators.map(({ institution, voteKey, weight }) => ({
    institution,
    vote_key: voteKey,
    weight: String(weight),
  })),
  set: toHex(encode(codecs.ValidatorSetContent, anchor)),
});

/** The text of a checkpoint file, which `readTrustAnchor` and `syndic verify` accept. */
export const formatCheckpoint = (anchor: TrustAnchor): string => `${JSON.stringify(checkpointOf(anchor), null, 2)}\n`;

/** Reads a genesis file or a checkpoint file. Get it from a source that you trust, and not from the proof's sender. */
export function readTrustAnchor(file: FileContent): TrustAnchor {
  return reading('genesis or checkpoint file', () => {
    const document = parseDocument(file);
    if (document['format'] === GENESIS_FORMAT) {
      const genesis = genesisOf(document as Api['GenesisFile']);
      const chain = digestOf('syndic 2026 genesis v1', codecs.Genesis, genesis);
      return trustAnchorOf({ chain, epoch: 0n, validators: electFounders(genesis) });
    }
    if (document['format'] !== CHECKPOINT_FORMAT)
      fail('format', 'this is neither a genesis file nor a checkpoint file');
    const anchor = trustAnchorOf(decode(codecs.ValidatorSetContent, fromHex(String(document['set']))));
    requireSame(document, checkpointOf(anchor));
    return anchor;
  });
}
