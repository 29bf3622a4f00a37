// The SDK's sealing. The pages load this file on demand, which keeps the ciphers out of their first download.
// That works only as long as the SDK's index does not export them.
import type { DirectSealedLine } from '@syndic/sdk';
import type { InterbankLine } from '../../../sdk/typescript/src/interbank/line.ts';
import { sealLine as seal } from '../../../sdk/typescript/src/interbank/sealing.ts';

export type Line = InterbankLine;

/** `gift` is the key of the gift whose share is deposited. Without it, the line's payer makes the deposit. */
export const sealLine = (chain: string, line: Line, readers: string[], gift?: string): DirectSealedLine =>
  seal(chain, line, readers, { gift });
