// Durable storage that all tabs share: IndexedDB, or localStorage in a browser without it.
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { blocked: 'This browser cannot save data for this page. Leave private browsing or free some space, and try again.' },
  { blocked: '浏览器无法保存数据。请退出无痕模式或清理存储空间后重试。' },
);

const TABLE = 'values';
const FALLBACK_PREFIX = 'syndic.store.';

let opening: Promise<IDBDatabase | undefined> | undefined;

function database(): Promise<IDBDatabase | undefined> {
  opening ??= new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open('syndic', 1);
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    request.onsuccess = () => {
      // Safari closes the connection of a page that stays in the background.
      request.result.onclose = () => (opening = undefined);
      resolve(request.result);
    };
    request.onerror = () => reject(new UserError(t.blocked));
  }).catch(() => undefined);
  return opening;
}

/** Runs one transaction. `work` returns a function that gives the result once the transaction is on the disk. */
function transact<T>(db: IDBDatabase, mode: IDBTransactionMode, work: (table: IDBObjectStore) => () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    const transaction = db.transaction(TABLE, mode, { durability: 'strict' });
    const result = work(transaction.objectStore(TABLE));
    transaction.oncomplete = () => resolve(result());
    transaction.onabort = () => reject(new UserError(t.blocked));
  });
}

/** localStorage, which reads as empty where it is blocked. */
export const local = {
  get(key: string): string | undefined {
    try {
      return localStorage.getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  },
  keys(): string[] {
    try {
      return Object.keys(localStorage).sort();
    } catch {
      return [];
    }
  },
  remove(key: string): void {
    if (local.get(key) !== undefined) localStorage.removeItem(key);
  },
};

/** The values that were stored without IndexedDB. */
export const fallback = {
  get<T>(key: string): T | undefined {
    const text = local.get(FALLBACK_PREFIX + key);
    return text === undefined ? undefined : (JSON.parse(text) as T);
  },
  set(key: string, value: unknown): void {
    const text = JSON.stringify(value);
    try {
      localStorage.setItem(FALLBACK_PREFIX + key, text);
    } catch {
      throw new UserError(t.blocked);
    }
  },
  remove: (key: string): void => local.remove(FALLBACK_PREFIX + key),
};

/** Runs `work` while no other tab holds the lock. Without Web Locks, it runs at once. */
export async function withLock<T>(name: string, work: () => Promise<T> | T): Promise<T> {
  const locks = navigator.locks as LockManager | undefined;
  if (!locks) return work();
  return await locks.request(`syndic.${name}`, work);
}

async function get<T>(key: string): Promise<T | undefined> {
  const db = await database();
  if (!db) return fallback.get(key);
  return transact(db, 'readonly', (table) => {
    const request = table.get(key);
    return () => request.result as T | undefined;
  });
}

/** Replaces a value atomically, also across tabs. A result of undefined deletes it. */
async function update<T>(key: string, change: (old: T | undefined) => T): Promise<T> {
  const db = await database();
  if (!db) {
    return withLock(`store.${key}`, () => {
      const value = change(fallback.get(key));
      if (value === undefined) fallback.remove(key);
      else fallback.set(key, value);
      return value;
    });
  }
  return transact(db, 'readwrite', (table) => {
    let value: T;
    const request = table.get(key);
    request.onsuccess = () => {
      value = change(request.result as T | undefined);
      if (value === undefined) table.delete(key);
      else table.put(value, key);
    };
    return () => value;
  });
}

async function entries<T>(prefix: string): Promise<[string, T][]> {
  const db = await database();
  if (!db) {
    const keys = local.keys().filter((key) => key.startsWith(FALLBACK_PREFIX + prefix));
    return keys.map((key) => key.slice(FALLBACK_PREFIX.length)).map((key) => [key, fallback.get(key) as T]);
  }
  return transact(db, 'readonly', (table) => {
    const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
    const [keys, values] = [table.getAllKeys(range), table.getAll(range)];
    return () => keys.result.map((key, index) => [key as string, values.result[index] as T]);
  });
}

export const store = {
  get,
  update,
  entries,
  set: async (key: string, value: unknown): Promise<void> => void (await update(key, () => value)),
  remove: (key: string): Promise<void> => update(key, () => undefined),
  /** Whether IndexedDB is in use. Only then can a value contain a `CryptoKey`. */
  isIndexed: async (): Promise<boolean> => (await database()) !== undefined,
};
