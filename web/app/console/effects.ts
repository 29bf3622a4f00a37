// Explains instructions to the person who signs them. Every confirmation is made here, from what will be executed.
import { type Api, type Instruction, type KeySet, parseAccount } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { count, dateTime, money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { changesOf } from '../shared/instructions.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { unitOf } from '../shared/ledger.ts';
import { changeText } from '../shared/sentences/changes.ts';
import { grantedKeys, revokes } from './grants.ts';
import { findCase, keepOutage, Outage } from './records.ts';
import { DAY, isFrozen, isStaffKey, keysOf, nameOfKey, shortKey, type Staff } from './session.ts';
import { settlementEffect } from './tariffs.ts';
import { freezeReasonText, w } from './words.ts';

const t = defineMessages(
  {
    source: 'Paid from',
    minted: 'Newly issued money',
    payee: 'Paid to',
    burn: 'Take the money out of circulation',
    release: 'Return the reserved money',
    received: (amount: string) => `I have checked that the bank received ${amount} for this account.`,
    identified: 'I have checked the holder’s identity, and that the new key is the holder’s.',
    newKey: 'New key',
    voided: 'Becomes void, and must be submitted again',
    further: (payments: string) => `${payments} more payments`,
    needed: 'Signatures needed',
    delay: 'Time to object',
    days: (days: string) => `${days} days`,
    prefix: 'Their codes begin with',
    sponsor: 'Let gifts open accounts for new customers',
    accounts: 'Number of accounts',
    of: 'Key of',
    name: 'Name',
    change: 'Change',
    signersNow: 'Signers today',
    signersAfter: 'Signers after the recovery',
    signers: (needed: number, of: number) => `${needed} of ${of} must sign`,
    staffKey: (name: string) => `This is the staff key of ${name}. A staff key must not control a customer’s account.`,
    revoked: 'This key is already revoked or has expired, so there is nothing to approve. Reject the request.',
    keepsGrant: 'The shop’s old key would keep its right to issue vouchers. Reject this and start again.',
    notOwed: 'The bank does not owe this: it does not match a pay-out that is being given back. Reject it.',
    notPaid: (amount: string) => `I have checked that nobody has paid ${amount} to the customer.`,
  },
  {
    source: '资金来源',
    minted: '新发行',
    payee: '收款账户',
    burn: '注销等额货币',
    release: '退回预留资金',
    received: (amount) => `我已核实本行收到了该账户的 ${amount}。`,
    identified: '我已核实客户本人身份，且新公钥属于该客户。',
    newKey: '新公钥',
    voided: '将失效，须重新提交',
    further: (payments) => `另有 ${payments} 笔付款`,
    needed: '所需签名数',
    delay: '异议期',
    days: (days) => `${days} 天`,
    prefix: '卡券代码前缀',
    sponsor: '开放“领券即开户”名额',
    accounts: '名额',
    of: '所属',
    name: '名称',
    change: '变更内容',
    signersNow: '当前签署规则',
    signersAfter: '找回后的签署规则',
    signers: (needed, of) => `${of} 人中须 ${needed} 人签署`,
    staffKey: (name) => `这是员工 ${name} 的密钥。员工密钥不得控制客户账户。`,
    revoked: '该密钥已停用或已过期，无需批准，请予以否决。',
    keepsGrant: '店铺的旧密钥仍将保留发券权限。请否决后重新发起。',
    notOwed: '此操作与待退回的提现不符，请予以否决。',
    notPaid: (amount) => `我已核实无人向客户支付过这笔 ${amount}。`,
  },
);

export type Pair = [label: string, value: string];

export interface Effect {
  title: string;
  facts: Pair[];
  amount?: string;
  account?: string;
  /** What a list of actions shows in place of an account. */
  subject?: string;
  /** A risk that the signer should weigh. */
  warning?: string;
  /** What the signer must confirm, because the ledger cannot check it. */
  check?: string;
  /** The bank owes the customer the amount outside the ledger once this is executed. */
  isCashOut?: boolean;
  /** It starts the account's recovery. */
  isRecovery?: boolean;
  /** The case whose amount it gives back. */
  returns?: string;
  /** Why the console does not sign it. */
  obstacle?: string;
}

const amountText = async (amount: bigint, asset: string): Promise<string> => money(amount, await unitOf(asset));

async function accountFacts({ client, bank }: Staff, account: string): Promise<Pair[]> {
  const isOwn = parseAccount(account).institution === bank.institution;
  const found = isOwn ? await client.find('/v1/accounts/{account}', { path: { account } }) : undefined;
  const number: Pair = [w.account, accountText(account)];
  return found?.label ? [number, [w.publicName, found.label]] : [number];
}

async function about(staff: Staff, title: string, account: string, ...more: Pair[]): Promise<Effect> {
  return { title, account, facts: [...(await accountFacts(staff, account)), ...more] };
}

function keyFacts(label: string, { keys, threshold }: KeySet): Pair[] {
  const facts = keys.map(({ key }): Pair => [label, shortKey(key)]);
  return keys.length > 1 ? [...facts, [t.needed, count(threshold)]] : facts;
}

function staffKeyObstacle(staff: Staff, { keys }: KeySet): string | undefined {
  const found = keys.find(({ key }) => isStaffKey(staff, key));
  return found && t.staffKey(nameOfKey(staff, found.key));
}

const signersText = ({ keys, threshold }: { keys: readonly { weight: number }[]; threshold: number }): string =>
  t.signers(
    threshold,
    keys.reduce((sum, { weight }) => sum + weight, 0),
  );

async function credit(staff: Staff, to: string, amount: string, source: string): Promise<Effect> {
  return { ...(await about(staff, w.cashIn, to, [t.source, source])), amount, check: t.received(amount) };
}

type Of<Type extends Instruction['type']> = Extract<Instruction, { type: Type }>;

async function holdEffect(staff: Staff, { hold, action }: Of<'Hold'>): Promise<Effect | undefined> {
  const found = await staff.client.find('/v1/holds/lookup', { query: hold });
  if (found?.asset === undefined) return undefined;
  if (action.type === 'Release') {
    const amount = await amountText(BigInt(found.remaining), found.asset);
    return { ...(await about(staff, t.release, hold.payer)), amount };
  }
  if (action.type !== 'Capture') return undefined;
  const amount = await amountText(action.amount, found.asset);
  // Before protocol 5, the ledger lets an earlier hold be captured despite a freeze of outgoing payments.
  const isOwn = parseAccount(hold.payer).institution === staff.bank.institution;
  const obstacle = isOwn && (await isFrozen(staff, hold.payer)) ? w.frozenPayOut : undefined;
  return { ...(await about(staff, w.cashOut, hold.payer, [t.payee, hold.payee])), amount, isCashOut: true, obstacle };
}

const OUTSTANDING_SHOWN = 10;

/** The payments that a key change voids. */
async function voidedFacts({ client }: Staff, account: string): Promise<Pair[]> {
  const all: Api['OutstandingPayment'][] = [];
  let after: string | undefined;
  do {
    const query = { account, incoming: false, ...(after !== undefined && { after }) };
    const page: Api['OutstandingPage'] = await client.get('/v1/outstanding-payments', { query });
    all.push(...page.payments.filter((each) => each.is_bound_to_keys));
    after = page.next;
  } while (after !== undefined);
  const shown = all.slice(0, OUTSTANDING_SHOWN).map(async (each): Promise<Pair> => {
    const amount = each.amount === undefined ? each.asset : await amountText(BigInt(each.amount), each.asset);
    const parties = [each.payer, each.payee].filter(Boolean).join(' → ');
    return [t.voided, [amount, parties, each.run, each.end_to_end_id ?? each.reference].filter(Boolean).join(' · ')];
  });
  const facts = await Promise.all(shown);
  return all.length > facts.length ? [...facts, [t.voided, t.further(count(all.length - facts.length))]] : facts;
}

async function recoveryEffect(
  staff: Staff,
  { account, action }: Of<'KeyRecovery'>,
  all: readonly Instruction[],
): Promise<Effect | undefined> {
  if (action.type === 'Withdraw') return about(staff, w.stopRecovery, account);
  if (action.type !== 'Start') return undefined;
  const delay: Pair = [t.delay, t.days(count(Math.floor(Number(action.delay) / DAY)))];
  const today = await staff.client.get('/v1/accounts/{account}', { path: { account } });
  const signers: Pair[] = [
    [t.signersNow, signersText(today)],
    [t.signersAfter, signersText(action.keys)],
    ...(await voidedFacts(staff, account)),
  ];
  const endsGrants = (await grantedKeys(staff, account)).every((key) => all.some((each) => revokes(each, key)));
  return {
    ...(await about(staff, w.recover, account, ...keyFacts(t.newKey, action.keys), ...signers, delay)),
    obstacle: staffKeyObstacle(staff, action.keys) ?? (endsGrants ? undefined : t.keepsGrant),
    isRecovery: true,
    check: t.identified,
  };
}

async function keyEffect(staff: Staff, { value }: Of<'RestrictedKey'>): Promise<Effect | undefined> {
  if (value.type === 'Revoke') {
    const facts: Pair[] = [
      [t.name, nameOfKey(staff, value.key)],
      [w.key, shortKey(value.key)],
      [t.of, value.owner],
    ];
    const found = (await keysOf(staff.client, value.owner)).find(({ key }) => key === value.key);
    const title = found?.terms.asset_prefix && !isStaffKey(staff, value.key) ? w.revokeGrant : w.revoke;
    return { title, facts, obstacle: found ? undefined : t.revoked };
  }
  const { permissions, assetPrefix, until, label } = value.terms;
  if (permissions.join() !== 'Campaign') return undefined;
  const facts: Pair[] = [
    [t.name, label],
    [w.key, shortKey(value.key.key)],
    [t.prefix, assetPrefix],
    [w.expires, dateTime(until)],
  ];
  return { title: w.grant, facts };
}

async function rightsEffect(staff: Staff, { value }: Of<'Rights'>): Promise<Effect | undefined> {
  if (value.type === 'Revoke') return about(staff, w.revokeGrant, value.account);
  if (value.type !== 'Grant') return undefined;
  const { account, name, assetPrefix, until } = value;
  return about(staff, w.grant, account, [t.name, name], [t.prefix, assetPrefix], [w.expires, dateTime(until)]);
}

/** The account, asset and amount of a mint, or of a transfer of a fixed amount. */
export function creditOf(instruction: Instruction): { to: string; asset: string; amount: bigint } | undefined {
  if (instruction.type === 'AssetMint') return instruction;
  if (instruction.type !== 'Transfer' || instruction.amount.type !== 'Exact') return undefined;
  return { ...instruction, amount: instruction.amount.value };
}

/** The key with which instructions say that they give a pay-out back. */
export const returnKeyOf = (instructions: readonly Instruction[]): string | undefined =>
  instructions
    .flatMap((each) => (each.type === 'Idempotency' && each.value.type === 'Claim' ? [each.value.key] : []))
    .find((key) => /^handover-[^:]+:returned/.test(key));

/** The ledger does not compare a return with its case, so both officers' consoles do. */
async function returnEffect(
  staff: Staff,
  effect: Effect,
  key: string,
  instructions: readonly Instruction[],
): Promise<Effect> {
  const [id = ''] = key.split(':');
  const owed = await findCase(staff, id).catch(keepOutage);
  if (owed instanceof Outage) return { ...effect, obstacle: owed.message };
  const paid = instructions.length === 2 ? instructions.map(creditOf).find(Boolean) : undefined;
  if (!owed || paid?.to !== owed.account || paid.asset !== owed.asset || String(paid.amount) !== owed.amount) {
    return { ...effect, obstacle: t.notOwed };
  }
  const obstacle = owed.return_key === key ? undefined : t.notOwed;
  return { ...effect, title: w.giveBack, returns: id, check: t.notPaid(effect.amount ?? ''), obstacle };
}

async function voteEffect({ client }: Staff, { proposal, approves }: Of<'Vote'>): Promise<Effect | undefined> {
  const found = await client.find('/v1/proposals/{proposal}', { path: { proposal: String(proposal) } });
  if (!found) return undefined;
  const changes = changesOf(found).map((change): Pair => [t.change, changeText(change)]);
  return { title: `${approves ? w.voteFor : w.voteAgainst} · ${w.proposal(found.number)}`, facts: changes };
}

async function effectOf(
  staff: Staff,
  instruction: Instruction,
  all: readonly Instruction[],
): Promise<Effect | undefined> {
  switch (instruction.type) {
    case 'AccountOpen': {
      const { account, label, keys } = instruction;
      const name: Pair[] = label ? [[w.publicName, label]] : [];
      const facts: Pair[] = [[w.account, account], ...name, ...keyFacts(w.key, keys)];
      return { title: w.openAccount, account, facts, obstacle: staffKeyObstacle(staff, keys) };
    }
    case 'AccountFreeze': {
      const { account, grade, reason } = instruction;
      const stops: Pair = [w.stops, grade === 'HoldAll' ? w.holdAll : w.holdNew];
      return about(staff, w.freeze, account, stops, [w.reason, freezeReasonText(reason)]);
    }
    case 'AccountUnfreeze':
      return about(staff, w.unfreeze, instruction.account);
    case 'AccountClose':
      return about(staff, w.closeAccount, instruction.account);
    case 'AssetMint':
      return credit(staff, instruction.to, await amountText(instruction.amount, instruction.asset), t.minted);
    case 'Transfer': {
      const { from, to, asset, amount } = instruction;
      return amount.type === 'Exact' ? credit(staff, to, await amountText(amount.value, asset), from) : undefined;
    }
    case 'AssetBurn': {
      const amount = await amountText(instruction.amount, instruction.asset);
      return { title: t.burn, amount, facts: [[t.source, instruction.from]] };
    }
    case 'Sponsor':
      return { title: t.sponsor, facts: [[t.accounts, count(instruction.accounts)]] };
    case 'Hold':
      return holdEffect(staff, instruction);
    case 'KeyRecovery':
      return recoveryEffect(staff, instruction, all);
    case 'Rights':
      return rightsEffect(staff, instruction);
    case 'RestrictedKey':
      return keyEffect(staff, instruction);
    case 'Vote':
      return voteEffect(staff, instruction);
    case 'Settlement':
      return settlementEffect(staff, instruction.value);
    default:
      return undefined;
  }
}

export interface Effects {
  effects: Effect[];
  /** False if an instruction is left out. The console does not sign what it cannot explain. */
  isComplete: boolean;
}

export async function effectsOf(staff: Staff, instructions: readonly Instruction[]): Promise<Effects> {
  const acting = instructions.filter(({ type }) => type !== 'Idempotency');
  const found = await Promise.all(acting.map((instruction) => effectOf(staff, instruction, acting)));
  const effects = found.flatMap((effect) => effect ?? []);
  const key = returnKeyOf(instructions);
  if (key !== undefined && effects[0]) effects[0] = await returnEffect(staff, effects[0], key, instructions);
  return { effects, isComplete: effects.length === acting.length };
}

export const obstacleOf = (effects: readonly Effect[]): string | undefined =>
  effects.find(({ obstacle }) => obstacle !== undefined)?.obstacle;

export function requireNoObstacle(effects: readonly Effect[]): void {
  const obstacle = obstacleOf(effects);
  if (obstacle !== undefined) throw new UserError(obstacle);
}
