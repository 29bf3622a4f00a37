// The signed-in shop, and how the desk signs for it.
import {
  type Api,
  approvalTerms,
  approve,
  type Instruction,
  parseAccount,
  type Signer,
  submitForApproval,
} from '@syndic/sdk';
import { isKeyRejected, type Reader } from '../cashier/takings.ts';
import { LIFETIME, referenceFor, termsOf } from '../shared/approvals.ts';
import { errorCode, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledger, ledgerAs, ledgerNow } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import { deriveSecret, signerOf } from '../shared/secrets.ts';
import { currentShopName } from '../shared/shops.ts';
import { toast } from '../shared/ui/index.ts';
import { loadGrants } from '../shared/ui/key-grants.tsx';
import { loadRecoveryTerms, type OpenRecovery, openRecovery } from '../shared/ui/recovery-notice.tsx';

const t = defineMessages(
  {
    proposed: 'Proposed. The change is made once enough signers have signed.',
    rejected: (account: string) =>
      `This key has no access to ${account}. Check the account number, and use the shop’s own key file, ` +
      'not the bank’s operator key. A staff key may have been revoked or have expired.',
  },
  {
    proposed: '已提交，签齐后生效。',
    rejected: (account) =>
      `该密钥无权访问 ${account}。请核对账号，并使用店铺自己的密钥文件，而不是银行的操作员密钥。员工密钥可能已停用或已过期。`,
  },
);

export interface Shop extends Reader {
  name: string;
  institution: string;
  status: Api['AccountStatus'];
  freezeReason?: string;
  recovery?: OpenRecovery;
  signer: Signer;
  /** The account's own keys. */
  keys: string[];
  /** Whether the key can sign for the account alone. */
  isOwner: boolean;
  /** Whether it is one of the account's own keys. With any other key, the desk is read-only. */
  isSigner: boolean;
  /** The prefix of the asset codes that the bank allows this key to create, if it does. */
  prefix?: string;
  /** When that permission ends. */
  grantUntil?: number;
  /** The prefix granted to the account or any of its keys, which identifies the shop's points. */
  pointsPrefix?: string;
  accountsSponsored: number;
  /** A secret that any device with the shop's key derives again, for this account on this chain. */
  derive: (purpose: string, ...parts: (string | number)[]) => Uint8Array;
}

export async function openShop(account: string, seed: Uint8Array): Promise<Shop> {
  const signer = await signerOf(seed);
  const client = ledgerAs(account, signer);
  const [{ label, keys, threshold, status, freeze_reason }, { grant, accounts_sponsored }, chain, terms] =
    await Promise.all([
      client.get('/v1/accounts/{account}', { path: { account } }),
      client.get('/v1/campaigns', { query: { account } }),
      chainId(),
      loadRecoveryTerms(client, account),
    ]).catch((error: unknown) => {
      throw isKeyRejected(error) ? new UserError(t.rejected(account)) : error;
    });
  const isOwner = keys.some(({ key, weight }) => key === signer.publicKey && weight >= threshold);
  // A grant to the account names only one of its keys, but serves all.
  const hasAccountGrant = async () => (await loadGrants(client, account)).some(({ key, is_valid }) => !key && is_valid);
  const isGranted =
    grant !== undefined &&
    Number(grant.until) > ledgerNow() &&
    isOwner &&
    (grant.key === signer.publicKey || (await hasAccountGrant()));
  return {
    account,
    client,
    signer,
    name: label || (grant && (await currentShopName(account))) || account,
    institution: parseAccount(account).institution,
    status,
    freezeReason: freeze_reason,
    recovery: openRecovery(terms, status),
    keys: keys.map(({ key }) => key),
    isOwner,
    isSigner: keys.some(({ key }) => key === signer.publicKey),
    prefix: isGranted ? grant.asset_prefix : undefined,
    grantUntil: isGranted ? Number(grant.until) : undefined,
    pointsPrefix: grant?.asset_prefix,
    accountsSponsored: Number(accounts_sponsored),
    derive: (purpose, ...parts) => deriveSecret(seed, purpose, chain, account, ...parts),
  };
}

export const loadProtocol = async (): Promise<number> => (await ledger.status()).protocol.in_force;

export interface Change {
  /** Names the change by its content, so that a second tap or tab does not repeat it. */
  id: string;
  /** When the user began this change. The same change made earlier than that is a different one. */
  since: number;
  /** The screen that shows the result, if a reload interrupts the change. */
  route: string;
  /** A function is called only if a new transaction is signed. */
  instructions: Instruction[] | (() => Promise<Instruction[]>);
  /** Runs before a new transaction is signed, and stops it by throwing. */
  check?: () => Promise<unknown>;
}

const resolved = async (instructions: Change['instructions']): Promise<Instruction[]> =>
  typeof instructions === 'function' ? instructions() : instructions;

/** Signs a change with the shop's key, and throws unless the ledger applies it. Gives the transaction's id. */
export async function apply(shop: Shop, { id, since, route, instructions, check }: Change): Promise<string> {
  const applied = await submitNow({
    scope: 'merchant',
    id: `${shop.account}:${id}`,
    since,
    note: { route },
    build: async () => {
      await check?.();
      return { instructions: await resolved(instructions), signers: [shop.signer] };
    },
  });
  return applied.id;
}

/** How the references of the desk's approval requests begin. */
export const PROPOSAL_KIND = 'desk';

/** Applies a change, or submits it with this key's approval if the shop needs more signatures. */
export async function applyOrPropose(shop: Shop, change: Change): Promise<'applied' | 'proposed'> {
  if (shop.isOwner) {
    await apply(shop, change);
    return 'applied';
  }
  const key = shop.signer.publicKey;
  const proposal = async (): Promise<Instruction[]> => {
    const instructions = await resolved(change.instructions);
    const { reference, open } = await referenceFor(shop, PROPOSAL_KIND, instructions);
    const expires = open ? termsOf(open).expires : BigInt(Math.round(ledgerNow()) + LIFETIME);
    // Never the open request's own terms: another signer could have put anything under this reference.
    const terms = approvalTerms({ owner: shop.account, reference, instructions, expires });
    return [...(open ? [] : [submitForApproval(terms, key)]), approve(terms, key)];
  };
  try {
    await apply(shop, { ...change, id: `propose:${key}:${change.id}`, route: '', instructions: proposal });
  } catch (error) {
    if (errorCode(error) !== 'approval_already_given') throw error;
  }
  toast(t.proposed);
  return 'proposed';
}
