// What a customer can change beneath a payment code: the vouchers and points that it offers, and its limit.
import type { JSX } from 'preact';
import { decimalText, money, pointsText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { CODE_VOUCHERS_MAX } from '../shared/payment-code.ts';
import { Button, ErrorNotice, Form, Loaded, Sheet } from '../shared/ui/index.ts';
import { acceptingShops, nameOfShop, shopWords } from '../shared/voucher-shops.ts';
import { voucherValue } from '../shared/voucher.ts';
import type { Holding, Sum } from './assets.ts';
import { useWallet } from './context.ts';
import { loadShopTerms, type ShopTerms, worthOf } from './customer-points.ts';
import { AmountField, readAmount, useHoldingChoice, useInput } from './fields.tsx';
import { canPayByCode, offeredOf, usualLimit, withReturned } from './payment-code-issue.ts';
import type { CodeState } from './payment-code-state.ts';
import { mostOf, VoucherChoice, type VoucherOption } from './voucher-choice.tsx';

const t = defineMessages(
  {
    add: 'Use vouchers or points (up to two)',
    addRule: 'They pay first, and the limit applies only to money. You keep what the shop does not use.',
    worth: (points: string, amount: string) => `${points} = ${amount}`,
    title: 'Change the limit',
    with: 'Pay with',
    limit: 'Pay without asking, up to',
    rule: 'A code pays once, within two minutes. For more than this limit, the wallet asks you first.',
    save: 'Use this limit',
  },
  {
    add: '使用卡券或积分（最多两项）',
    addRule: '优先抵扣，限额只针对余额支付的部分。未使用的卡券和积分仍归你所有。',
    worth: (points, amount) => `${points}可抵 ${amount}`,
    title: '修改限额',
    with: '付款方式',
    limit: '免确认限额',
    rule: '付款码两分钟内有效，仅可支付一次。超过限额时，需要你在卡包中确认。',
    save: '使用此限额',
  },
);

function optionOf(holding: Holding, { of: currency }: Sum, shops: ShopTerms[]): VoucherOption[] {
  const { asset, name, voucher, available, decimals } = holding;
  const offered = offeredOf(holding, currency.asset, shops);
  if (offered === 0n) return [];
  const option = (...details: (string | undefined)[]) => [
    { asset, name, detail: details.filter(Boolean).join(' · '), most: mostOf(holding) },
  ];
  if (voucher) {
    const [shop, ...others] = acceptingShops(voucher);
    const where = shop && nameOfShop(shop) + (others.length > 0 ? shopWords.more(others.length) : '');
    return option(voucherValue(voucher, available), where);
  }
  const { value, shop_name: shop } = shops.find((each) => each.value?.asset === asset) ?? {};
  return value ? option(t.worth(pointsText(offered, decimals), money(worthOf(offered, value), currency)), shop) : [];
}

interface ExtrasProps {
  state: CodeState;
  limit: Sum;
  chosen: string[];
  isBusy: boolean;
  onChoose: (chosen: string[]) => void;
}

export function CodeExtras({ state, limit, chosen, isBusy, onChoose }: ExtrasProps): JSX.Element {
  const wallet = useWallet();
  const hasPoints = wallet.holdings.some(({ kind }) => kind === 'points');
  const shops = useLoad(async () => (hasPoints ? loadShopTerms(wallet) : []), [hasPoints]);
  const options = withReturned(wallet.holdings, state).flatMap((each) => optionOf(each, limit, shops.data ?? []));
  return (
    <>
      {options.length > 0 && (
        <section class="card stack">
          <VoucherChoice
            legend={t.add}
            options={options}
            chosen={chosen}
            limit={CODE_VOUCHERS_MAX}
            isDisabled={isBusy}
            onChoose={onChoose}
          />
          {chosen.length > 0 && <p class="muted small">{t.addRule}</p>}
        </section>
      )}
      <ErrorNotice error={shops.error} onRetry={shops.reload} />
    </>
  );
}

interface LimitProps {
  limit: Sum;
  onChoose: (limit: Sum) => void;
  onClose: () => void;
}

export function LimitSheet({ limit, onChoose, onClose }: LimitProps): JSX.Element {
  const { account } = useWallet();
  const { holding, field } = useHoldingChoice(t.with, limit.of.asset, canPayByCode);
  const usual = useLoad(async () => holding && usualLimit(account, holding), [holding?.asset]);
  return (
    <Sheet title={t.title} onClose={onClose}>
      {field}
      <Loaded of={usual}>
        {(amount = 0n) => holding && <LimitForm key={holding.asset} of={holding} usual={amount} onChoose={onChoose} />}
      </Loaded>
    </Sheet>
  );
}

function LimitForm({ of, usual, onChoose }: Pick<LimitProps, 'onChoose'> & { of: Holding; usual: bigint }) {
  const typed = useInput(decimalText(usual, of.decimals));
  const submit = () => {
    const amount = readAmount(typed, of);
    if (amount) onChoose({ amount, of });
  };
  return (
    <Form onSubmit={submit}>
      <AmountField input={typed} of={of} label={t.limit} available={of.available} />
      <p class="muted small">{t.rule}</p>
      <Button type="submit" block>
        {t.save}
      </Button>
    </Form>
  );
}
