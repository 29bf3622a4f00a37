// The screens between scanning a voucher and returning to the bill: checking, accepted and refused.
import type { ComponentChildren } from 'preact';
import { refusalText } from '../shared/errors.ts';
import { dateTime, money, relativeTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ErrorNotice, Facts, ResultScreen, Text } from '../shared/ui/index.ts';
import { cardFaults } from './card-balance.tsx';
import { Lines, SaleNumber } from './lines.tsx';
import { redeem } from './redeem.ts';
import {
  type AppliedVoucher,
  atBill,
  atStep,
  type CardFault,
  dueOf,
  isStarted,
  newSale,
  type RedeemingStep,
  type Refusal,
  type Sale,
  totalOf,
} from './sale.ts';
import { ifUnchanged } from './standing.ts';
import { type SaleProps, Tenders } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    checking: 'Checking the voucher…',
    wait: 'Do not give the discount yet. The till continues by itself after a reload or a lost connection.',
    accepted: 'Accepted',
    fund: (shop: string) => `${shop} reimburses this discount.`,
    another: 'Add another voucher',
    takeCode: 'Take a payment code',
    edit: 'Edit the sale',
    refused: 'Refused',
    noDiscount: 'Do not give this discount.',
    back: 'Back to the sale',
    next: 'Start a new sale',
    voucher: 'Voucher',
    where: 'Redeemed at',
    when: 'When',
    inSale: 'In sale',
    validAt: 'Valid at',
    reused: 'Already used',
    'in-this-sale': 'This voucher is already on this bill',
    'unknown-code': 'No voucher has this code. Check it, or ask the customer to show the voucher again.',
    'code-expired': 'This code has expired. Ask the customer to show the voucher again.',
    'not-sent': 'The voucher was not redeemed, because the request did not reach the ledger. Scan it again.',
    'partly-paid': 'Part of this sale is paid. Discounts come before payments.',
    'only-cards-due': 'A gift card cannot pay for another gift card.',
    'points-short': 'The customer no longer has these points.',
    'points-refused': 'These points cannot be used now.',
    'points-with-cards': 'Points cannot pay a bill that sells a gift card.',
    combined: 'This voucher cannot be combined with one that is already on this bill. The customer keeps it.',
    'other-shop': 'Not valid in this shop',
    minimum: (minimum: string, more: string) => `The minimum spend is ${minimum}: ${more} more is needed.`,
    currency: (voucher: string, sale: string) =>
      `This voucher is for bills in ${voucher}, but this bill is in ${sale}.`,
    reduced: (gives: string, full: string) => `On this bill the voucher would give only ${gives} instead of ${full}.`,
    reorder:
      'Discounts come before gift cards. Go back, remove the gift card, scan this voucher, and then ask the customer ' +
      'to show the gift card again.',
    keep: 'The customer can keep it for another purchase.',
    useAnyway: (gives: string) => `Use it up for ${gives}`,
    budget: 'The campaign’s budget cannot cover this voucher. The customer keeps it.',
    short: 'The issuer’s account cannot cover this voucher. The customer keeps it and can use it later.',
  },
  {
    checking: '正在核销…',
    wait: '请先不要给予优惠。即使刷新页面或网络中断，收银台也会自动继续。',
    accepted: '核销成功',
    fund: (shop) => `本次优惠由${shop}补贴。`,
    another: '再核销一张',
    takeCode: '扫付款码收款',
    edit: '修改本单',
    refused: '核销失败',
    noDiscount: '请勿给予本次优惠。',
    back: '返回本单',
    next: '开始下一单',
    voucher: '卡券',
    where: '核销门店',
    when: '核销时间',
    inSale: '核销单号',
    validAt: '适用门店',
    reused: '该券已核销',
    'in-this-sale': '该券已计入本单',
    'unknown-code': '券码不存在。请核对，或请顾客重新出示。',
    'code-expired': '券码已失效，请顾客重新出示。',
    'not-sent': '请求未能送达，该券未核销，请重新扫描。',
    'partly-paid': '本单已部分付款，优惠券须在付款前使用。',
    'only-cards-due': '不能用礼品卡购买礼品卡。',
    'points-short': '顾客的积分不足。',
    'points-refused': '这些积分暂时无法使用。',
    'points-with-cards': '含礼品卡的订单不能用积分支付。',
    combined: '该券不可与本单已用的券叠加，顾客可以留到下次使用。',
    'other-shop': '本店不适用该券',
    minimum: (minimum, more) => `未达到使用门槛：满 ${minimum} 可用，还差 ${more}。`,
    currency: (voucher, sale) => `该券仅限 ${voucher} 订单使用，本单币种为 ${sale}。`,
    reduced: (gives, full) => `该券原可优惠 ${full}，在本单只能优惠 ${gives}。`,
    reorder: '请先用优惠券，再用礼品卡：返回本单，移除礼品卡，扫描该券，再请顾客重新出示礼品卡。',
    keep: '顾客可以留到下次使用。',
    useAnyway: (gives) => `仍然核销，仅优惠 ${gives}`,
    budget: '活动预算不足，无法核销。该券仍归顾客所有。',
    short: '发券商家余额不足，暂时无法核销。该券仍归顾客所有，可稍后再用。',
  },
);

