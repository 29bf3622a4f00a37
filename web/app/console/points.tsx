// The bank's terms for converting points: its tariffs with other banks, and the credit lines that it grants them.
import type { Api, SettlementInstruction } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { assetText, decimalText, money, parseAmount, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { unitOf } from '../shared/ledger.ts';
import { Badge, Button, Empty, ErrorNotice, Facts, Field, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { REFRESH, Section } from './parts.tsx';
import { settlementPlan } from './plans.ts';
import { type Staff, useStaff } from './session.ts';
import {
  describe,
  type Described,
  isCapped,
  type Listed,
  loadTerms,
  missingLine,
  TARIFF_PROTOCOL,
  tariffFacts,
  tariffWords,
  type Terms,
  wireTariff,
} from './tariffs.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    intro:
      'A tariff lets customers convert one bank’s points into another’s. The banks settle its price in the clearing.',
    none: 'No tariffs',
    inForce: 'In force',
    ours: 'Proposed by this bank',
    theirs: (bank: string) => `Proposed by ${bank}`,
    accept: 'Accept',
    decline: 'Decline',
    withdraw: 'Withdraw',
    lines: 'Credit lines',
    linesIntro: 'Customers can convert another bank’s points into this bank’s only within the line that it grants.',
    alone: 'No other bank has joined this bank’s clearings.',
    payable: 'This bank owes',
    change: 'Change',
    newLine: 'New credit line',
    newLineHint: 'Enter 0 to end it. What is owed stays owed.',
    badAmount: 'Enter an amount, such as 1000.',
    next: 'Continue',
    noClearing:
      'The bank has joined no clearing, so it can have no tariff or credit line. Ask its operator to join with a settlement account, after the currency’s issuer has opened the clearing:',
    oldProtocol: (protocol: number) =>
      `Officers can change tariffs and credit lines from protocol 6, and this ledger has protocol ${protocol}. Until the consortium upgrades, ask the bank’s operator to use these commands:`,
  },
  {
    intro: '有了兑换方案，顾客就能把一家银行的积分兑换成另一家银行的积分，两家银行通过清算结清价款。',
    none: '暂无兑换方案',
    inForce: '生效中',
    ours: '本行提议',
    theirs: (bank) => `${bank}提议`,
    accept: '接受',
    decline: '拒绝',
    withdraw: '撤回',
    lines: '授信额度',
    linesIntro: '顾客将他行积分兑换为本行积分，须在本行给该行的授信额度之内。',
    alone: '本行参加的清算中还没有其他银行。',
    payable: '本行欠对方',
    change: '调整',
    newLine: '新的授信额度',
    newLineHint: '填 0 即取消授信，已有欠款不受影响。',
    badAmount: '请输入金额，例如 1000。',
    next: '继续',
    noClearing:
      '本行尚未参加任何清算，因此无法设置兑换方案和授信额度。货币发行机构开通清算后，请运维管理员用清算账户加入：',
    oldProtocol: (protocol) =>
      `协议版本 6 起，主管才能调整兑换方案和授信额度，当前账本的版本是 ${protocol}。联盟升级之前，请运维管理员使用以下命令：`,
  },
);

const mayEnd = ({ role, protocol }: Staff): boolean => role === 'officer' && protocol >= TARIFF_PROTOCOL;
const mayCommit = (staff: Staff): boolean => mayEnd(staff) && !isCapped(staff);

interface TariffProps {
  terms: Terms;
  listed: Listed;
  described: Described;
}

function Tariff({ terms, listed, described }: TariffProps) {
  const staff = useStaff();
  const planner = usePlanner(() => undefined);
  const { from_asset: fromAsset, to_asset: toAsset, currency, proposed_by: proposer } = listed;
  const by = staff.bank.institution;
  const pair = { by, fromAsset, toAsset };
  const title = `${assetText(described.from)} → ${assetText(described.to)}`;
  const warning = missingLine(staff, terms, described);
  const button = (verb: string, change: SettlementInstruction) => (
    <Button
      kind={change.type === 'AcceptTariff' ? 'primary' : 'secondary'}
      small
      aria-label={`${verb}: ${title}`}
      onClick={() =>
        planner.start({ verb, danger: change.type !== 'AcceptTariff' }, () => settlementPlan(staff, change))
      }
    >
      {verb}
    </Button>
  );
  const isTheirs = proposer !== undefined && proposer !== by;
  return (
    <div class="console-effect stack">
      <div class="spread">
        <h3>
          <Text>{title}</Text>
        </h3>
        <Badge tone={isTheirs ? 'warning' : proposer ? 'info' : 'success'}>
          <Text>{isTheirs ? t.theirs(terms.bankName(proposer)) : proposer ? t.ours : t.inForce}</Text>
        </Badge>
      </div>
      <Facts items={tariffFacts(terms, described).map(([label, value]) => [label, <Text key={label}>{value}</Text>])} />
      {warning && (
        <Notice tone="warning">
          <Text>{warning}</Text>
        </Notice>
      )}
      <ErrorNotice error={planner.error} />
      {mayEnd(staff) && (
        <div class="row">
          {isTheirs &&
            mayCommit(staff) &&
            button(t.accept, { type: 'AcceptTariff', ...pair, currency, tariff: wireTariff(listed.tariff) })}
          {proposer
            ? button(isTheirs ? t.decline : t.withdraw, { type: 'ProposeTariff', ...pair, currency })
            : button(tariffWords.end, { type: 'EndTariff', ...pair })}
        </div>
      )}
      {planner.sheet}
    </div>
  );
}

