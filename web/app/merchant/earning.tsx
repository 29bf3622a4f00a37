// Shows, changes and ends the rule by which purchases earn a campaign's points.
import { useState } from 'preact/hooks';
import { DAY } from '../cashier/takings.ts';
import { decimalText } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, ConfirmSheet, ErrorNotice, Field, Form, Notice, Select, Sheet, Text } from '../shared/ui/index.ts';
import type { CampaignProps } from './campaign.tsx';
import type { Portfolio } from './campaigns.ts';
import {
  currencyOf,
  DEFAULT_WAIT,
  readRule,
  type Rule,
  ruleInstructions,
  ruleText,
  ruleTopic,
  tillsWithoutLimit,
} from './earning-rule.ts';
import { FieldErrors } from './inputs.ts';
import type { Binding } from './limits.tsx';
import { apply, type Shop } from './session.ts';
import type { Member } from './staff-keys.ts';

export const earningText = defineMessages(
  {
    title: 'Earning points',
    none: 'Purchases do not earn these points.',
    points: 'Points earned',
    per: 'For each',
    currency: 'Currency',
    how: 'Your tills get a daily limit for awarding the points. You can change it under “Tills and staff”.',
    wait: 'Waiting time',
    waitHint:
      'Customers see their points at once, and can spend them after this time. A void or refund before then cancels them.',
    noWait: 'None',
    noWaitHint:
      'Without a waiting time, a customer keeps the points of a voided sale, and earns that many fewer later.',
    span: (number: number, unit: 'day' | 'hour' | 'minute' | 'second') => `${number} ${unit}${number === 1 ? '' : 's'}`,
    waits: (span: string) => `Every purchase earns, however it reaches you. Its points can be spent after ${span}.`,
    atOnce: 'Every purchase earns, however it reaches you. Its points are sent without a waiting time.',
    old: 'Under this rule only purchases at a till earn, and a voided sale keeps its points. Change the rule to correct both.',
    renews:
      'Saving replaces your earlier kind of rule. Payments by counter code, link or transfer then earn too, and awards ' +
      'wait for the time above. You cannot return to the earlier kind.',
    later: 'The rule applies to purchases from now on.',
    replaces: 'A shop has one rule. Purchases will no longer earn ',
    set: 'Set a rule',
    change: 'Change the rule',
    end: 'End the earning',
    endText: 'Further purchases earn no points. Customers keep theirs, and can still spend them.',
    lacking: 'These tills have no daily limit for the points, so they cannot send awards: ',
    staff: 'Change the tills, or pair them again',
  },
  {
    title: '消费得积分',
    none: '消费暂不获得该积分。',
    points: '可得积分',
    per: '每消费',
    currency: '币种',
    how: '收银台将获得每日发放积分的限额，可在“收银台与员工”中修改。',
    wait: '到账等待期',
    waitHint: '顾客立即看到积分，等待期满后才能使用。期间作废或退款，积分即取消。',
    noWait: '不等待',
    noWaitHint: '不设等待期时，订单作废后顾客仍保留积分，只从以后的消费积分中扣回。',
    span: (number, unit) => `${number} ${{ day: '天', hour: '小时', minute: '分钟', second: '秒' }[unit]}`,
    waits: (span) => `各渠道的消费均可得积分，${span}后到账。`,
    atOnce: '各渠道的消费均可得积分，不设等待期。',
    old: '按当前规则，只有收银台的消费可得积分，订单作废后积分也不收回。修改规则即可改变这两点。',
    renews:
      '保存后将改用新式规则：通过收款码、收款链接或转账的付款也可得积分，积分在等待期满后到账。此后不能改回旧式规则。',
    later: '规则适用于此后的消费。',
    replaces: '每个商家只能有一条规则，消费将不再获得：',
    set: '设置规则',
    change: '修改规则',
    end: '停止消费积分',
    endText: '此后的消费不再获得积分。顾客已有的积分不受影响，仍可使用。',
    lacking: '以下收银台没有该积分的每日限额，不能发放积分：',
    staff: '修改或重新绑定收银台',
  },
);
const t = earningText;

const HOUR = DAY / 24;
const WAITS = [0, HOUR, DAY, 3 * DAY, 7 * DAY, 14 * DAY, 30 * DAY, 90 * DAY];
const SPANS = [
  ['day', DAY],
  ['hour', HOUR],
  ['minute', 60_000],
] as const;

function waitText(wait: number): string {
  const [unit, length] = SPANS.find(([, each]) => wait % each === 0) ?? (['second', 1000] as const);
  return wait === 0 ? t.noWait : t.span(wait / length, unit);
}

function reachText({ wait }: Rule): string {
  if (wait === undefined) return t.old;
  return Number(wait) === 0 ? t.atOnce : t.waits(waitText(Number(wait)));
}

export function RuleFields({
  currency,
  bind,
}: {
  currency: string;
  bind: (name: 'points' | 'per' | 'wait') => Binding;
}) {
  const { value, onValue } = bind('wait');
  // A rule that was not made here can have any waiting time.
  const [waits] = useState(() => [...new Set([...WAITS, Number(value)])].sort((left, right) => left - right));
  return (
    <>
      <div class="desk-pair">
        <Field label={t.points} inputMode="numeric" {...bind('points')} />
        <Field label={t.per} inputMode="decimal" suffix={currency} {...bind('per')} />
      </div>
      <Select
        label={t.wait}
        hint={value === '0' ? t.noWaitHint : t.waitHint}
        value={value}
        options={waits.map((wait) => ({ value: String(wait), label: waitText(wait) }))}
        onValue={onValue}
      />
    </>
  );
}

