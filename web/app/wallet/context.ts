// What every screen of an open wallet can use.
import type { Api, Client } from '@syndic/sdk';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Identity } from '../shared/keystore.ts';
import type { Ledger } from '../shared/ledger.ts';
import type { OpenRecovery } from '../shared/ui/recovery-notice.tsx';
import type { Holding } from './assets.ts';
import type { Intent } from './flow.tsx';
import type { Reservation } from './reservations.ts';
import type { SealedBid } from './sealed-bids.ts';

export interface Session {
  /** The ledger of `account`. Only the screens of a voucher are ever shown for another than the page's own. */
  on: Ledger;
  account: string;
  identity: Identity;
  /** Signs its reads with the wallet's key. */
  client: Client;
  /** Reads the key store again, after the key, its account or its PIN has changed. */
  reopen: (identity?: Identity) => void;
}

export interface Wallet extends Session {
  label: string;
  status: Api['AccountStatus'];
  /** A replacement of the account's keys that its bank has started. */
  recovery: OpenRecovery | undefined;
  /** Whether a transaction's progress or result covers the screen. */
  isFlowShown: boolean;
  holdings: Holding[];
  reservations: Reservation[];
  reservationsError: unknown;
  bids: SealedBid[];
  go: (route: string, options?: { replace?: boolean }) => void;
  /** Asks for confirmation, then submits and shows the result. */
  review: (intent: Intent) => void;
  /** Submits without asking: only for what moves nothing to anybody else by itself. */
  perform: (intent: Intent) => void;
}

export const WalletContext = createContext<Wallet | undefined>(undefined);

export function useWallet(): Wallet {
  const wallet = useContext(WalletContext);
  if (!wallet) throw new Error('useWallet needs an open wallet');
  return wallet;
}

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
export const WEEK = 7 * DAY;
