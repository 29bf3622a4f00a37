// Approving and declining customers' requests. Both claim the request's idempotency key, so only one of them applies.
import * as sdk from '@syndic/sdk';
import { type BankRequest, decisionKey, declineInstructions, type DeclineReason } from '../shared/bank.ts';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import {
  type Grant,
  GRANT_LIFETIME,
  grantedKeys,
  grantsOf,
  grantToAccount,
  grantToKey,
  revokeKey,
  revokes,
  sponsorship,
} from './grants.ts';
import {
  byTwo,
  type Cash,
  cashAccount,
  cashIn,
  endKeyGrants,
  isIssuer,
  newApproval,
  type Plan,
  repeatWarning,
  requireCash,
  requireNew,
  startRecovery,
} from './plans.ts';
import { type Approval, attemptsOf, isOpen, termsOf } from './queues.ts';
import { findRequest } from './records.ts';
import { collect, deadline, type Staff } from './session.ts';

const t = defineMessages(
  {
    decided: 'This request has already been decided, has expired, or waits for a second officer.',
    incomplete: 'The request has no amount. Decline it.',
    notReserved: 'The customer’s money is not reserved for this pay-out, so pay nothing. Decline the request.',
    taken: 'Another customer has this account number. Try again.',
    attempts: 'This request was rejected too often. Decline it, and ask the customer to send a new one.',
    sameName: (account: string) => `${account} already has this name. Check that the shop is not imitating it.`,
    keepsName: 'The account exists already. Customers see its present name, not the one in the request.',
  },
  {
    decided: '该申请已处理、已过期或正在等待复核。',
    incomplete: '该申请缺少金额，请驳回。',
    notReserved: '客户的资金未为本次提现预留，请勿付款，并驳回该申请。',
    taken: '该账号已被其他客户使用，请重试。',
    attempts: '该申请被否决的次数过多，请驳回并让客户重新申请。',
    sameName: (account) => `${account} 已在使用这个名称，请核实是否存在冒用。`,
    keepsName: '该账户已存在。顾客看到的是账户现有的名称，而不是申请中的名称。',
  },
);

function cashOf({ account, asset, amount }: BankRequest): Cash {
  if (asset === undefined || amount === undefined) throw new UserError(t.incomplete);
  return { account, asset, amount: BigInt(amount) };
}

const holdOf = (staff: Staff, { account, reference }: BankRequest): sdk.HoldId => ({
  payer: account,
  payee: cashAccount(staff),
  reference,
});

async function openHold(staff: Staff, request: BankRequest): Promise<sdk.Api['Hold'] | undefined> {
  const hold = await staff.client.find('/v1/holds/lookup', { query: holdOf(staff, request) });
  return hold?.status === 'open' && Number(hold.expires) > ledgerNow() ? hold : undefined;
}

/** The instructions of a top-up, pay-out or recovery. They follow from the request alone. */
async function sensitiveInstructions(staff: Staff, request: BankRequest): Promise<sdk.Instruction[]> {
  const claim = decisionKey(request);
  if (request.kind === 'recovery') return [claim, startRecovery(request.account, sdk.singleKey(request.key))];
  const cash = cashOf(request);
  if (request.kind === 'top-up') return [claim, (await cashIn(staff, cash)).instruction];
  const { asset, amount } = cash;
  const hold = holdOf(staff, request);
  const capture: sdk.Instruction = {
    type: 'Hold',
    hold,
    action: { type: 'Capture', sequence: 1, amount, isFinal: true },
  };
  const burn: sdk.Instruction = { type: 'AssetBurn', asset, from: hold.payee, amount };
  return (await isIssuer(staff, asset)) ? [claim, capture, burn] : [claim, capture];
}

export const isSensitive = ({ kind }: BankRequest): boolean => kind !== 'shop' && kind !== 'account';

/** Whether an approval request does something else than the customer's request whose reference it has. */
export async function departsFrom(staff: Staff, approval: Approval, request: BankRequest): Promise<boolean> {
  if (!isSensitive(request)) return false;
  const keys = request.kind === 'recovery' ? await grantedKeys(staff, request.account) : [];
  const given = sdk.approvalInstructions(termsOf(approval)).filter((each) => !keys.some((key) => revokes(each, key)));
  const encoded = (instructions: sdk.Instruction[]): string =>
    sdk.toHex(sdk.approvalTerms({ owner: request.decided_by, reference: '', instructions, expires: 0n }).instructions);
  return encoded(given) !== encoded(await sensitiveInstructions(staff, request));
}

async function forApproval(staff: Staff, request: BankRequest, instructions: sdk.Instruction[], until = Infinity) {
  const { latest, free } = await attemptsOf(staff, request);
  if (latest && isOpen(latest)) throw new UserError(t.decided);
  if (free === undefined) throw new UserError(t.attempts);
  const draft = newApproval(staff, request.decided_by, instructions);
  const expires = BigInt(Math.min(Number(draft.expires), Number(request.expires), until));
  return byTwo(`approve:${free}`, [{ ...draft, reference: free, expires }]);
}

async function opening(staff: Staff, request: BankRequest): Promise<sdk.Instruction[]> {
  const { account, key, is_new_account: isNew, shop_name: label = '' } = request;
  if (!isNew) return [];
  // A gift claim may have opened the customer's account in the meantime.
  const existing = await staff.client.find('/v1/accounts/{account}', { path: { account } });
  if (existing?.keys.some((each) => each.key !== key)) throw new UserError(t.taken);
  return existing ? [] : [{ type: 'AccountOpen', account, keys: sdk.singleKey(key), label }];
}