/** Names the tills to which the desk could not give a limit. */
export function LackingTills({ shop, tills = [], text }: { shop: Shop; tills: Member[] | undefined; text: string }) {
  if (tills.length === 0) return null;
  return (
    <Notice tone="warning">
      <p>
        {text}
        <Text>{tills.map(({ key }) => key.terms.label ?? key.key.slice(0, 16)).join(', ')}</Text>
      </p>
      {shop.isSigner && <a href="#/staff">{t.staff}</a>}
    </Notice>
  );
}

/** Warns if the shop's rule is for other points than `asset`. */
export function ReplacedRule({ portfolio: { rule, campaigns }, asset }: { portfolio: Portfolio; asset?: string }) {
  if (!rule || rule.asset === asset) return null;
  return (
    <Notice tone="warning">
      {t.replaces}
      <Text>{campaigns.find((each) => each.asset === rule.asset)?.name ?? rule.asset}</Text>
    </Notice>
  );
}

type SheetProps = CampaignProps & { rule: Rule | undefined; onClose: () => void };

function useSetRule({ shop, campaign, portfolio, refresh, onClose }: SheetProps) {
  const [since] = useState(Date.now);
  return useAction(async (rule: Rule | undefined) => {
    await apply(shop, {
      id: ruleTopic(rule),
      since,
      route: `campaign/${campaign.asset}`,
      instructions: () => ruleInstructions(shop, rule, portfolio.currencies),
    });
    await refresh();
    onClose();
  });
}

function RuleSheet(props: SheetProps) {
  const { campaign, portfolio, rule, onClose } = props;
  const { currencies } = portfolio;
  const [typed, setTyped] = useState({
    points: rule ? decimalText(rule.points, campaign.decimals) : '1',
    per: rule ? decimalText(rule.per, currencyOf(rule, currencies).decimals) : '1',
    wait: String(rule?.wait ?? DEFAULT_WAIT),
    currency: rule?.currency ?? currencies[0]?.asset ?? '',
  });
  const currency = currencyOf(typed, currencies);
  const errors = new FieldErrors<keyof typeof typed>();
  const wanted = readRule(typed, campaign, currency, errors);
  const save = useSetRule(props);
  const bind = (name: keyof typeof typed): Binding => ({
    value: typed[name],
    error: errors.of[name],
    onValue: (text) => setTyped((before) => ({ ...before, [name]: text })),
  });
  const options = currencies.map(({ asset }) => ({ value: asset, label: asset }));
  return (
    <Sheet title={rule ? t.change : t.set} onClose={onClose}>
      <Form onSubmit={() => wanted && save.run(wanted)}>
        <RuleFields currency={currency.asset} bind={bind} />
        {options.length > 1 && <Select label={t.currency} options={options} {...bind('currency')} />}
        {wanted && <strong>{ruleText(wanted, campaign.decimals, currencies)}</strong>}
        <p class="muted small">
          {t.later} {t.how}
        </p>
        {rule && rule.wait === undefined && <Notice tone="warning">{t.renews}</Notice>}
        <ReplacedRule portfolio={portfolio} asset={campaign.asset} />
        <ErrorNotice error={save.error} />
        <Button type="submit" kind="primary" block busy={save.busy}>
          {common.save}
        </Button>
      </Form>
    </Sheet>
  );
}

function EndSheet(props: SheetProps) {
  const end = useSetRule(props);
  return (
    <ConfirmSheet
      title={t.end}
      confirm={t.end}
      danger
      busy={end.busy}
      error={end.error}
      onConfirm={() => end.run(undefined)}
      onClose={props.onClose}
    >
      <p>{t.endText}</p>
    </ConfirmSheet>
  );
}

export function Earning(props: CampaignProps) {
  const { shop, campaign, portfolio } = props;
  const rule = portfolio.rule?.asset === campaign.asset ? portfolio.rule : undefined;
  const [sheet, setSheet] = useState<'rule' | 'end'>();
  const lacking = useLoad(async () => (rule ? tillsWithoutLimit(shop, rule.asset) : []), [rule?.asset]);
  const close = (): void => {
    setSheet(undefined);
    lacking.reload();
  };
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <p>{rule ? <strong>{ruleText(rule, campaign.decimals, portfolio.currencies)}</strong> : t.none}</p>
      {rule && <p class="muted small">{reachText(rule)}</p>}
      <LackingTills shop={shop} tills={lacking.data} text={t.lacking} />
      {shop.isOwner && portfolio.currencies.length > 0 && (
        <div class="row">
          <Button kind="secondary" small onClick={() => setSheet('rule')}>
            {rule ? t.change : t.set}
          </Button>
          {rule && (
            <Button kind="quiet" small onClick={() => setSheet('end')}>
              {t.end}
            </Button>
          )}
        </div>
      )}
      {sheet === 'rule' && <RuleSheet {...props} rule={rule} onClose={close} />}
      {sheet === 'end' && <EndSheet {...props} rule={rule} onClose={close} />}
    </section>
  );
}
