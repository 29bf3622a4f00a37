import type { Load } from '../shared/hooks.ts';
import type { Unsent } from './award-sender.ts';
import type { Portfolio } from './campaigns.ts';
import type { Shop } from './session.ts';

/** What every screen of the desk is given. */
export interface Desk {
  shop: Shop;
  portfolio: Portfolio;
  /** The awards of points that are due, and that the desk has not sent. */
  unsent: Load<Unsent>;
  /** Reads the portfolio again, and resolves once the screen has the new figures. */
  refresh: () => Promise<void>;
  go: (route: string, options?: { replace?: boolean }) => void;
}
