// Payment links: requests that one customer pays once. They are on the ledger, so every device sees the same.
import { type Instruction, paymentId } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { askedText, CHECKOUT_REFRESH, loadCheckout } from '../shared/checkout.ts';
import { UserError } from '../shared/errors.ts';
import { dateTime, type Unit, unitName } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow, pageUrl, unitOf } from '../shared/ledger.ts';
import { CheckoutCard, checkoutText } from '../shared/ui/checkout.tsx';
import {
  Badge,
  Button,
  Checkbox,
  ConfirmSheet,
  Empty,
  ErrorNotice,
  Field,
  Form,
  Loaded,
  Row,
  Select,
  Text,
} from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import type { Desk } from './desk.ts';
import { FieldErrors, readAmount, readText, readVisible } from './inputs.ts';
import { apply, applyOrPropose, loadProtocol, type Shop } from './session.ts';

export const linkText = defineMessages(
  {
    title: 'Payment links',
    hint: 'Send a link for one amount by chat or email. It can be paid once.',
    amount: 'Amount',
    currency: 'Currency',
    note: 'What it is for (optional)',
    reference: 'Order number (optional)',
    taken: 'An open or paid link already has this number.',
    foreign: 'This link pays another account, not your shop.',
    validFor: 'Valid for',
    days: (count: number): string => (count === 1 ? '1 day' : `${count} days`),
    vouchers: 'Accept my vouchers and gift cards',
    create: 'Create the link',
    none: 'No payment links yet',
    more: (count: number) => `Only ${count} links are shown. Sales has every payment.`,
    statuses: { open: 'Waiting', expired: 'Expired', cancelled: 'Cancelled' },
    refund: 'To refund it, go to Sales',
    cancel: 'Cancel the link',
    cancelRule: 'Nobody can pay it afterwards.',
  },
  {
    title: '收款链接',
    hint: '通过聊天或邮件发送固定金额的链接，每个链接只能支付一次。',
    amount: '金额',
    currency: '币种',
    note: '收款事由（选填）',
    reference: '订单号（选填）',
    taken: '已有待支付或已支付的链接使用该订单号。',
    foreign: '该链接的收款方不是本店。',
    validFor: '有效期',
    days: (count) => `${count} 天`,
    vouchers: '接受本店的优惠券和礼品卡',
    create: '生成链接',
    none: '还没有收款链接',
    more: (count) => `仅显示 ${count} 个链接，全部收款请见“交易明细”。`,
    statuses: { open: '待支付', expired: '已过期', cancelled: '已取消' },
    refund: '如需退款，请前往“交易明细”',
    cancel: '取消链接',
    cancelRule: '取消后将无法再支付。',
  },
);
const t = linkText;

const DAY = 86_400_000;
const LISTED_MAX = 1000;
/** The requests of tills and web shops last minutes. */
const LIFETIME_MIN = String(DAY / 24);

async function loadLinks({ client, account }: Shop) {
  const { checkouts } = await client.get('/v1/checkouts', { query: { account, lifetime_min: LIFETIME_MIN } });
  return Promise.all(checkouts.map(async (each) => ({ ...each, unit: await unitOf(each.asset) })));
}

/** A checkout hides its payer from others who have the link. It needs protocol 5, and with vouchers protocol 6. */
async function asCheckout(payee: string, acceptsVouchers: boolean): Promise<Instruction[]> {
  const protocol = await loadProtocol();
  if (protocol < 5) return [];
  const type = acceptsVouchers && protocol >= 6 ? 'WithVouchers' : 'Payment';
  return [{ type: 'Checkout', value: { type: 'Offer', payee, kind: { type }, returnUrl: '' } }];
}

