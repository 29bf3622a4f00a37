// The node's judgement of its own health. The public listener does not serve it.
import type { Api } from '@syndic/sdk';
import { useLoad } from '../../shared/hooks.ts';
import { useSession } from '../session.ts';

const INTERVAL = 2000;

/**
 * Refreshed by the clock, because the height does not change while the chain is halted. A failed refresh discards the
 * earlier report, which may no longer be true.
 */
export function useHealth(): Api['HealthReport'] | 'unavailable' | undefined {
  const { client } = useSession();
  return useLoad(() => client.get('/v1/health').catch(() => 'unavailable' as const), [client], { every: INTERVAL })
    .data;
}
