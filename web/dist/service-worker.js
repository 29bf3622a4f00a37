const PAGES = {"cashier":["cashier","pages/cashier-45MHTXJD.js","pages/cashier-7Q2JBPJW.js","pages/cashier-CEUMF2UX.js","pages/cashier-GJGFJUQ3.js","pages/cashier-SZKSGQJM.js","pages/cashier.css","pages/cashier.js","pages/icon.svg"],"wallet":["wallet","pages/icon.svg","pages/wallet-3PWVZCGG.js","pages/wallet-3WHTZWXU.js","pages/wallet-4R7AAJKV.js","pages/wallet-6VJOLRCK.js","pages/wallet-GUZVV5RE.js","pages/wallet-HEL4DM7V.js","pages/wallet-NYCI72XG.js","pages/wallet-OFW52O4G.js","pages/wallet-PGYIIHCT.js","pages/wallet-QSY5NLZD.js","pages/wallet-TTBCHTJQ.js","pages/wallet.css","pages/wallet.js"]};
const VERSION = '9ecff87282c39f75194231eef27f59cd9d1aaf2ad38383bd34a8b6a8d3a9e9a3';
// Lets the wallet and the till open without a connection. The build puts `PAGES` and `VERSION` in front of this text.
// The network always comes first, and answers of the API are never cached.
/* global PAGES, VERSION, self, caches, fetch, setTimeout */

const PAGE = self.registration.scope.split('/').pop();
const FILES = PAGES[PAGE];
/** Listeners under different path prefixes share an origin, and with it the caches. */
const FAMILY = `${PAGE === 'wallet' ? 'syndic' : `syndic-${PAGE}`} ${self.location.pathname} `;
const CACHE = FAMILY + VERSION;
/** A connection can be too weak to fail. */
const PATIENCE_MILLISECONDS = 4000;
const paths = new Set(FILES.map((file) => new URL(file, self.location.href).pathname));
/** The bank may add, change or remove it without a new build. The page itself stores the rest of the brand. */
const LOGO = new URL('pages/logo', self.location.href);

async function keepLogo() {
  const [cache, response] = await Promise.all([caches.open(CACHE), fetch(LOGO)]);
  if (response.ok) await cache.put(LOGO, response);
  else if (response.status === 404) await cache.delete(LOGO);
}

async function install() {
  await (await caches.open(CACHE)).addAll(FILES);
  await keepLogo().catch(() => undefined);
  await self.skipWaiting();
}

async function activate() {
  const stale = (await caches.keys()).filter((name) => name.startsWith(FAMILY) && name !== CACHE);
  await Promise.all(stale.map((name) => caches.delete(name)));
  await self.clients.claim();
}

async function answer(request) {
  const fresh = fetch(request);
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MILLISECONDS));
  const response = await Promise.race([fresh, late]).catch(() => undefined);
  // A proxy that cannot reach the node answers 502 or 504.
  if (response && response.status < 500) return response;
  return (await caches.match(request, { cacheName: CACHE, ignoreSearch: true, ignoreVary: true })) ?? fresh;
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('fetch', (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method !== 'GET' || origin !== self.location.origin) return;
  const isLogo = pathname === LOGO.pathname;
  if (isLogo) event.waitUntil(keepLogo().catch(() => undefined));
  if (isLogo || paths.has(pathname)) event.respondWith(answer(event.request));
});
