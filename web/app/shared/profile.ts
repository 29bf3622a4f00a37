// A test network also serves every page under /start/PROFILE/. Each profile has its own browser storage, so the start
// page's roles work side by side and never touch the browser's own keys.
export const isLoopback = (): boolean => /^http:\/\/(localhost|127[.\d]+|\[::1\])(:|$)/.test(location.origin);

// Tests also load the store outside a browser.
const path = typeof location !== 'undefined' && isLoopback() ? location.pathname : '';
const [, network, role] = /^\/start\/([0-9a-f]{8})-([a-z0-9]+)\//.exec(path) ?? [];

/** `network` is the beginning of the chain id, because a new network may get the same port. */
export const profile = network && role ? { network, role } : undefined;

export const storagePrefix = profile ? `${profile.network}-${profile.role}:` : '';

/** Signs a role in, and continues at `target`, such as `wallet#/card/TEA`, or at the role's own page. */
export const roleUrl = (chain: string, name: string, target = ''): string =>
  `/start/${chain.slice(0, 8)}-${name}/start${target && `#${target}`}`;
