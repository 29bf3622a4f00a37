// Completes the counter refunds and voids that a reload or a lost answer interrupted, and says what to hand back.
import { useEffect, useState } from 'preact/hooks';
import { money } from '../shared/format.ts';
import { useAction, useLoad, useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Facts, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { abandoned, type Amendment, forgetAmendment, loadAmendments } from './amendments.ts';
import { amend, OvertakenError } from './bank-copy.ts';
import { newNonce } from './sale.ts';
import type { Till } from './session.ts';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    refund: 'Interrupted refund',
    void: 'Interrupted void',
    owed: 'It is now recorded. Give this back to the customer, unless you already have.',
    complete: 'It is now recorded. There is nothing to hand back.',
    settled: 'Mark as settled',
  },
  {
    refund: '中断的退款',
    void: '中断的作废',
    owed: '现已登记。如尚未退还，请将以上款项退还顾客。',
    complete: '现已登记，无需另行退款。',
    settled: '标记为已处理',
  },
);

/** For a screen that amends a sale. Unless it ends with `finish`, `Interrupted` takes over. */
export function useAmendment(till: Till, onDone: () => void) {
  const [nonce] = useState(newNonce);
  useEffect(() => () => abandoned.set(abandoned.value + 1), []);
  return { nonce, finish: (): void => void forgetAmendment(till, nonce).finally(onDone) };
}

interface Props {
  till: Till;
  onRecorded: () => void;
}

function Resumed({ till, amendment, onRecorded, onSettled }: Props & { amendment: Amendment; onSettled: () => void }) {
  const { nonce, seen, refunds, isVoid } = amendment;
  const recorded = useLoad(async () => {
    await amend(till, amendment);
    onRecorded();
    return refunds;
  }, []);
  const settle = useAction(() => forgetAmendment(till, nonce).then(onSettled));
  return (
    <section class="card stack till-narrow">
      <h2>
        {isVoid ? t.void : t.refund} · {words.sale} <Text>{seen.sale.number}</Text>
      </h2>
      <Loaded of={recorded}>
        {(items) => (
          <>
            <Facts items={items.map(({ tender, amount }) => [tenderNames[tender], money(amount, seen.sale.unit)])} />
            <Notice tone="warning">{items.length > 0 ? t.owed : t.complete}</Notice>
          </>
        )}
      </Loaded>
      <ErrorNotice error={settle.error} />
      {(recorded.data !== undefined || recorded.error instanceof OvertakenError) && (
        <Button kind="primary" block onClick={() => settle.run()}>
          {t.settled}
        </Button>
      )}
    </section>
  );
}

export function Interrupted(props: Props) {
  const { data = [], error, reload } = useLoad(() => loadAmendments(props.till), [useObservable(abandoned)]);
  return (
    <>
      <ErrorNotice error={error} />
      {data.map((each) => (
        <Resumed key={each.nonce} {...props} amendment={each} onSettled={reload} />
      ))}
    </>
  );
}
