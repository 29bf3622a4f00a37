import type { Client } from '@syndic/sdk';

const ENTRIES_MAX = 2000;

/** Remembers answers for `lifetime` milliseconds, separately for each credential. Failures are not remembered. */
export function cached<Value>(
  lifetime: number,
  load: (client: Client, key: string) => Promise<Value>,
): (client: Client, key: string) => Promise<Value> {
  const caches = new WeakMap<Client, Map<string, { until: number; value: Promise<Value> }>>();
  return (client, key) => {
    const cache = caches.get(client) ?? new Map<string, { until: number; value: Promise<Value> }>();
    caches.set(client, cache);
    const known = cache.get(key);
    if (known !== undefined && Date.now() < known.until) return known.value;
    if (cache.size >= ENTRIES_MAX) cache.clear();
    const value = load(client, key);
    cache.set(key, { until: Date.now() + lifetime, value });
    value.catch(() => cache.delete(key));
    return value;
  };
}

export async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
}
