// The form for a new campaign, beside a live preview of the customer's card, an example bill and the funding check.
import { useState } from 'preact/hooks';
import { errorCode, UserError } from '../shared/errors.ts';
import { decimalText, money, parseAmount } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import {
  Button,
  Checkbox,
  Empty,
  ErrorNotice,
  Facts,
  Field,
  Form,
  Loaded,
  Notice,
  Select,
} from '../shared/ui/index.ts';
import type { VoucherInfo } from '../shared/voucher.ts';
import { CustomerCard } from './customer-card.tsx';
import type { Desk } from './desk.ts';
import {
  discountOn,
  type Draft,
  type DraftField,
  freeCode,
  inCurrentStyle,
  newDraft,
  planInstructions,
  readDraft,
} from './draft.ts';
import { ruleInstructions, ruleText } from './earning-rule.ts';
import { earningText, ReplacedRule, RuleFields } from './earning.tsx';
import { exposureOf, FundingNotice, fundingOf, hasPartners, isShort } from './funding.tsx';
import { FULL_PRICE, rateText } from './inputs.ts';
import { costText, Limits } from './limits.tsx';
import { serialText, withLatestSerial } from './links.ts';
import { valueInstructions, valueText } from './points-value.ts';
import { apply } from './session.ts';
import { Rebate, ReplacedValue, ValueFields } from './spending.tsx';
import type { Template } from './templates.ts';

const values = defineMessages(
  {
    amount: 'Amount off',
    percent: 'At most',
    minimum: 'Amount off',
    item: 'Its price, at most',
    card: 'Value of each card',
    points: 'Points for each of those customers',
  },
  { amount: '面额', percent: '最高优惠', minimum: '减', item: '最高抵扣', card: '每张面值', points: '每人可领积分' },
);

const t = defineMessages(
  {
    item: 'The item',
    itemHint: 'The till takes this price off the bill. Your cashier checks that the bill has the item.',
    rate: 'Discount',
    rateSuffix: '% off',
    rateHint: (off: string, paid: string) => `${off}% off: the customer pays ${paid}% of the bill.`,
    minimum: 'Minimum spend',
    optionalMinimum: 'Minimum spend',
    noMinimum: 'None',
    count: 'How many to issue',
    earns: 'Purchases earn points',
    hasValue: 'Customers can pay with points',
    start: 'First day (optional)',
    startHint: 'Empty starts now. Customers can claim before this day, and use the voucher from it.',
    days: 'Valid for',
    daysSuffix: 'days',
    name: 'Name on the card',
    currency: 'Currency',
    shops: 'Where it can be used',
    own: 'My own shop',
    partners: 'Partner shops (optional)',
    partnersHint:
      'Their account numbers, separated by commas. You reimburse each discount that they give. ' +
      'The card names a partner once it has agreed.',
    more: 'More options',
    firstLink: 'Customers who can claim the first share link',
    firstLinkHint: 'The rest stays in stock for more links and printed codes. Enter 0 for no link.',
    returnDays: 'Returns accepted for',
    forSale: 'The cards stay in your stock until a till sells them.',
    code: 'Campaign code',
    preview: 'What your customer sees',
    incomplete: 'Correct the marked fields to see the card.',
    bill: 'Example bill',
    discount: 'Discount',
    pays: 'The customer pays',
    belowMinimum: 'This bill is below the minimum spend.',
    confirmDeep: (off: string) => `Yes, I mean to take ${off}% off`,
    confirmShort: 'Create it anyway: I will pay money into the account',
    needsConfirmation: 'Tick the box above to confirm, or change the campaign.',
    permanent: 'The terms cannot be changed afterwards.',
    noPartner: 'One of the partner shops has no account on this ledger. Check their account numbers.',
    create: 'Create campaign',
    createReward: 'Create it, and set its price in points',
  },
  {
    item: '兑换商品',
    itemHint: '收银台从账单中减去该金额，请由收银员核对商品。',
    rate: '折扣',
    rateSuffix: '折',
    rateHint: (off, paid) => `顾客支付原价的 ${paid}%，即优惠 ${off}%。`,
    minimum: '满',
    optionalMinimum: '使用门槛',
    noMinimum: '无门槛',
    count: '发行数量',
    earns: '消费可得积分',
    hasValue: '积分可抵扣账单',
    start: '开始日期（选填）',
    startHint: '不填则立即开始。顾客可提前领取，到这一天才能使用。',
    days: '有效期',
    daysSuffix: '天',
    name: '卡券名称',
    currency: '币种',
    shops: '适用门店',
    own: '本店',
    partners: '合作门店（选填）',
    partnersHint: '填写对方账号，用逗号分隔。合作门店核销的优惠由本店补贴。对方同意受理后，才会显示在卡券上。',
    more: '更多设置',
    firstLink: '首个领取链接的份数',
    firstLinkHint: '其余留作库存，可再生成链接或打印。填 0 则暂不生成链接。',
    returnDays: '退货期限',
    forSale: '礼品卡存入库存，由收银台售出。',
    code: '活动编号',
    preview: '顾客看到的样子',
    incomplete: '请先修改标红的内容，再查看预览。',
    bill: '试算消费金额',
    discount: '优惠',
    pays: '顾客实付',
    belowMinimum: '未达到使用门槛。',
    confirmDeep: (off) => `确认无误，就是要减免 ${off}%`,
    confirmShort: '仍然创建，我会尽快向账户充值',
    needsConfirmation: '请勾选上方的确认项，或修改活动内容。',
    permanent: '创建后，使用规则不能修改。',
    noPartner: '有合作门店的账号不存在，请核对。',
    create: '创建活动',
    createReward: '创建并设置所需积分',
  },
);

