// The dialog that adds a till or a member of staff, or changes what a till may do.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { DAY } from '../cashier/takings.ts';
import type { DailyLimit } from '../cashier/till-keys.ts';
import { UserError } from '../shared/errors.ts';
import { decimalText, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, Checkbox, ErrorNotice, Field, Form, Select, Sheet, Text } from '../shared/ui/index.ts';
import { hasEnded, type Portfolio, quantityUnit } from './campaigns.ts';
import { suggestedLimit } from './earning-rule.ts';
import { FieldErrors, readAmount, readName } from './inputs.ts';
import { withPointRefunds } from './points-value.ts';
import { proposalsAbout } from './proposals.tsx';
import { applyOrPropose, loadProtocol, type Shop } from './session.ts';
import {
  canReverse,
  grantInstructions,
  isServer,
  LIMITS_MAX,
  limitsOf,
  loadMembers,
  type Member,
  type Role,
  roleNames,
  ROLES,
  seedOf,
} from './staff-keys.ts';

const roleHints = defineMessages(
  {
    till: 'Redeems vouchers, receives payments, voids sales, takes returns and closes the day.',
    cashier: 'Redeems vouchers, receives payments and closes the day. It cannot undo a redemption or a payment.',
    bookkeeper: 'Opens this desk to view and export, without links or any changes.',
    online: 'A key file for your web shop’s server. It requests payments, reads their outcome and refunds them.',
    holds: 'A key file for a server that requests, captures and releases holds. It cannot spend your money.',
    subscriptions: 'A key file for a server that requests mandates and collects under them. It cannot refund.',
  },
  {
    till: '可核销、收款、作废订单、退货和日结。',
    cashier: '可核销、收款和日结，不能撤销核销或退款。',
    bookkeeper: '可登录商家后台查看和导出数据，看不到领取链接，也不能修改。',
    online: '供网店服务器使用的密钥文件，可发起收款、查询结果和退款。',
    holds: '供服务器使用的密钥文件，可发起、完成和撤销预授权，不能动用您的资金。',
    subscriptions: '供服务器使用的密钥文件，可发起代扣签约并扣款，不能退款。',
  },
);

export const staffText = defineMessages(
  {
    add: 'Add a till or staff',
    name: 'Name',
    suggestedName: (number: number) => `Till ${number}`,
    nameHint: 'The ledger records this name, so do not use a person’s name.',
    role: 'Role',
    validity: 'Valid for',
    days: (days: number) => (days === 1 ? '1 day' : `${days} days`),
    refunds: (currency: string) => `Refunds per day (${currency})`,
    refundsHint: 'It can send this much back to customers who paid from a wallet.',
    pointRefunds: 'It can also return points of the same value.',
    cards: (card: string) => `Sales per day of ${card}`,
    cardsHint: 'The till can issue gift cards of this total value from your stock.',
    points: (points: string) => `Awards per day of ${points}`,
    pointsHint: 'The till can award this many points. Further awards for cash wait for you on the campaign’s screen.',
    reverse: 'Refund to vouchers and gift cards',
    reverseHint: 'It can then undo any of your shop’s redemptions, without a daily limit.',
    collections: (currency: string) => `Collections per day (${currency})`,
    collectionsHint: 'It can collect this much from all subscribers together.',
    createFile: 'Add and show the key file',
    propose: 'Propose to the other signers',
    waiting: 'Another change to this key awaits a signature. Sign or reject that first.',
    notAllowed: 'Not allowed',
    tooMany: 'A till can have limits for at most 8 currencies, and for 8 gift cards and kinds of points together.',
    revoked: 'This till has been revoked.',
    create: 'Add and show the pairing code',
    resets: 'The key stays the same. Saving restarts today’s count towards its limits.',
  },
  {
    add: '添加收银台或员工',
    name: '名称',
    suggestedName: (number) => `${number} 号收银台`,
    nameHint: '名称会记入账本，请勿填写员工姓名。',
    role: '角色',
    validity: '有效期',
    days: (days) => `${days} 天`,
    refunds: (currency) => `每日退款限额（${currency}）`,
    refundsHint: '可在限额内，把卡包支付的款项退还给顾客。',
    pointRefunds: '另可退回等值的积分。',
    cards: (card) => `${card}每日售卡限额`,
    cardsHint: '收银台可在限额内，从库存中售出礼品卡。',
    points: (points) => `${points}每日发放限额`,
    pointsHint: '收银台可在限额内发放积分；现金消费超出的部分，需您在活动页面确认补发。',
    reverse: '可退回优惠券和礼品卡',
    reverseHint: '开启后可撤销本店的任何核销，且不受每日限额限制。',
    collections: (currency) => `每日扣款限额（${currency}）`,
    collectionsHint: '每日向所有订阅用户扣款的合计上限。',
    createFile: '添加并获取密钥文件',
    propose: '提交给其他签署人',
    waiting: '该密钥还有一项变更待签署，请先签署或驳回。',
    notAllowed: '不允许',
    tooMany: '每个收银台最多为 8 个币种和 合计 8 种礼品卡、积分设置限额。',
    revoked: '该收银台已停用。',
    create: '添加并显示绑定码',
    resets: '无需重新绑定。保存后，今日已用额度重新计算。',
  },
);
const t = staffText;

