// How payment codes name the network of the node that served the page.
import type { CodeNetwork } from './emv.ts';
import { cached, chainId, ledger, nodeUrl } from './ledger.ts';

const networks = new Map<string, Promise<CodeNetwork>>();

export const ownNetwork = (): Promise<CodeNetwork> =>
  cached(networks, nodeUrl, async () => {
    const [chain, gateway] = await Promise.all([chainId(), ledger.find('/v1/gateway')]);
    return { chain, sharedChain: gateway?.shared_chain };
  });