/** A deeper discount is more often a slip than a plan, so it needs a confirmation. */
const DEEP_DISCOUNT = 5000;
const ADVANCED: DraftField[] = ['perHolder', 'budget', 'firstLink', 'returnDays', 'code'];

function ExampleBill({ voucher, each }: { voucher: VoucherInfo; each: bigint }) {
  const { currency, terms } = voucher;
  const [typed, setTyped] = useState<string>();
  const hundred = 100n * 10n ** BigInt(currency.decimals);
  const text = typed ?? decimalText(BigInt(terms.spend_min) > hundred ? terms.spend_min : hundred, currency.decimals);
  const bill = parseAmount(text, currency.decimals) ?? 0n;
  const discount = discountOn(bill, terms, each);
  return (
    <div class="card stack example-bill">
      <Field
        label={t.bill}
        inputMode="decimal"
        suffix={currency.asset}
        hint={bill < BigInt(terms.spend_min) ? t.belowMinimum : undefined}
        value={text}
        onValue={setTyped}
        onKeyDown={(event: KeyboardEvent) => event.key === 'Enter' && event.preventDefault()}
      />
      <Facts
        items={[
          [t.discount, `−${money(discount, currency)}`],
          [t.pays, <strong key="pays">{money(bill - discount, currency)}</strong>],
        ]}
      />
    </div>
  );
}

/** Customers pay for a reward, so no link gives it away, and they can use as many as they buy. */
const REWARD: Partial<Draft> = { firstLink: '0', perHolder: '', days: '365' };

interface Props extends Desk {
  template: Template;
  /** The points for which the voucher is to be a reward. */
  rewardFor: string | undefined;
}

export function NewCampaign(props: Props) {
  const code = useLoad(() => freeCode(props.shop.prefix ?? '', props.portfolio), []);
  return <Loaded of={code}>{(free) => <CampaignForm {...props} code={free} />}</Loaded>;
}

