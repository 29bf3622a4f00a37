// The confirmation before every signature: what will happen, and whether it happens now.
import type { Instruction } from '@syndic/sdk';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { errorText, UserError } from '../shared/errors.ts';
import { useAction, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { useReview } from '../shared/review.ts';
import { Findings } from '../shared/ui/findings.tsx';
import { Checkbox, ConfirmSheet, Facts, Notice, Text, toast } from '../shared/ui/index.ts';
import { type Effect, effectsOf, requireNoObstacle } from './effects.ts';
import { NameAfter } from './names.tsx';
import { carryOut, type Plan, requireNew } from './plans.ts';
import { useStaff } from './session.ts';
import { w } from './words.ts';

export const timing = defineMessages(
  {
    now: 'This takes effect at once.',
    paysNow: 'The money moves at once.',
    later: 'Nothing changes until a second officer approves.',
  },
  { now: '确认后立即生效。', paysNow: '确认后资金立即划转。', later: '另一位主管复核通过前，不会产生任何变动。' },
);

const t = defineMessages(
  {
    send: 'Send for approval',
    done: 'Done',
    unchecked: 'Confirm the check above first.',
    unexplained: 'The console cannot show everything that this does, so it does not sign it. Try again.',
  },
  {
    send: '提交复核',
    done: '已完成',
    unchecked: '请先勾选上方的核实事项。',
    unexplained: '工作台无法完整显示此操作的内容，因此不予签名，请重试。',
  },
);

export const timingNow = (effects: Effect[]): string =>
  effects.some(({ amount }) => amount !== undefined) ? timing.paysNow : timing.now;

export function EffectList({ effects }: { effects: Effect[] }) {
  return (
    <>
      {effects.map(({ title, amount, account, facts, warning }, index) => (
        <div key={index} class="console-effect">
          <p class="spread">
            <strong>{title}</strong>
            {amount && <strong>{amount}</strong>}
          </p>
          <Facts
            items={facts.map(([label, value]) => [
              label,
              <>
                <Text>{value}</Text>
                {value === account && <NameAfter account={value} shown={facts.map(([, each]) => each)} />}
              </>,
            ])}
          />
          {warning && (
            <Notice tone="warning">
              <Text>{warning}</Text>
            </Notice>
          )}
        </div>
      ))}
    </>
  );
}

/** A stopped pay-out can only end in a credit, so no officer may close its account first. */
const BINDING_FINDINGS = ['closure_strands_pay_out'];

interface SignSheetProps {
  title: string;
  confirm: string;
  effects: Effect[];
  /** What the signature executes or approves, for the node's review. */
  instructions: readonly Instruction[];
  /** When it takes effect. */
  when: string;
  check?: string;
  danger?: boolean;
  children?: ComponentChildren;
  /** Receives the time at which the confirmation opened. */
  onSign: (since: number) => Promise<void>;
  onClose: () => void;
}

export function SignSheet({ effects, instructions, when, check: extra, children, onSign, ...sheet }: SignSheetProps) {
  const [since] = useState(() => Date.now());
  const review = useReview(useStaff().client, { instructions }, BINDING_FINDINGS);
  const [checked, setChecked] = useState<number[]>([]);
  const checks = effects.flatMap(({ check }) => check ?? []).concat(extra ?? []);
  const sign = useAction(async () => {
    if (checks.some((_, index) => !checked.includes(index))) throw new UserError(t.unchecked);
    await review.check();
    await onSign(since);
  });
  const tick = (index: number, isOn: boolean): void => {
    sign.clear();
    setChecked((old) => (isOn ? [...old, index] : old.filter((other) => other !== index)));
  };
  return (
    <ConfirmSheet {...sheet} busy={sign.busy} error={sign.error} onConfirm={() => sign.run()}>
      {children}
      <EffectList effects={effects} />
      <Findings review={review} />
      <Notice>{when}</Notice>
      {checks.map((check, index) => (
        <Checkbox key={index} label={check} checked={checked.includes(index)} onValue={(isOn) => tick(index, isOn)} />
      ))}
    </ConfirmSheet>
  );
}

export interface Wording {
  /** The title, and the label of the button if one person suffices. */
  verb: string;
  danger?: boolean;
  intro?: ComponentChildren;
}

export interface Planner {
  /** Makes the plan, and opens its confirmation. */
  start: (wording: Wording, make: () => Plan | Promise<Plan>) => void;
  busy: boolean;
  error?: unknown;
  clear: () => void;
  /** The confirmation, while it is open. */
  sheet: ComponentChildren;
}

export function usePlanner(onDone: () => void): Planner {
  const staff = useStaff();
  const [, go] = useRoute();
  const [shown, setShown] = useState<{ wording: Wording; plan: Plan; effects: Effect[] }>();
  const prepare = useAction(async (wording: Wording, make: () => Plan | Promise<Plan>) => {
    const plan = await make();
    if (plan.approvals && staff.role !== 'officer') throw new UserError(w.officersOnly);
    const [{ effects, isComplete }] = await Promise.all([
      effectsOf(staff, plan.instructions),
      requireNew(staff, plan.approvals),
    ]);
    if (!isComplete) throw new UserError(t.unexplained);
    requireNoObstacle(effects);
    setShown({ wording, plan, effects });
  });
  const sign = async (plan: Plan, since: number): Promise<void> => {
    const { route } = await carryOut(staff, plan, since);
    const failure = await plan.after?.().then(() => undefined, errorText);
    setShown(undefined);
    if (!plan.approvals) toast(failure ?? t.done);
    onDone();
    if (route !== undefined) go(route);
  };
  const sheet = shown && (
    <SignSheet
      title={shown.wording.verb}
      confirm={shown.plan.approvals ? t.send : shown.wording.verb}
      danger={shown.wording.danger}
      effects={shown.effects}
      instructions={shown.plan.instructions}
      check={shown.plan.check}
      when={shown.plan.approvals ? timing.later : timingNow(shown.effects)}
      onSign={(since) => sign(shown.plan, since)}
      onClose={() => setShown(undefined)}
    >
      {shown.plan.warning && <Notice tone="warning">{shown.plan.warning}</Notice>}
      {shown.wording.intro}
    </SignSheet>
  );
  return { start: prepare.run, busy: prepare.busy, error: prepare.error, clear: prepare.clear, sheet };
}
