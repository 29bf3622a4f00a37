import { readFile } from 'node:fs/promises';
import { env } from 'node:process';
import { Client, parseAmount, readKeyFile, transfer } from '@syndic/sdk';

const client = new Client({ nodes: [env.SYNDIC_NODE] });
const signer = await readKeyFile(await readFile(env.SYNDIC_KEY_FILE, 'utf8'));
const payment = transfer({ from: env.SYNDIC_FROM, to: env.SYNDIC_TO, asset: 'DEM', amount: parseAmount('12.50', 2) });
// With an idempotency key, running this program again does not pay again.
const outcome = await client.send([payment], [signer], { idempotencyKey: { by: env.SYNDIC_FROM, key: 'invoice-117' } });
console.log(outcome.state, outcome.id);
