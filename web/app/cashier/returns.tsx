// Returns: finds a sale on the ledger by its number, whichever till made it, and gives its vouchers back.
import { useState } from 'preact/hooks';
import { errorCode, UserError } from '../shared/errors.ts';
import { date, dateTime, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import {
  Badge,
  Button,
  ConfirmSheet,
  Empty,
  Field,
  Form,
  Loaded,
  Notice,
  ResultScreen,
  Row,
  Text,
} from '../shared/ui/index.ts';
import { reverse } from './redeem.ts';
import { SALE_NUMBER_BYTES_MAX } from './sale.ts';
import type { Till } from './session.ts';
import { isSalePayment, loadBookings, loadRedemptions, type Payment, type Redemption } from './takings.ts';

const t = defineMessages(
  {
    number: 'Sale number',
    hint: 'Sales of all this shop’s tills are found. Today’s sales are also listed under “Today”.',
    find: 'Find the sale',
    none: 'No sale has this number',
    noneHint: 'Only sales with a voucher or a QR code payment are on the ledger.',
    sale: 'Sale',
    returned: 'Returned',
    tooLate: (day: string) => `Returns ended on ${day}`,
    returnOne: 'Return',
    returnAll: 'Return all vouchers',
    notAllowed: 'This till may not take returns. Use a till with the role “Till with returns”.',
    payment: 'Paid by QR code',
    refundHint: 'A till cannot pay out. Refund this payment in the merchant desk, under “Sales”.',
    confirmTitle: 'Give the vouchers back?',
    explain: 'The customer can use the vouchers again. Refund only what the customer paid on top of them.',
    confirm: 'Confirm the return',
    done: 'Return complete',
    already: 'Already returned',
    alreadyText: (names: string) =>
      `Already returned, perhaps at another till: ${names}. Do not refund that part again.`,
    short: 'The shop’s account has too little money to repay the voucher’s issuer.',
  },
  {
    number: '销售单号',
    hint: '可查找本店任意收银台的订单。当天的订单也可在“今日”中查看。',
    find: '查找订单',
    none: '没有找到该单号',
    noneHint: '只有核销过卡券或通过二维码收款的订单才有记录。',
    sale: '单号',
    returned: '已退券',
    tooLate: (day) => `退货期已于 ${day} 截止`,
    returnOne: '退券',
    returnAll: '全部退券',
    notAllowed: '本收银台没有退货权限，请使用“收银台（可退货）”办理。',
    payment: '二维码收款',
    refundHint: '收银台不能对外付款。这笔款项请在商家后台的“交易明细”中退款。',
    confirmTitle: '撤销核销并退券？',
    explain: '卡券将退回顾客卡包，可再次使用。退款时只需退还顾客实付的部分。',
    confirm: '确认退券',
    done: '退券成功',
    already: '此前已退券',
    alreadyText: (names) => `${names} 此前已退券，可能是在其他收银台办理的，请勿重复退款。`,
    short: '本店账户余额不足，无法退还发券商家的补贴。',
  },
);

interface FoundSale {
  redemptions: Redemption[];
  payments: Payment[];
}

async function findSale(till: Till, typed: string): Promise<FoundSale | undefined> {
  for (const sale of new Set([typed, typed.normalize('NFKC').toUpperCase()])) {
    if (new TextEncoder().encode(sale).length > SALE_NUMBER_BYTES_MAX) continue;
    const [all, bookings] = await Promise.all([
      loadRedemptions(till, { sale }),
      loadBookings(till, { end_to_end_id: sale }),
    ]);
    const redemptions = all.filter(({ merchant }) => merchant === till.account);
    const payments = bookings.filter(isSalePayment);
    if (redemptions.length + payments.length > 0) return { redemptions, payments };
  }
  return undefined;
}

/** A redemption made without a sale number, by another program, is addressed by its code. */
async function findCode(till: Till, code: string): Promise<FoundSale | undefined> {
  const { redeemed_at } = await till.client.get('/v1/shown/{code}', { path: { code } });
  const since = await loadRedemptions(till, { from: Number(redeemed_at ?? ledgerNow()) });
  return { redemptions: since.filter((each) => each.code === code), payments: [] };
}

/** Not a headline amount, which a cashier could take for cash to pay out. */
const voucherFacts = (redemptions: Redemption[]) =>
  redemptions.map(({ code, name, paid, unit }) => [<Text key={code}>{name}</Text>, money(paid, unit)]);

const isCode = (text: string): boolean => /^ed25519:[0-9a-f]{64}$/.test(text);

export function Returns({ till, number, onFind }: { till: Till; number: string; onFind: (number: string) => void }) {
  const [typed, setTyped] = useState(isCode(number) ? '' : number);
  const [searches, setSearches] = useState(0);
  const find = (): void => {
    setSearches(searches + 1);
    onFind(typed.trim());
  };
  return (
    <div class="stack till-narrow">
      <section class="card">
        <Form onSubmit={find}>
          <Field label={t.number} hint={t.hint} value={typed} onValue={setTyped} />
          <Button type="submit" kind="primary" icon="search" block>
            {t.find}
          </Button>
        </Form>
      </section>
      {number && <SaleToReturn key={`${number}:${searches}`} till={till} number={number} />}
    </div>
  );
}

function SaleToReturn({ till, number }: { till: Till; number: string }) {
  const found = useLoad(async () => ({ sale: await (isCode(number) ? findCode : findSale)(till, number) }), [number]);
  const [chosen, setChosen] = useState<Redemption[]>();
  const [result, setResult] = useState<{ returned: Redemption[]; earlier: Redemption[] }>();
  const confirm = useAction(async (redemptions: Redemption[]) => {
    const reversed = await reverse(
      till,
      redemptions.map(({ code }) => code),
    ).catch((error: unknown) => {
      throw errorCode(error) === 'short' ? new UserError(t.short) : error;
    });
    setChosen(undefined);
    setResult({
      returned: redemptions.filter(({ code }) => reversed.includes(code)),
      earlier: redemptions.filter(({ code }) => !reversed.includes(code)),
    });
    found.reload();
  });
  const choose = (redemptions: Redemption[] | undefined): void => {
    confirm.clear();
    setChosen(redemptions);
  };
  const isReturnable = ({ status, reversible_until }: Redemption): boolean =>
    status === 'redeemed' && Number(reversible_until) > ledgerNow();

  if (result) {
    const { returned, earlier } = result;
    const isDone = returned.length > 0;
    return (
      <ResultScreen
        tone={isDone ? 'success' : 'danger'}
        solid={!isDone}
        title={isDone ? t.done : t.already}
        facts={voucherFacts(returned)}
        onDone={() => setResult(undefined)}
      >
        {isDone && <p>{t.explain}</p>}
        {earlier.length > 0 && (
          <Notice tone="danger">
            <Text>{t.alreadyText(earlier.map(({ name }) => name).join(', '))}</Text>
          </Notice>
        )}
      </ResultScreen>
    );
  }
  return (
    <Loaded of={found}>
      {({ sale }) => {
        if (!sale)
          return (
            <Empty icon="search" title={t.none}>
              {t.noneHint}
            </Empty>
          );
        const returnable = sale.redemptions.filter(isReturnable);
        return (
          <section class="card stack">
            {!isCode(number) && (
              <h2>
                {t.sale} <Text>{sale.redemptions[0]?.sale ?? number}</Text>
              </h2>
            )}
            <ul class="list">
              {sale.redemptions.map((each) => (
                <Row
                  key={each.code}
                  title={<Text>{each.name}</Text>}
                  detail={dateTime(each.at)}
                  value={`−${money(each.paid, each.unit)}`}
                >
                  {each.status === 'reversed' && <Badge>{t.returned}</Badge>}
                  {each.status === 'redeemed' && !isReturnable(each) && (
                    <Badge tone="warning">{t.tooLate(date(each.reversible_until))}</Badge>
                  )}
                  {till.canReverse && isReturnable(each) && (
                    <Button kind="secondary" small icon="undo" onClick={() => choose([each])}>
                      {t.returnOne}
                    </Button>
                  )}
                </Row>
              ))}
              {sale.payments.map(({ payment, time, amount, unit }) => (
                <Row key={payment} title={t.payment} detail={dateTime(time)} value={money(amount, unit)} />
              ))}
            </ul>
            {sale.payments.length > 0 && <Notice>{t.refundHint}</Notice>}
            {!till.canReverse && returnable.length > 0 && <Notice tone="warning">{t.notAllowed}</Notice>}
            {till.canReverse && returnable.length > 1 && (
              <Button kind="primary" icon="undo" block onClick={() => choose(returnable)}>
                {t.returnAll}
              </Button>
            )}
            {chosen && (
              <ConfirmSheet
                title={t.confirmTitle}
                facts={voucherFacts(chosen)}
                confirm={t.confirm}
                busy={confirm.busy}
                error={confirm.error}
                onConfirm={() => confirm.run(chosen)}
                onClose={() => choose(undefined)}
              >
                <p>{t.explain}</p>
              </ConfirmSheet>
            )}
          </section>
        );
      }}
    </Loaded>
  );
}
