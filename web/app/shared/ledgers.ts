// The other ledgers of the consortium. A link names one only by its id, which is a bank's code or `shared-ledger`.
// Addresses come from this node's copy of the bank directory, and no ledger is asked about another's objects.
import { type Api, Client } from '@syndic/sdk';
import { givenName } from './format.ts';
import { defineMessages } from './i18n.ts';
import { cached, type Ledger, ledger, ownLedger } from './ledger.ts';
import { bankOf } from './other-banks.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    unlisted: 'This is on a ledger whose address your bank does not know. Ask for another way to pay or be paid.',
    unreachable: 'The other bank’s service cannot be reached. Try again later.',
  },
  {
    unlisted: '该内容在另一账本上，你的银行没有其地址。请改用其他收付款方式。',
    unreachable: '暂时无法连接对方银行的服务，请稍后再试。',
  },
);

export const SHARED = 'shared-ledger';

type Bank = Api['BankList']['banks'][number];

export interface Directory {
  /** The id of the ledger that served the page. */
  own: string;
  sharedChain: string | undefined;
  banks: Bank[];
}

export async function loadDirectory(): Promise<Directory> {
  const [gateway, list] = await Promise.all([ledger.find('/v1/gateway'), ledger.find('/v1/banks')]);
  return { own: gateway?.bank ?? SHARED, sharedChain: gateway?.shared_chain, banks: list?.banks ?? [] };
}

const bankLists = new Map<string, Promise<Api['BankList'] | undefined>>();

/** A bank's name in this node's directory, or else its code. */
export async function bankName(code: string): Promise<string> {
  const list = await cached(bankLists, '', () => ledger.find('/v1/banks')).catch(() => undefined);
  return givenName(list?.banks.find(({ institution }) => institution === code)?.name ?? code);
}

export const profileOf = ({ banks }: Directory, bank: string): Bank['profile'] =>
  banks.find(({ institution }) => institution === bank)?.profile;

/** Every published address with its ledger. The own bank's come first, because its customers trust it. */
function addresses({ own, banks }: Directory): { id: string; url: string }[] {
  const isOwn = ({ institution }: Bank): boolean => institution === own;
  return [...banks.filter(isOwn), ...banks.filter((bank) => !isOwn(bank))].flatMap(({ institution, profile }) => {
    const { books, public_url: url, shared_url: shared } = profile ?? {};
    const id = books === 'private-ledger' ? institution : SHARED;
    return [...(url ? [{ id, url }] : []), ...(shared ? [{ id: SHARED, url: shared }] : [])];
  });
}

export const otherLedgerIds = (directory: Directory): string[] =>
  [...new Set(addresses(directory).map(({ id }) => id))].filter((id) => id !== directory.own);

const connected = new Map<string, Promise<Ledger>>();

async function connect(id: string): Promise<Ledger> {
  const directory = await loadDirectory();
  if (id === directory.own) return ownLedger;
  const listed = addresses(directory).filter((each) => each.id === id);
  for (const { url } of listed) {
    const chain = (await new Client({ nodes: [url] }).status().catch(() => undefined))?.chain;
    // Stored submissions and codes are kept apart by chain, so no other ledger may pass for one that is known.
    if (!chain || chain === (await ownLedger.chain()) || (id === SHARED) !== (chain === directory.sharedChain))
      continue;
    return { id, url, client: new Client({ nodes: [url], chain }), chain: () => Promise.resolve(chain) };
  }
  throw new UserError(listed.length > 0 ? t.unreachable : t.unlisted);
}

/** The ledger with an id. Without one, it is the page's own. */
export const ledgerAt = async (id = ''): Promise<Ledger> => (id ? cached(connected, id, () => connect(id)) : ownLedger);

/** A private ledger speaks only for its own bank's accounts. */
export const speaksFor = ({ id }: Ledger, account: string): boolean => ['', SHARED, bankOf(account)].includes(id);

const MARK = /(?:&|%26)at(?:=|%3d)(shared-ledger|[a-z]{2,8})/i;

/** The ledger that a link or a route names, or an empty text. */
export function markedLedger(text: string): string {
  const id = MARK.exec(text)?.[1] ?? '';
  return id.toLowerCase() === SHARED ? SHARED : id.toUpperCase();
}

export const withoutMark = (text: string): string => text.replace(MARK, '');

/** Makes a link's fragment or a route name its ledger, unless it already does. */
export const withMark = (text: string, id: string): string => (id && !MARK.test(text) ? `${text}&at=${id}` : text);

/** The other ledger that a pasted or scanned link belongs to, or an empty text. */
export async function ledgerOfLink(text: string): Promise<string> {
  const base = /(https?:\/\/[^\s#?]+)\/(?:wallet|checkout|gift)\b/i.exec(text)?.[1]?.toLowerCase();
  if (!base || MARK.test(text)) return markedLedger(text);
  const directory = await loadDirectory();
  const ids = addresses(directory).flatMap(({ id, url }) => (url.toLowerCase() === base ? [id] : []));
  // A bank that publishes another's address must not receive its links.
  return ids.every((id) => id === ids[0] && id !== directory.own) ? (ids[0] ?? '') : '';
}