/** Six letters that overlap with no asset code and no other prefix. A teller's prefixes have digits, so never do. */
async function unusedPrefix(staff: Staff, grants: Grant[]): Promise<string> {
  const assets = await collect(staff.client.list('/v1/assets', 'assets'));
  const prefixes = grants.map((grant) => grant.asset_prefix);
  for (;;) {
    const prefix = String.fromCharCode(...sdk.randomBytes(6).map((byte) => 65 + (byte % 26)));
    const overlaps = prefixes.some((other) => other.startsWith(prefix) || prefix.startsWith(other));
    if (!overlaps && !assets.some(({ asset }) => asset.startsWith(prefix))) return prefix;
  }
}

/** The name that the approval makes public. */
async function publicName({ client, protocol }: Staff, request: BankRequest, own: Grant | undefined): Promise<string> {
  const { account, shop_name: asked = '' } = request;
  if (request.is_new_account) return asked;
  const { label } = await client.get('/v1/accounts/{account}', { path: { account } });
  return protocol >= 5 ? own?.name || label || asked : label;
}

async function nameWarning(staff: Staff, request: BankRequest, label: string): Promise<string | undefined> {
  const { account, shop_name: asked = '' } = request;
  return label === asked ? sameNameWarning(staff, account, label) : t.keepsName;
}

export async function sameNameWarning(staff: Staff, account: string, label: string): Promise<string | undefined> {
  if (label === '') return undefined;
  const { client, bank } = staff;
  for await (const other of client.list('/v1/accounts', 'accounts', {
    query: { institution: bank.institution, label },
  })) {
    if (other.account !== account && other.label.toLowerCase() === label.toLowerCase())
      return t.sameName(other.account);
  }
  const namesake = (await grantsOf(staff, bank.institution)).find(
    (grant) => !grant.key && grant.account !== account && grant.name.toLowerCase() === label.toLowerCase(),
  );
  return namesake?.account && t.sameName(namesake.account);
}

/** A teller may grant only the prefix of a 7-digit account, when opening it. Any other grant needs two officers. */
async function approveShop(staff: Staff, request: BankRequest): Promise<Plan> {
  const { client } = staff;
  const { account, key } = request;
  const owner = staff.bank.institution;
  const grants = await grantsOf(staff, owner);
  const own = grants.find((grant) => !grant.key && grant.account === account);
  const name = await publicName(staff, request, own);
  const [open, campaigns, warning] = await Promise.all([
    opening(staff, request),
    client.get('/v1/campaigns', { query: { account: cashAccount(staff) } }),
    nameWarning(staff, request, name),
  ]);
  const toAccount = staff.protocol >= 5;
  const held = grants.find((grant) => grant.key === key && (!toAccount || (grant.account ?? account) === account));
  // Only the sender's own key keeps its prefix. Any account can list another shop's key among its keys.
  const kept = (own ?? held)?.asset_prefix;
  const number = String(sdk.parseAccount(account).number);
  const standard = number.length === 7 ? owner.slice(0, 2) + number : undefined;
  const assetPrefix = kept ?? standard ?? (await unusedPrefix(staff, grants));
  const terms = { assetPrefix, name, until: deadline(staff, GRANT_LIFETIME) };
  const replaced = grants.flatMap((grant) =>
    toAccount && grant.key && grant.asset_prefix === assetPrefix ? [revokeKey(staff, grant.key)] : [],
  );
  const instructions = [
    decisionKey(request),
    ...open,
    ...replaced,
    toAccount ? grantToAccount(account, terms) : grantToKey(owner, key, terms),
    ...sponsorship(owner, campaigns.accounts_sponsored),
  ];
  const isStandard = open.length > 0 && !held && replaced.length === 0 && assetPrefix === standard;
  if (isStandard) return { id: `approve:${request.reference}`, instructions, warning };
  return { ...(await forApproval(staff, request, instructions)), warning };
}

async function stillPending(staff: Staff, reference: string): Promise<BankRequest> {
  const request = await findRequest(staff, reference);
  if (request?.status !== 'pending') throw new UserError(t.decided);
  return request;
}

export async function approvalPlan(staff: Staff, reference: string): Promise<Plan> {
  const request = await stillPending(staff, reference);
  if (request.kind === 'shop') return approveShop(staff, request);
  if (request.kind === 'account') {
    return { id: `approve:${reference}`, instructions: [decisionKey(request), ...(await opening(staff, request))] };
  }
  const instructions = await sensitiveInstructions(staff, request);
  if (request.kind === 'top-up') {
    await requireCash(staff, cashOf(request));
    // A colleague may have entered the same deposit on the account's screen, without the request's key.
    await requireNew(staff, [newApproval(staff, request.decided_by, instructions.slice(1))]);
    const warning = await repeatWarning(staff, cashOf(request));
    return { ...(await forApproval(staff, request, instructions)), warning };
  }
  if (request.kind === 'recovery') {
    const { revocations, warning } = await endKeyGrants(staff, request.account);
    return { ...(await forApproval(staff, request, [...instructions, ...revocations])), warning };
  }
  const { asset, amount } = cashOf(request);
  const hold = await openHold(staff, request);
  if (!hold || hold.asset !== asset || BigInt(hold.remaining) < amount) throw new UserError(t.notReserved);
  return forApproval(staff, request, instructions, Number(hold.expires));
}

export async function declinePlan(staff: Staff, reference: string, reason: DeclineReason): Promise<Plan> {
  const request = await stillPending(staff, reference);
  const instructions = declineInstructions(request, reason);
  if (request.kind === 'pay-out' && (await openHold(staff, request))) {
    instructions.push({ type: 'Hold', hold: holdOf(staff, request), action: { type: 'Release', by: 'Payee' } });
  }
  return { id: `decline:${reference}`, instructions };
}