function CampaignForm({ shop, portfolio: latest, refresh, go, template, rewardFor, code }: Props & { code: string }) {
  const [since] = useState(Date.now);
  const [typed, setDraft] = useState(() => ({ ...newDraft(template, code, latest), ...(rewardFor && REWARD) }));
  const [confirmed, setConfirmed] = useState({ deep: false, short: false });
  // While the campaign is being created, the portfolio may already contain it.
  const [frozen, setFrozen] = useState<typeof latest>();
  const portfolio = frozen ?? latest;
  const draft = inCurrentStyle(typed);
  const { plan, errors, suggestedName, defaultLink } = readDraft(draft, shop, portfolio);

  const voucher = plan?.voucher;
  const basisPoints = voucher?.terms.basis_points ?? 0;
  const planned = plan && voucher ? exposureOf(voucher.terms, plan.each * BigInt(plan.count)) : 0n;
  const funding = voucher && hasPartners(voucher.terms) ? fundingOf(portfolio, voucher.currency, planned) : undefined;
  const isDeep = basisPoints > DEEP_DISCOUNT;
  const isUnderfunded = funding !== undefined && isShort(funding);

  const create = useAction(async () => {
    if (!plan) {
      document.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
      return;
    }
    if ((isDeep && !confirmed.deep) || (isUnderfunded && !confirmed.short)) throw new UserError(t.needsConfirmation);
    const home = `campaign/${plan.asset}`;
    setFrozen(portfolio);
    const shown = await withLatestSerial('link', voucher?.terms.until, async (link) => {
      const handout = plan.firstLink > 0 ? `${home}/link/${serialText(link)}` : home;
      const route = rewardFor ? `${home}/reward/${rewardFor}` : handout;
      const instructions = async () => [
        ...planInstructions(shop, plan, link),
        ...(plan.rule ? await ruleInstructions(shop, plan.rule, portfolio.currencies) : []),
        ...(plan.pointsValue ? await valueInstructions(shop, plan.pointsValue) : []),
      ];
      await apply(shop, { id: `create:${plan.asset}`, since, route, instructions });
      return route;
    }).catch((error: unknown) => {
      setFrozen(undefined);
      throw errorCode(error) === 'no_account' ? new UserError(t.noPartner) : error;
    });
    await refresh();
    go(shown, { replace: true });
  });

  const confirm = (changes: Partial<typeof confirmed>): void => {
    create.clear();
    setConfirmed({ ...confirmed, ...changes });
  };
  const change = (changes: Partial<Draft>): void => {
    confirm(changes.rate === undefined ? {} : { deep: false });
    setDraft((before) => ({ ...inCurrentStyle(before), ...changes }));
  };
  const bind = (name: DraftField) => ({
    value: draft[name],
    error: errors[name],
    onValue: (text: string) => change({ [name]: text }),
  });
  const isPoints = template === 'points';
  const isDiscount = !isPoints && template !== 'card';
  const amount = { inputMode: 'decimal', suffix: draft.currency } as const;
  const advanced = isPoints ? [...ADVANCED, 'value' as const] : ADVANCED;
  const off = rateText(basisPoints, 'percent');

  return (
    <Form onSubmit={() => create.run()}>
      <div class="desk-columns draft">
        <section class={isPoints ? 'stack' : 'stack draft-preview'}>
          <h2>{t.preview}</h2>
          {plan ? (
            <CustomerCard
              name={plan.name}
              shop={shop.name}
              voucher={voucher}
              each={isPoints && plan.firstLink === 0 ? undefined : plan.each}
              rule={plan.rule && ruleText(plan.rule, 0, portfolio.currencies)}
              value={plan.pointsValue && valueText(plan.pointsValue, 0, portfolio.currencies)}
            />
          ) : (
            <div class="card draft-incomplete">
              <Empty icon="edit" title={t.incomplete} />
            </div>
          )}
        </section>
        <section class="card stack draft-form">
          {isPoints ? (
            <>
              <Checkbox label={t.earns} checked={draft.isEarned} onValue={(isEarned) => change({ isEarned })} />
              {draft.isEarned && (
                <>
                  <RuleFields currency={draft.currency} bind={bind} />
                  <p class="muted small">{earningText.how}</p>
                  <ReplacedRule portfolio={portfolio} />
                </>
              )}
              <Checkbox label={t.hasValue} checked={draft.hasValue} onValue={(hasValue) => change({ hasValue })} />
              {draft.hasValue && (
                <>
                  <ValueFields currency={draft.currency} bind={bind} />
                  <Rebate rule={plan?.rule} value={plan?.pointsValue} />
                  <ReplacedValue portfolio={portfolio} />
                </>
              )}
            </>
          ) : (
            <div class="desk-pair">
              {template === 'percent' && (
                <Field
                  label={t.rate}
                  inputMode="decimal"
                  suffix={t.rateSuffix}
                  hint={voucher && t.rateHint(off, rateText(FULL_PRICE - basisPoints, 'percent'))}
                  {...bind('rate')}
                />
              )}
              {template === 'item' && <Field label={t.item} {...bind('item')} />}
              {template === 'minimum' && <Field label={t.minimum} {...amount} {...bind('minimum')} />}
              <Field label={values[template]} {...amount} {...bind('value')} />
              {(template === 'amount' || template === 'percent') && (
                <Field label={t.optionalMinimum} placeholder={t.noMinimum} {...amount} {...bind('minimum')} />
              )}
              <Field label={t.count} inputMode="numeric" {...bind('count')} />
              <Field label={t.days} inputMode="numeric" suffix={t.daysSuffix} {...bind('days')} />
            </div>
          )}
          {template === 'item' && <p class="muted small">{t.itemHint}</p>}
          {isDiscount && <Field label={t.start} hint={t.startHint} type="date" {...bind('start')} />}
          <Field label={t.name} placeholder={suggestedName} {...bind('name')} />
          {(!isPoints || draft.isEarned || draft.hasValue) && portfolio.currencies.length > 1 && (
            <Select
              label={t.currency}
              value={draft.currency}
              options={portfolio.currencies.map(({ asset }) => ({ value: asset, label: asset }))}
              onValue={(currency) => change({ currency })}
            />
          )}
          {errors.currency && <Notice tone="danger">{errors.currency}</Notice>}
          {!isPoints && (
            <>
              <h2>{t.shops}</h2>
              <Checkbox label={t.own} checked={draft.isOwnShop} onValue={(isOwnShop) => change({ isOwnShop })} />
              <Field label={t.partners} hint={t.partnersHint} spellcheck={false} {...bind('partners')} />
            </>
          )}
          <details
            ref={(details) => {
              if (details && advanced.some((name) => errors[name])) details.open = true;
            }}
          >
            <summary>{t.more}</summary>
            <div class="stack">
              {isDiscount && <Limits draft={draft} bind={bind} change={change} />}
              {template !== 'card' && (
                <Field
                  label={t.firstLink}
                  hint={t.firstLinkHint}
                  inputMode="numeric"
                  placeholder={String(defaultLink)}
                  {...bind('firstLink')}
                />
              )}
              {isPoints && <Field label={values.points} inputMode="numeric" {...bind('value')} />}
              {!isPoints && (
                <Field label={t.returnDays} inputMode="numeric" suffix={t.daysSuffix} {...bind('returnDays')} />
              )}
              <Field label={t.code} autocapitalize="characters" spellcheck={false} {...bind('code')} />
            </div>
          </details>
        </section>
        <section class="stack">
          {plan && voucher && <ExampleBill voucher={voucher} each={plan.each} />}
          {isDiscount && plan && <p class="muted">{costText(plan)}</p>}
          {template === 'card' && <Notice>{t.forSale}</Notice>}
          {voucher && <FundingNotice funding={funding} />}
          {isDeep && (
            <Checkbox label={t.confirmDeep(off)} checked={confirmed.deep} onValue={(deep) => confirm({ deep })} />
          )}
          {isUnderfunded && (
            <Checkbox label={t.confirmShort} checked={confirmed.short} onValue={(short) => confirm({ short })} />
          )}
          <ErrorNotice error={create.error} />
          <Button type="submit" kind="primary" block busy={create.busy}>
            {rewardFor ? t.createReward : t.create}
          </Button>
          {!isPoints && <p class="muted small center">{t.permanent}</p>}
        </section>
      </div>
    </Form>
  );
}