function CreditLine({ terms, line, unit }: { terms: Terms; line: Api['CreditLines']; unit: Unit }) {
  const staff = useStaff();
  const planner = usePlanner(() => undefined);
  const [typed, setTyped] = useState<string>();
  const { currency, counterparty } = line;
  const title = `${terms.bankName(counterparty)} · ${currency}`;
  const submit = (): void =>
    planner.start({ verb: tariffWords.setLine }, () => {
      const amount = parseAmount(typed ?? '', unit.decimals);
      if (amount === undefined) throw new UserError(t.badAmount);
      return settlementPlan(staff, { type: 'CreditLine', currency, by: staff.bank.institution, counterparty, amount });
    });
  return (
    <div class="console-effect stack">
      <div class="spread">
        <h3>
          <Text>{title}</Text>
        </h3>
        {mayCommit(staff) && (
          <Button
            kind="secondary"
            small
            aria-label={`${t.change}: ${title}`}
            aria-expanded={typed !== undefined}
            onClick={() => setTyped(typed === undefined ? decimalText(line.granted, unit.decimals) : undefined)}
          >
            {t.change}
          </Button>
        )}
      </div>
      <Facts
        items={[
          [tariffWords.line, money(line.granted, unit)],
          [tariffWords.receivable, money(line.receivable, unit)],
          [t.payable, money(line.payable, unit)],
        ]}
      />
      {typed !== undefined && (
        <Form onSubmit={submit}>
          <Field
            label={t.newLine}
            hint={t.newLineHint}
            inputMode="decimal"
            suffix={currency}
            value={typed}
            onValue={setTyped}
          />
          <ErrorNotice error={planner.error} />
          <Button type="submit" busy={planner.busy}>
            {t.next}
          </Button>
        </Form>
      )}
      {planner.sheet}
    </div>
  );
}

const Advice = ({ text, commands }: { text: string; commands: string[] }) => (
  <>
    <Notice tone="warning">{text}</Notice>
    {commands.map((command) => (
      <code key={command} class="console-command">
        syndic settlement {command}
      </code>
    ))}
  </>
);

/** Says why this member of staff cannot propose a tariff, if that is so. */
export function Hindrance({ terms }: { terms: Terms }) {
  const staff = useStaff();
  if (terms.currencies.length === 0)
    return <Advice text={t.noClearing} commands={['join CURRENCY --account ACCOUNT']} />;
  if (staff.protocol < TARIFF_PROTOCOL) {
    return <Advice text={t.oldProtocol(staff.protocol)} commands={['tariff', 'end-tariff', 'limit']} />;
  }
  return mayCommit(staff) ? null : <Notice>{mayEnd(staff) ? tariffWords.capped : w.officersOnly}</Notice>;
}

export const mayPropose = (staff: Staff, terms: Terms): boolean => mayCommit(staff) && terms.currencies.length > 0;

async function loadScreen(staff: Staff) {
  const terms = await loadTerms(staff);
  const [tariffs, lines] = await Promise.all([
    Promise.all(terms.tariffs.map(async (listed) => ({ listed, described: await describe(staff, listed) }))),
    Promise.all(terms.credit_lines.map(async (line) => ({ line, unit: await unitOf(line.currency) }))),
  ]);
  // Proposals wait for an answer, so they come first.
  tariffs.sort((left, right) => Number(!left.listed.proposed_by) - Number(!right.listed.proposed_by));
  return { terms, tariffs, lines };
}

export function PointsScreen() {
  const staff = useStaff();
  const found = useLoad(() => loadScreen(staff), [], REFRESH);
  const propose = (
    <a class="button button-secondary button-small" href="#/points/new">
      {tariffWords.propose}
    </a>
  );
  return (
    <Loaded of={found}>
      {({ terms, tariffs, lines }) => (
        <>
          <Section title={w.points} action={mayPropose(staff, terms) && propose}>
            <p class="muted">{t.intro}</p>
            <Hindrance terms={terms} />
            {tariffs.length === 0 && <Empty icon="swap" title={t.none} />}
            {tariffs.map(({ listed, described }) => (
              <Tariff
                key={[listed.from_asset, listed.to_asset, listed.proposed_by].join()}
                {...{ terms, listed, described }}
              />
            ))}
          </Section>
          {terms.currencies.length > 0 && (
            <Section title={t.lines}>
              <p class="muted">{lines.length > 0 ? t.linesIntro : t.alone}</p>
              {lines.map(({ line, unit }) => (
                <CreditLine key={`${line.currency} ${line.counterparty}`} {...{ terms, line, unit }} />
              ))}
            </Section>
          )}
        </>
      )}
    </Loaded>
  );
}
