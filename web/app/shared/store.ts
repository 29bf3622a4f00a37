// Durable storage that all tabs share: IndexedDB, or localStorage in a browser without it.
import { defineMessages } from './i18n.ts';
import { storagePrefix } from './profile.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { blocked: 'This browser cannot save data for this page. Leave private browsing or free some space, and try again.' },
  { blocked: '浏览器无法保存数据。请退出无痕模式或清理存储空间后重试。' },
);

const TABLE = 'values';
const FALLBACK_PREFIX = 'syndic.store.';
/** Set in localStorage once IndexedDB has worked in this browser. */
const HAS_DATABASE = 'syndic.has-database';
/** The key store moves these values into the database itself, because it encrypts them on the way. */
const KEYRING_PREFIX = 'keys.';
/** Counts the writes that were made without IndexedDB. */
const REVISION = `${storagePrefix}syndic.store-revision`;
/** How long a tab announces a write, in milliseconds. Other tabs wait no longer than this for it to arrive. */
const ANNOUNCED_FOR = 30_000;

let opening: Promise<IDBDatabase | undefined> | undefined;

function connect(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(`${storagePrefix}syndic`, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    request.onsuccess = () => {
      // Safari closes the connection of a page that stays in the background.
      request.result.onclose = () => (opening = undefined);
      resolve(request.result);
    };
    request.onerror = () => reject(new UserError(t.blocked));
  });
}

/** Moves in the values that were stored before IndexedDB first worked. They replace nothing. */
async function importFallback(db: IDBDatabase): Promise<void> {
  for (const key of fallback.keys('').filter((name) => !name.startsWith(KEYRING_PREFIX))) {
    await transact(db, 'readwrite', (table) => {
      const request = table.count(key);
      request.onsuccess = () => {
        const value = fallback.get(key);
        if (request.result === 0 && value !== undefined) table.put(value, key);
      };
      return () => undefined;
    });
    fallback.remove(key);
  }
  local.remove(REVISION);
}

async function openDatabase(): Promise<IDBDatabase | undefined> {
  const db = await connect().catch(() => undefined);
  if (!db) return undefined;
  try {
    local.set(HAS_DATABASE, 'true');
  } catch {
    // Where localStorage is blocked or full, nothing can fall back to it either.
  }
  // What cannot be moved now stays in localStorage until the next visit.
  await importFallback(db).catch(() => undefined);
  return db;
}

/** Once the database has worked, an outage is an error: falling back would hide its keys and pending payments. */
async function database(): Promise<IDBDatabase | undefined> {
  opening ??= openDatabase();
  const db = await opening;
  if (db || local.get(HAS_DATABASE) === undefined) return db;
  opening = undefined;
  throw new UserError(t.blocked);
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
      return localStorage.getItem(storagePrefix + key) ?? undefined;
    } catch {
      return undefined;
    }
  },
  /** Throws where it is blocked or full. */
  set: (key: string, value: string): void => localStorage.setItem(storagePrefix + key, value),
  keys(): string[] {
    try {
      const own = Object.keys(localStorage).filter((key) => key.startsWith(storagePrefix));
      return own.map((key) => key.slice(storagePrefix.length)).sort();
    } catch {
      return [];
    }
  },
  remove(key: string): void {
    if (local.get(key) !== undefined) localStorage.removeItem(storagePrefix + key);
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
      local.set(FALLBACK_PREFIX + key, text);
    } catch {
      throw new UserError(t.blocked);
    }
  },
  remove: (key: string): void => local.remove(FALLBACK_PREFIX + key),
  keys(prefix: string): string[] {
    const names = local.keys().filter((name) => name.startsWith(FALLBACK_PREFIX + prefix));
    return names.map((name) => name.slice(FALLBACK_PREFIX.length));
  },
};

/** Runs `work` while no other tab holds the lock. Without Web Locks, it runs at once. */
export async function withLock<T>(name: string, work: () => Promise<T> | T): Promise<T> {
  const locks = navigator.locks as LockManager | undefined;
  if (!locks) return work();
  return await locks.request(`${storagePrefix}syndic.${name}`, work);
}

const localRevision = (): number => Number(local.get(REVISION)) || 0;

/** The newest revision that any tab has announced. */
async function announcedRevision(locks: LockManager): Promise<number> {
  const names = ((await locks.query()).held ?? []).map((lock) => lock.name ?? '');
  const announced = names.filter((name) => name.startsWith(`${REVISION}.`));
  return Math.max(0, ...announced.map((name) => Number(name.slice(REVISION.length + 1))));
}

/** Counts a write, and resolves once all tabs can see the new count as the name of a lock. */
function announceRevision(locks: LockManager): Promise<void> {
  const revision = localRevision() + 1;
  local.set(REVISION, String(revision));
  return new Promise((resolve, reject) => {
    const hold = (): Promise<void> => {
      resolve();
      return new Promise((release) => setTimeout(release, ANNOUNCED_FOR));
    };
    locks.request(`${REVISION}.${revision}`, { mode: 'shared' }, hold).catch(reject);
  });
}

/**
 * Runs `write` after the writes of other tabs have arrived in this one. A lock alone is not enough: each tab has its own
 * copy of localStorage, which receives changes in order but possibly later than the lock.
 */
async function writeFallback<T>(write: () => T): Promise<T> {
  const locks = navigator.locks as LockManager | undefined;
  if (!locks) return write();
  return withLock('store', async () => {
    while ((await announcedRevision(locks)) > localRevision()) await new Promise((wake) => setTimeout(wake, 10));
    const result = write();
    try {
      await announceRevision(locks);
    } catch {
      // The value is stored, so the write must not be reported as failed.
    }
    return result;
  });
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
    return writeFallback(() => {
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
  if (!db) return fallback.keys(prefix).map((key) => [key, fallback.get(key) as T]);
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
