import { env } from 'node:process';
import { TaskClient } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const client = new TaskClient({ nodes: [env.SYNDIC_NODE] });
const result = await client.pay({
  payer: env.SYNDIC_FROM,
  payee: env.SYNDIC_TO,
  asset: 'DEM',
  amount: '12.50',
  signers: await loadKeyFile(env.SYNDIC_KEY_FILE),
  idempotencyKey: 'invoice-117', // Running this program again does not pay again.
});
result.requireDone();
console.log(result.outcome, result.transaction);
