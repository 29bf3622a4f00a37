// The lines of the open sale, ending in the amount still due, and the confirmation before lines are removed.
import { UserError } from '../shared/errors.ts';
import { money } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ConfirmSheet, IconButton, Notice, Sheet, Text } from '../shared/ui/index.ts';
import { isEnded, loadCard } from './card-standing.ts';
import { type AppliedVoucher, dueOf, keptOf, type Sale, type SalePayment, type SoldCard, totalOf } from './sale.ts';
import { currentSale } from './standing.ts';
import type { SaleProps } from './tenders.tsx';
import { reverse, undo } from './undo.ts';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    due: 'Still due',
    remove: (name: string) => `Remove ${name}`,
    editTotal: 'Edit the total',
    removeTitle: 'Remove this line?',
    editTitle: 'Edit the total?',
    voucher: 'The voucher goes back to the customer’s wallet now, and its discount leaves the bill.',
    stored: 'The amount goes back to the customer’s gift card now, and is due again.',
    dependent: 'This line reduced a later discount. These all go back to the customer now, who can show them again.',
    payment: 'The amount is due again. If you took it, hand it back or refund it on the card terminal.',
    card: 'The gift card goes back to the shop’s stock.',
    edit: 'Discounts depend on the total. These vouchers go back to the customer now, who can show them again.',
    used: 'This gift card was already used, so it must be paid for.',
    confirm: 'Remove',
    confirmEdit: 'Give back and edit',
    notAllowed:
      'This till may not give vouchers back. Return the voucher at a till with returns; this bill then follows.',
  },
  {
    due: '还需支付',
    remove: (name) => `移除${name}`,
    editTotal: '修改金额',
    removeTitle: '移除这一项？',
    editTitle: '修改消费金额？',
    voucher: '该券将立即退回顾客卡包，本单不再享受这项优惠。',
    stored: '该金额将立即退回顾客的礼品卡，本单需补付这部分金额。',
    dependent: '这一项减少了后面卡券的优惠。以下卡券将一并退回顾客卡包，请顾客重新出示。',
    payment: '本单需补付这部分金额。如已收款，请退还现金或在刷卡机上退款。',
    card: '礼品卡将退回本店库存。',
    edit: '优惠按消费金额计算。以下卡券将立即退回顾客卡包，修改后请顾客重新出示。',
    used: '该礼品卡已被使用，须照常收款。',
    confirm: '确认移除',
    confirmEdit: '退券并修改',
    notAllowed: '本收银台没有退券权限。请在可退货的收银台退券，本单会自动更新。',
  },
);

export interface Removal {
  reason: 'voucher' | 'stored' | 'dependent' | 'card' | 'edit' | 'payment';
  vouchers: AppliedVoucher[];
  cards: SoldCard[];
  payment?: SalePayment;
}

/** A discount that the voucher reduced goes back with it, so that it can be redeemed at its full value. */
function removalOf({ vouchers }: Sale, voucher: AppliedVoucher): Removal {
  const dependent = vouchers.filter(({ reducedBy }) => reducedBy?.includes(voucher.code));
  const alone = voucher.isStoredValue ? 'stored' : 'voucher';
  return { reason: dependent.length > 0 ? 'dependent' : alone, vouchers: [voucher, ...dependent], cards: [] };
}

interface LineProps {
  name: string;
  value: string;
  action?: string;
  icon?: 'edit' | 'trash';
  onAction?: () => void;
}

function Line({ name, value, action = t.remove(name), icon = 'trash', onAction }: LineProps) {
  return (
    <div>
      <dt>
        <Text>{name}</Text>
      </dt>
      <dd>
        {value}
        {onAction && <IconButton icon={icon} label={action} onClick={onAction} />}
      </dd>
    </div>
  );
}

interface LinesProps {
  sale: Sale;
  /** Goes back to the keypad, while nothing depends on the total. */
  onEdit?: () => void;
  onRemove?: (removal: Removal) => void;
}

