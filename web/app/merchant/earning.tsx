// Shows, changes and ends the rule by which purchases earn a campaign's points.
import { useState } from 'preact/hooks';
import { decimalText } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, ConfirmSheet, ErrorNotice, Field, Form, Notice, Select, Sheet, Text } from '../shared/ui/index.ts';
import type { CampaignProps } from './campaign.tsx';
import type { Portfolio } from './campaigns.ts';
import { currencyOf, readRule, type Rule, ruleInstructions, ruleText, tillsWithoutLimit } from './earning-rule.ts';
import { FieldErrors } from './inputs.ts';
import type { Binding } from './limits.tsx';
import { apply } from './session.ts';

export const earningText = defineMessages(
  {
    title: 'Earning points',
    none: 'Purchases do not earn these points.',
    points: 'Points earned',
    per: 'For each',
    currency: 'Currency',
    how: 'Your tills get a daily limit for awarding the points. You can change it under “Tills and staff”.',
    later: 'The rule applies to purchases from now on.',
    replaces: 'A shop has one rule. Purchases will no longer earn ',
    set: 'Set a rule',
    change: 'Change the rule',
    end: 'End the earning',
    endText: 'Further purchases earn no points. Customers keep theirs, and can still spend them.',
    lacking: 'These tills have no daily limit for the points, so their awards wait on this screen: ',
    staff: 'Change the tills, or pair them again',
  },
  {
    title: '消费得积分',
    none: '消费暂不获得该积分。',
    points: '可得积分',
    per: '每消费',
    currency: '币种',
    how: '收银台将获得每日发放积分的限额，可在“收银台与员工”中修改。',
    later: '规则适用于此后的消费。',
    replaces: '每家店铺只能有一条规则，消费将不再获得：',
    set: '设置规则',
    change: '修改规则',
    end: '停止消费积分',
    endText: '此后的消费不再获得积分。顾客已有的积分不受影响，仍可使用。',
    lacking: '以下收银台没有该积分的每日限额，其积分需在本页补发：',
    staff: '修改或重新绑定收银台',
  },
);
const t = earningText;

export function RuleFields({ currency, bind }: { currency: string; bind: (name: 'points' | 'per') => Binding }) {
  return (
    <div class="desk-pair">
      <Field label={t.points} inputMode="numeric" {...bind('points')} />
      <Field label={t.per} inputMode="decimal" suffix={currency} {...bind('per')} />
    </div>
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
      id: `earn:${rule ? [rule.points, rule.asset, rule.per, rule.currency].join(':') : 'nothing'}`,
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
    currency: rule?.currency ?? currencies[0]?.asset ?? '',
  });
  const currency = currencies.find(({ asset }) => asset === typed.currency) ?? { asset: typed.currency, decimals: 0 };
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
  const names = (lacking.data ?? []).map(({ key }) => key.terms.label ?? key.key.slice(0, 16));
  const close = (): void => {
    setSheet(undefined);
    lacking.reload();
  };
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <p>{rule ? <strong>{ruleText(rule, campaign.decimals, portfolio.currencies)}</strong> : t.none}</p>
      {names.length > 0 && (
        <Notice tone="warning">
          <p>
            {t.lacking}
            <Text>{names.join(', ')}</Text>
          </p>
          {shop.isSigner && <a href="#/staff">{t.staff}</a>}
        </Notice>
      )}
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
