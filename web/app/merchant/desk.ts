import type { Portfolio } from './campaigns.ts';
import type { Shop } from './session.ts';

/** What every screen of the desk is given. */
export interface Desk {
  shop: Shop;
  portfolio: Portfolio;
  /** Reads the portfolio again, and resolves once the screen has the new figures. */
  refresh: () => Promise<void>;
  go: (route: string, options?: { replace?: boolean }) => void;
}
