// The form that proposes a tariff to another bank.
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { parseAmount, type Unit } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { unitOf } from '../shared/ledger.ts';
import { Button, ErrorNotice, Field, Form, Loaded, Select } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { Section } from './parts.tsx';
import { settlementPlan } from './plans.ts';
import { Hindrance, mayPropose } from './points.tsx';
import { useStaff } from './session.ts';
import { loadTerms, type Points, pointsText, tariffWords, type Terms } from './tariffs.ts';

const t = defineMessages(
  {
    intro: 'A tariff converts in one direction. It takes effect when the other bank accepts it.',
    from: 'Points that the customer gives',
    to: 'Points that the customer gets',
    search: (what: string) => `Search: ${what}`,
    searchHint: 'The list is too long to show. Enter a shop’s name or the points’ name.',
    choose: 'Choose…',
    takes: 'Number given',
    takesHint: 'Customers convert whole multiples of this number.',
    gives: 'Number received',
    currency: 'Currency',
    price: 'Price',
    priceHint: 'The bank of the points given owes this to the other bank, for each such multiple.',
    next: 'Continue',
    noPoints: 'Choose both kinds of points.',
    banks: 'Choose points of this bank on one side, and points of another bank on the other.',
    noMember: (bank: string, currency: string) => `${bank} has not joined the clearing of ${currency}.`,
    badAmount: (field: string, decimals: number) =>
      `${field}: enter ${decimals > 0 ? `an amount above 0, with at most ${decimals} decimals` : 'a whole number above 0'}.`,
  },
  {
    intro: '每个方案只适用于一个兑换方向，对方银行接受后生效。',
    from: '顾客付出的积分',
    to: '顾客获得的积分',
    search: (what) => `搜索：${what}`,
    searchHint: '列表过长，请输入店铺名称或积分名称。',
    choose: '请选择…',
    takes: '付出数量',
    takesHint: '顾客按此数量的整数倍兑换。',
    gives: '获得数量',
    currency: '币种',
    price: '结算价',
    priceHint: '每兑换一份，兑出积分的银行应付给对方银行的金额。',
    next: '继续',
    noPoints: '请选择两种积分。',
    banks: '一方须为本行的积分，另一方须为他行的积分。',
    noMember: (bank, currency) => `${bank}尚未参加 ${currency} 的清算。`,
    badAmount: (field, decimals) =>
      `${field}：请输入${decimals > 0 ? `大于 0 的金额，最多 ${decimals} 位小数` : '大于 0 的整数'}。`,
  },
);

/** The most items of a page of the catalogue. */
const CHOICES_MAX = 100;

interface ChoiceProps {
  label: string;
  terms: Terms;
  value: Points | undefined;
  onValue: (points: Points | undefined) => void;
}

function PointsChoice({ label, terms, value, onValue }: ChoiceProps) {
  const { client } = useStaff();
  const [typed, setTyped] = useState('');
  const search = typed.trim() || undefined;
  const query = { section: 'points', sort: 'name', search, limit: CHOICES_MAX } as const;
  const found = useLoad(() => client.get('/v1/catalogue', { query }), [search]);
  const page = useLatest(found.data);
  const isLong = useLatest(page?.next) !== undefined;
  const listed: Points[] = page?.items.flatMap(({ assets }) => assets) ?? [];
  const all = value && !listed.some(({ asset }) => asset === value.asset) ? [value, ...listed] : listed;
  const options = all.map((points) => ({ value: points.asset, label: pointsText(terms, points) }));
  return (
    <>
      {isLong && <Field label={t.search(label)} hint={t.searchHint} type="search" value={typed} onValue={setTyped} />}
      <Select
        label={label}
        value={value?.asset ?? ''}
        onValue={(chosen) => onValue(all.find(({ asset }) => asset === chosen))}
        options={[{ value: '', label: t.choose }, ...options]}
      />
      <ErrorNotice error={found.error} onRetry={found.reload} />
    </>
  );
}

function readAmount(field: string, text: string, { decimals }: Unit): bigint {
  const amount = parseAmount(text, decimals);
  if (!amount) throw new UserError(t.badAmount(field, decimals));
  return amount;
}

function TariffForm({ terms }: { terms: Terms }) {
  const staff = useStaff();
  const planner = usePlanner(() => undefined);
  const [from, setFrom] = useState<Points>();
  const [to, setTo] = useState<Points>();
  const [currency, setCurrency] = useState(terms.currencies[0] ?? '');
  const [typed, setTyped] = useState({ takes: '', gives: '', price: '' });
  const by = staff.bank.institution;
  const plan = async () => {
    if (!from || !to) throw new UserError(t.noPoints);
    const [other, third] = [from.issuer, to.issuer].filter((issuer) => issuer !== by);
    if (other === undefined || third !== undefined) throw new UserError(t.banks);
    const { credit_lines: members } = await loadTerms(staff);
    if (!members.some((each) => each.currency === currency && each.counterparty === other)) {
      throw new UserError(t.noMember(terms.bankName(other), currency));
    }
    const tariff = {
      takes: readAmount(t.takes, typed.takes, from),
      gives: readAmount(t.gives, typed.gives, to),
      price: readAmount(t.price, typed.price, await unitOf(currency)),
    };
    const pair = { fromAsset: from.asset, toAsset: to.asset };
    return settlementPlan(staff, { type: 'ProposeTariff', currency, by, ...pair, tariff });
  };
  const bind = (name: keyof typeof typed) => ({
    label: t[name],
    inputMode: 'decimal' as const,
    value: typed[name],
    onValue: (text: string) => {
      planner.clear();
      setTyped((old) => ({ ...old, [name]: text }));
    },
  });
  const currencies = terms.currencies.map((value) => ({ value, label: value }));
  return (
    <>
      <p class="muted">{t.intro}</p>
      <Form onSubmit={() => planner.start({ verb: tariffWords.propose }, plan)}>
        <PointsChoice label={t.from} terms={terms} value={from} onValue={setFrom} />
        <Field {...bind('takes')} hint={t.takesHint} />
        <PointsChoice label={t.to} terms={terms} value={to} onValue={setTo} />
        <Field {...bind('gives')} />
        {currencies.length > 1 && (
          <Select label={t.currency} value={currency} onValue={setCurrency} options={currencies} />
        )}
        <Field {...bind('price')} hint={t.priceHint} suffix={currency} />
        <ErrorNotice error={planner.error} />
        <Button type="submit" busy={planner.busy}>
          {t.next}
        </Button>
      </Form>
      {planner.sheet}
    </>
  );
}

export function NewTariff() {
  const staff = useStaff();
  const found = useLoad(() => loadTerms(staff), []);
  return (
    <Section title={tariffWords.propose}>
      <Loaded of={found}>
        {(terms) => (mayPropose(staff, terms) ? <TariffForm terms={terms} /> : <Hindrance terms={terms} />)}
      </Loaded>
    </Section>
  );
}
