// The node's links to the other members. A replica has none, and answers 404.
import type { Api } from '@syndic/sdk';
import { type Load, useLoad } from '../../shared/hooks.ts';
import { useSession } from '../session.ts';

const INTERVAL = 2000;

/** Refreshed by the clock, because neither height nor view changes while the chain is halted. */
export function useNetwork(): Load<Api['NetworkReport'] | 'replica'> {
  const { client } = useSession();
  return useLoad(async () => (await client.find('/v1/network')) ?? 'replica', [client], { every: INTERVAL });
}
