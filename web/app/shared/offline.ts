/** Installs the service worker that serves a page without a connection. Some browsers in chat apps have none. */
export function keepForOffline(page: 'wallet' | 'cashier'): void {
  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;
  workers?.register('service-worker.js', { scope: page }).catch(() => undefined);
}