function NewLink({ shop, portfolio: { currencies }, go, first }: Desk & { first: Unit }) {
  const [since] = useState(Date.now);
  const [typed, setTyped] = useState({ amount: '', note: '', reference: '', asset: first.asset, days: '7' });
  const [isChecked, setChecked] = useState(false);
  const [acceptsVouchers, setAcceptsVouchers] = useState(true);
  const protocol = useLoad(loadProtocol, []).data ?? 0;
  const { asset, decimals } = currencies.find((each) => each.asset === typed.asset) ?? first;
  const errors = new FieldErrors<keyof typeof typed>();
  const amount = errors.read('amount', () => readAmount(typed.amount, decimals));
  const note = errors.read('note', () => readText(readVisible(typed.note), 140)) ?? '';
  const reference = errors.read('reference', () => readText(readVisible(typed.reference), 35)) ?? '';
  const check = async (): Promise<void> => {
    const same = reference ? (await loadLinks(shop)).filter((each) => each.reference === reference) : [];
    if (same.some(({ status }) => status === 'open' || status === 'done')) throw new UserError(t.taken);
  };
  const create = useAction(async () => {
    setChecked(true);
    if (!amount || !errors.isEmpty) return;
    const until = BigInt(Math.round(ledgerNow()) + Number(typed.days) * DAY);
    const instructions = async (): Promise<Instruction[]> => [
      { type: 'RequestCreate', to: shop.account, asset, amount, times: 1, until, reference, note },
      ...(await asCheckout(shop.account, acceptsVouchers)),
    ];
    const id = `payment-link:${asset}:${amount}:${acceptsVouchers}:${reference}:${note}`;
    const change = { id, since, route: 'links', check, instructions };
    if (shop.isOwner) return go(`links/${paymentId(await apply(shop, change), 0)}`);
    await applyOrPropose(shop, change);
    go('get-paid');
  });
  const bound = (name: keyof typeof typed) => ({
    value: typed[name],
    onValue: (value: string) => setTyped((old) => ({ ...old, [name]: value })),
  });
  const shown = isChecked ? errors.of : {};
  const units = currencies.map((each) => ({ value: each.asset, label: unitName(each) }));
  const lifetimes = [1, 7, 30].map((days) => ({ value: String(days), label: t.days(days) }));
  return (
    <Form class="card" onSubmit={() => create.run()}>
      <p>{t.hint}</p>
      {units.length > 1 && <Select label={t.currency} options={units} {...bound('asset')} />}
      <Field label={t.amount} inputMode="decimal" suffix={asset} error={shown.amount} {...bound('amount')} />
      <Field label={t.note} error={shown.note} {...bound('note')} />
      <Field label={t.reference} error={shown.reference} {...bound('reference')} />
      <Select label={t.validFor} options={lifetimes} {...bound('days')} />
      {protocol >= 6 && <Checkbox label={t.vouchers} checked={acceptsVouchers} onValue={setAcceptsVouchers} />}
      <ErrorNotice error={create.error} />
      <Button type="submit" icon="link" busy={create.busy}>
        {t.create}
      </Button>
    </Form>
  );
}

function Links({ links }: { links: Awaited<ReturnType<typeof loadLinks>> }) {
  if (links.length === 0) return <Empty icon="link" title={t.none} />;
  return (
    <div class="stack">
      <ul class="list">
        {links.map(({ request, status, kind, reference, note, created, ...link }) => (
          <Row
            key={request}
            href={`#/links/${request}`}
            title={<Text>{askedText(link)}</Text>}
            detail={<Text>{[dateTime(created), reference, note].filter(Boolean).join(' · ')}</Text>}
            value={
              status === 'done' ? (
                <Badge tone="success">{checkoutText.done[kind]}</Badge>
              ) : (
                <Badge tone={status === 'open' ? 'info' : undefined}>{t.statuses[status]}</Badge>
              )
            }
          />
        ))}
      </ul>
      {links.length === LISTED_MAX && <p class="muted">{t.more(LISTED_MAX)}</p>}
    </div>
  );
}

function Overview(desk: Desk) {
  const loaded = useLoad(() => loadLinks(desk.shop), [], { every: 15_000 });
  const [first] = desk.portfolio.currencies;
  return (
    <div class="desk-columns">
      {desk.shop.isSigner && first && <NewLink {...desk} first={first} />}
      <Loaded of={loaded}>{(links) => <Links links={links} />}</Loaded>
    </div>
  );
}

function CancelLink({ shop, request, onChanged }: { shop: Shop; request: string; onChanged: () => void }) {
  const [since, setSince] = useState<number>();
  const cancel = useAction(async (began: number) => {
    const change = { id: `cancel-link:${request}`, since: began, route: `links/${request}` };
    // A refusal may mean that the customer has just paid.
    await applyOrPropose(shop, { ...change, instructions: [{ type: 'RequestCancel', request }] }).finally(onChanged);
    setSince(undefined);
  });
  return (
    <>
      <Button kind="secondary" onClick={() => setSince(Date.now())}>
        {t.cancel}
      </Button>
      {since !== undefined && (
        <ConfirmSheet
          title={t.cancel}
          confirm={t.cancel}
          danger
          busy={cancel.busy}
          error={cancel.error}
          onConfirm={() => cancel.run(since)}
          onClose={() => setSince(undefined)}
        >
          <p>{t.cancelRule}</p>
        </ConfirmSheet>
      )}
    </>
  );
}

function OneLink({ shop, id }: { shop: Shop; id: string }) {
  const load = async () => {
    const link = await loadCheckout(id, shop.client);
    // A forwarded address must not make another payee's money look like this shop's.
    if (link.to !== shop.account) throw new UserError(t.foreign);
    return link;
  };
  const loaded = useLoad(load, [id], { every: CHECKOUT_REFRESH });
  return (
    <Loaded of={loaded}>
      {(link) => (
        <div class="desk-columns">
          <CheckoutCard checkout={link}>
            {link.status === 'done' && link.kind === 'payment' && <a href="#/sales">{t.refund}</a>}
            {link.status === 'open' && shop.isSigner && (
              <CancelLink shop={shop} request={link.request} onChanged={loaded.reload} />
            )}
          </CheckoutCard>
          {link.status === 'open' && (
            <section class="card">
              <ShareLink url={pageUrl('checkout', `pay=${link.request}`)} title={shop.name} text={askedText(link)} />
            </section>
          )}
        </div>
      )}
    </Loaded>
  );
}

export function PaymentLinks({ path: [id], ...desk }: Desk & { path: string[] }) {
  return id ? <OneLink shop={desk.shop} id={id} /> : <Overview {...desk} />;
}