const SUGGESTED_REFUNDS = '200';

interface LimitField {
  kind: 'refunds' | 'collections' | 'cards' | 'points';
  asset: string;
  name: string;
  unit: Unit;
  initial: string;
}

/** The limits that a till can have, with its present ones or the suggested ones. */
function limitFields({ currencies, campaigns, rule }: Portfolio, role: Role, member: Member | undefined): LimitField[] {
  const present = (key: Api['RestrictedKey'] | undefined, { asset, decimals }: Unit): string => {
    const limit = key?.terms.daily_limits?.find((each) => each.asset === asset);
    return limit ? decimalText(limit.amount, decimals) : '';
  };
  const refunds = currencies.map((unit, index): LimitField => {
    const initial = !member && index === 0 ? SUGGESTED_REFUNDS : present(member?.key, unit);
    return {
      kind: role === 'subscriptions' ? 'collections' : 'refunds',
      asset: unit.asset,
      name: unit.asset,
      unit,
      initial,
    };
  });
  const stocked = campaigns
    .filter((campaign) => campaign.kind !== 'coupon' && !hasEnded(campaign))
    .map((campaign): LimitField => {
      const { asset, decimals } = campaign;
      const isAmbiguous = campaigns.some((other) => other !== campaign && other.name === campaign.name);
      const suggested = !member && rule?.asset === asset && decimalText(suggestedLimit(rule, currencies), decimals);
      return {
        kind: campaign.kind === 'card' ? 'cards' : 'points',
        asset,
        name: isAmbiguous ? `${campaign.name} (${asset})` : campaign.name,
        unit: quantityUnit(campaign),
        initial: suggested || present(member?.cardKey, campaign),
      };
    });
  return [...refunds, ...stocked];
}

const isOfSecondKey = ({ kind }: LimitField): boolean => kind === 'cards' || kind === 'points';

const appliesTo = (role: Role, field: LimitField): boolean =>
  role === 'till' || (isOfSecondKey(field) ? role === 'cashier' : role === 'online' || role === 'subscriptions');

function readLimits(fields: LimitField[], textOf: (field: LimitField) => string, errors: FieldErrors<string>) {
  const limits: Record<LimitField['kind'], DailyLimit[]> = { refunds: [], collections: [], cards: [], points: [] };
  for (const field of fields.filter((each) => !/^[0.]*$/.test(textOf(each).trim()))) {
    errors.read(field.asset, () => {
      const ofKey = isOfSecondKey(field) ? [...limits.cards, ...limits.points] : limits[field.kind];
      if (ofKey.length === LIMITS_MAX) throw new UserError(t.tooMany);
      limits[field.kind].push({ asset: field.asset, amount: readAmount(textOf(field), field.unit.decimals) });
    });
  }
  const moneyLimits = [...limits.refunds, ...limits.collections];
  return { moneyLimits, cardLimits: limits.cards, pointLimits: limits.points };
}

/** A till that refunds money also returns points. It keeps its limits for points that have no value any more. */
function tillRefunds({ campaigns, value }: Portfolio, member: Member | undefined, inMoney: DailyLimit[]): DailyLimit[] {
  if (inMoney.length === 0) return [];
  const isPoints = ({ asset }: DailyLimit): boolean =>
    campaigns.some((each) => each.asset === asset && each.kind === 'points');
  const kept = limitsOf(member?.key).filter(isPoints);
  return withPointRefunds([...inMoney, ...kept].slice(0, LIMITS_MAX), value);
}