export function Lines({ sale, onEdit, onRemove }: LinesProps) {
  const { unit, vouchers, cards, payments } = sale;
  // Once something is paid, removing a line could leave the customer with less than was paid for.
  const remove = (removal: Removal) => (onRemove && payments.length === 0 ? () => onRemove(removal) : undefined);
  return (
    <dl class="till-lines">
      <Line
        name={words.total}
        value={money(totalOf(sale), unit)}
        action={t.editTotal}
        icon="edit"
        onAction={onEdit ?? remove({ reason: 'edit', vouchers, cards: [] })}
      />
      {vouchers.map((voucher) => (
        <Line
          key={voucher.code}
          name={voucher.name}
          value={`−${money(voucher.paid, unit)}`}
          onAction={remove(removalOf(sale, voucher))}
        />
      ))}
      {cards.map((card) => (
        <Line
          key={card.gift}
          name={words.card(card.name)}
          value={money(card.amount, unit)}
          onAction={remove({ reason: 'card', vouchers: [], cards: [card] })}
        />
      ))}
      {payments.map((payment, index) => (
        <Line
          key={index}
          name={payment.points ? money(payment.points.amount, payment.points.unit) : tenderNames[payment.tender]}
          value={`−${money(keptOf(payment), unit)}`}
          onAction={
            onRemove && payment.tender !== 'wallet'
              ? () => onRemove({ reason: 'payment', vouchers: [], cards: [], payment })
              : undefined
          }
        />
      ))}
      <div class="till-due">
        <dt>{t.due}</dt>
        <dd>{money(dueOf(sale), unit)}</dd>
      </div>
    </dl>
  );
}

export const SaleNumber = ({ sale }: { sale: Sale }) => (
  <span class="muted small">
    {words.sale}{' '}
    <span class="mono sale-number">
      <Text>{sale.number}</Text>
    </span>
  </span>
);

interface RemoveProps extends SaleProps {
  removal: Removal;
  onClose: () => void;
}

export function RemoveSheet({ till, sale, advance, removal, onClose }: RemoveProps) {
  const { reason, vouchers, cards, payment } = removal;
  const confirm = useAction(async () => {
    const codes = vouchers.map(({ code }) => code);
    await reverse(till, codes);
    const sold = await Promise.all(cards.map((card) => loadCard(till, card)));
    if (sold.some(({ status }) => status === 'used')) throw new UserError(t.used);
    await undo(till, { vouchers: [], cards: sold.filter((card) => !isEnded(card)), refunds: [] });
    const rest = {
      ...sale,
      vouchers: sale.vouchers.filter(({ code }) => !codes.includes(code)),
      cards: sale.cards.filter(({ gift }) => !cards.some((card) => card.gift === gift)),
      payments: sale.payments.filter(({ tender, at }) => tender !== payment?.tender || at !== payment.at),
      isEntered: reason !== 'edit',
      isChanged: false,
    };
    await advance(await currentSale(till, rest));
    onClose();
  });
  const title = reason === 'edit' ? t.editTitle : t.removeTitle;
  if (vouchers.length > 0 && !till.canReverse) {
    return (
      <Sheet title={title} onClose={onClose}>
        <Notice tone="warning">{t.notAllowed}</Notice>
      </Sheet>
    );
  }
  return (
    <ConfirmSheet
      title={title}
      facts={[
        ...vouchers.map(({ code, name, paid }) => [<Text key={code}>{name}</Text>, `−${money(paid, sale.unit)}`]),
        ...cards.map(({ gift, name, amount }) => [<Text key={gift}>{name}</Text>, money(amount, sale.unit)]),
        payment && [tenderNames[payment.tender], money(payment.amount, sale.unit)],
      ]}
      confirm={reason === 'edit' ? t.confirmEdit : t.confirm}
      busy={confirm.busy}
      error={confirm.error}
      onConfirm={() => confirm.run()}
      onClose={onClose}
    >
      <p>{t[reason]}</p>
    </ConfirmSheet>
  );
}