export function Redeeming({ till, sale, advance, step }: SaleProps & { step: RedeemingStep }) {
  const work = useLoad(async () => advance(await redeem(till, sale, step)), [step.secret, step.wasOpen]);
  return (
    <ResultScreen tone="pending" title={t.checking}>
      <p>{t.wait}</p>
      <ErrorNotice error={work.error} onRetry={work.reload} />
      {work.error !== undefined && !step.wasOpen && (
        <Button kind="secondary" block onClick={() => void advance(atBill(sale))}>
          {t.back}
        </Button>
      )}
    </ResultScreen>
  );
}

interface AcceptedProps extends SaleProps {
  voucher: AppliedVoucher;
  earning: ComponentChildren;
}

export function Accepted({ till, sale, advance, voucher, earning }: AcceptedProps) {
  const settle = useAction(async (step: (sale: Sale) => Sale) => advance(await ifUnchanged(till, sale, step)));
  const back = (): void => void advance(atBill(sale));
  return (
    <ResultScreen tone="success" solid title={t.accepted} amount={`−${money(voucher.paid, sale.unit)}`}>
      <Lines sale={sale} />
      {voucher.rest !== undefined && <Facts items={[[words.rest, money(voucher.rest, sale.unit)]]} />}
      {dueOf(sale) > 0n && earning}
      <SaleNumber sale={sale} />
      {voucher.fund && (
        <p class="muted small">
          <Text>{t.fund(voucher.fund)}</Text>
        </p>
      )}
      <ErrorNotice error={settle.error} />
      {dueOf(sale) > 0n && (
        <Button icon="scan" block onClick={back}>
          {t.takeCode}
        </Button>
      )}
      <Tenders till={till} sale={sale} busy={settle.busy} onChoose={settle.run} />
      <div class="till-pair">
        {dueOf(sale) > 0n && (
          <Button kind="quiet" small onClick={() => void advance(atBill({ ...sale, tendered: '' }))}>
            {words.split}
          </Button>
        )}
        <Button kind="quiet" small onClick={back}>
          {dueOf(sale) > 0n ? t.another : t.edit}
        </Button>
      </div>
    </ResultScreen>
  );
}

const isCardFault = (reason: string): reason is CardFault => reason.startsWith('card-');

export function reasonText(refusal: Refusal, sale: Sale): string {
  switch (refusal.reason) {
    case 'minimum':
      return t.minimum(money(refusal.minimum, sale.unit), money(BigInt(refusal.minimum) - totalOf(sale), sale.unit));
    case 'currency':
      return t.currency(refusal.currency, sale.unit.asset);
    case 'reduced':
      return t.reduced(money(refusal.gives, sale.unit), money(refusal.full, sale.unit));
    case 'ledger':
      if (refusal.code === 'one_per_sale') return t.combined;
      if (refusal.code === 'budget_spent') return t.budget;
      return refusal.code === 'short' ? t.short : refusalText(refusal);
    default:
      return isCardFault(refusal.reason) ? cardFaults[refusal.reason] : t[refusal.reason];
  }
}

export function Refused({ till, sale, advance, refusal, voucher }: SaleProps & { refusal: Refusal; voucher?: string }) {
  const reuse = refusal.reason === 'reused' && refusal;
  const reduced = refusal.reason === 'reduced' && refusal;
  const agree = useAction(async (step: RedeemingStep) =>
    advance(await ifUnchanged(till, sale, (each) => atStep(each, step))),
  );
  return (
    <ResultScreen tone="danger" solid title={t.refused}>
      <p class="verdict-reason">{reasonText(refusal, sale)}</p>
      {refusal.reason !== 'in-this-sale' && !isCardFault(refusal.reason) && <p>{t.noDiscount}</p>}
      {reduced && <p>{sale.vouchers.some(({ isStoredValue }) => isStoredValue) ? t.reorder : t.keep}</p>}
      <Facts
        items={[
          voucher !== undefined && [t.voucher, <Text key="name">{voucher}</Text>],
          reuse && [t.where, <Text key="shop">{reuse.shop}</Text>],
          reuse && [
            t.when,
            <>
              {dateTime(reuse.at)}
              <br />
              {relativeTime(reuse.at, Math.max(ledgerNow(), Number(reuse.at) + 1000))}
            </>,
          ],
          reuse && reuse.sale !== undefined && [t.inSale, <Text key="sale">{reuse.sale}</Text>],
          refusal.reason === 'other-shop' && [t.validAt, <Text key="shops">{refusal.shops.join(', ')}</Text>],
        ]}
      />
      <Lines sale={sale} />
      <Button kind="danger" block onClick={() => void advance(atBill(sale))}>
        {t.back}
      </Button>
      <ErrorNotice error={agree.error} />
      {reduced && reduced.gives !== '0' && (
        <Button
          kind="secondary"
          block
          busy={agree.busy}
          onClick={() => agree.run({ name: 'redeeming', secret: reduced.secret, agreed: reduced.gives })}
        >
          {t.useAnyway(money(reduced.gives, sale.unit))}
        </Button>
      )}
      {!isStarted(sale) && (
        <Button kind="secondary" block onClick={() => void advance(newSale(till, sale.currency))}>
          {t.next}
        </Button>
      )}
    </ResultScreen>
  );
}