/** A grant from a stale screen must not bring back a till that another device has revoked, or proposed to. */
async function checkNotRevoked(shop: Shop, key: string): Promise<void> {
  if ((await proposalsAbout(shop, key)).length > 0) throw new UserError(t.waiting);
  if (!(await loadMembers(shop)).some((member) => member.key.key === key)) throw new UserError(t.revoked);
}

interface Props {
  shop: Shop;
  portfolio: Portfolio;
  /** The till to change. Without it, the dialog adds the member with this `number`. */
  member: Member | undefined;
  number: number;
  onSaved: (key: string) => void;
  onClose: () => void;
}

export function MemberSheet({ shop, portfolio, member, number, onSaved, onClose }: Props) {
  const [{ since, opened }] = useState(() => ({ since: Date.now(), opened: ledgerNow() }));
  const [typedName, setName] = useState<string>();
  const [role, setRole] = useState<Role>(member?.role ?? 'till');
  const [days, setDays] = useState('365');
  const [typed, setTyped] = useState<Record<string, string>>({});
  const [reverses, setReverses] = useState(member?.role === 'online' && canReverse(member));
  const name = typedName ?? (isServer(role) ? roleNames[role] : t.suggestedName(number));
  const protocol = useLoad(loadProtocol, []).data ?? 0;
  const fields = limitFields(portfolio, role, member).filter((field) => appliesTo(role, field));
  const textOf = ({ asset, initial }: LimitField): string => typed[asset] ?? initial;
  const errors = new FieldErrors<string>();
  const label = member ? (member.key.terms.label ?? '') : errors.read('name', () => readName(name));
  const limits = readLimits(fields, textOf, errors);
  if (role === 'till') limits.moneyLimits = tillRefunds(portfolio, member, limits.moneyLimits);
  const returnsPoints = ({ kind, asset }: LimitField): boolean =>
    role === 'till' && kind === 'refunds' && asset === portfolio.value?.currency;

  const save = useAction(async () => {
    if (label === undefined || !errors.isEmpty) return;
    const until = BigInt(member?.key.terms.until ?? opened + Number(days) * DAY);
    const key = publicKeyOf(seedOf(shop, label, until));
    const outcome = await applyOrPropose(shop, {
      id: `grant:${key}:${role}:${reverses}:${fields.map(textOf).join()}`,
      since,
      route: 'staff',
      check: member ? () => checkNotRevoked(shop, key) : undefined,
      instructions: grantInstructions(shop, { role, label, until, canReverse: reverses, ...limits }, member),
    });
    if (outcome === 'applied') onSaved(key);
    else onClose();
  });
  const changeable: Role[] = isServer(role) ? [role] : ['till', 'cashier'];
  const roles = member ? changeable : ROLES.filter((each) => each !== 'subscriptions' || protocol >= 5);
  const verb = member ? common.save : isServer(role) ? t.createFile : t.create;
  return (
    <Sheet title={member ? <Text>{label}</Text> : t.add} onClose={onClose}>
      <Form onSubmit={() => save.run()}>
        {!member && <Field label={t.name} hint={t.nameHint} error={errors.of.name} value={name} onValue={setName} />}
        <Select
          label={t.role}
          hint={roleHints[role]}
          value={role}
          options={roles.map((value) => ({ value, label: roleNames[value] }))}
          onValue={setRole}
        />
        {fields.map((field) => (
          <Field
            key={field.asset}
            label={t[field.kind](field.name)}
            hint={t[`${field.kind}Hint`] + (returnsPoints(field) ? ` ${t.pointRefunds}` : '')}
            error={errors.of[field.asset]}
            inputMode="decimal"
            placeholder={t.notAllowed}
            suffix={field.kind === 'points' ? undefined : field.unit.asset}
            value={textOf(field)}
            onValue={(text) => setTyped((before) => ({ ...before, [field.asset]: text }))}
          />
        ))}
        {role === 'online' && (protocol >= 6 || (member && canReverse(member))) && (
          <div>
            <Checkbox label={t.reverse} checked={reverses} onValue={setReverses} />
            <p class="muted small">{t.reverseHint}</p>
          </div>
        )}
        {member ? (
          <p class="muted small">{t.resets}</p>
        ) : (
          <Select
            label={t.validity}
            value={days}
            options={[1, 7, 30, 90, 365].map((value) => ({ value: String(value), label: t.days(value) }))}
            onValue={setDays}
          />
        )}
        <ErrorNotice error={save.error} />
        <Button type="submit" kind="primary" block busy={save.busy}>
          {shop.isOwner ? verb : t.propose}
        </Button>
      </Form>
    </Sheet>
  );
}
