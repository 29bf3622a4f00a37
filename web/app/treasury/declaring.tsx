// Asking what the rows of a file pay, and showing the saved answer.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../shared/hooks.ts';
import { Button, Checkbox, ErrorNotice, type Fact, Facts, Field, Notice, Select, Text } from '../shared/ui/index.ts';
import { declarationWords as t } from './declaration-words.ts';
import { DOUBTING_VERSION, hasIdentities, likelyDeclaration, needsPeriod, SOURCE_DEFAULT } from './file/declaration.ts';
import type { Declaration, DeclaredField, Reading } from './file/reader.ts';

type Kind = Declaration['kind'];

const FIELDS: Record<Kind, readonly DeclaredField[]> = {
  invoices: ['invoice', 'supplier', 'part', 'date'],
  periods: ['period', 'employee', 'part'],
  ids: [],
};
/** The elements of a pain.001 transaction that can say what it pays. */
const ELEMENTS = ['EndToEndId', 'RmtInf', 'Strd', 'ReqdExctnDt'];

export interface Declared {
  pays: Declaration | undefined;
  /** Its layout version. */
  version: number;
  /** For a source of periods without a column for them. It is never saved. */
  period: string;
}

interface Props extends Declared {
  /** The file as it reads without a declaration. */
  reading: Reading;
  headings: string[];
  /** What was saved when the file was chosen. */
  saved: Declaration | undefined;
  onChange: (change: Partial<Declared>) => void;
  onUpgrade: () => Promise<void>;
}

const canSplit = ({ employee, part }: Declaration): boolean => !!employee && !part;

function factsOf(pays: Declaration): Fact[] {
  const lengths: Partial<Record<string, string>> = t.lengths;
  const fields = FIELDS[pays.kind].map((name): Fact => {
    const { column = t.absent[name], pattern } = pays[name] ?? {};
    return [t.fields[name], <Text key={name}>{pattern ? t.withPattern(column, pattern) : column}</Text>];
  });
  return [
    [t.kind, t.kinds[pays.kind]],
    pays.kind === 'periods' && [t.source, <Text key="source">{pays.source}</Text>],
    ...fields,
    pays.length !== undefined && [t.length, lengths[pays.length] ?? pays.length],
    pays.split_by_account === true && [t.splitFact, t.splitValue],
  ];
}

function Fields({ pays, saved, reading, headings, onChange }: Props & { pays: Declaration }): JSX.Element {
  const set = (change: Partial<Declaration>): void => {
    const next = { ...pays, ...change };
    // The length is known only for the column with which it was saved or proposed.
    const known = [saved, ...reading.proposals].find((each) => next.period && each?.period?.column === next.period.column);
    const length = 'period' in change ? known?.length : next.length;
    onChange({ pays: { ...next, length, split_by_account: next.split_by_account && canSplit(next) } });
  };
  const [hadPattern] = useState(FIELDS[pays.kind].some((name) => pays[name]?.pattern));
  const columns = (headings.length > 0 ? headings : ELEMENTS).map((value) => ({ value, label: value.slice(0, 60) }));
  const choice = (name: DeclaredField) => (
    <Select
      key={name}
      label={t.fields[name]}
      value={pays[name]?.column ?? ''}
      options={[{ value: '', label: t.absent[name] }, ...columns]}
      onValue={(column) => set({ [name]: column ? { column } : null })}
    />
  );
  const pattern = (name: DeclaredField) => {
    const field = pays[name];
    const onValue = (text: string): void => set({ [name]: { ...field, pattern: text || null } });
    return field && <Field key={name} label={t.pattern(t.fields[name])} value={field.pattern ?? ''} onValue={onValue} />;
  };
  return (
    <>
      {pays.kind === 'periods' && (
        <Field
          label={t.source}
          hint={t.sourceHint}
          maxLength={64}
          value={pays.source ?? ''}
          onValue={(source) => set({ source })}
        />
      )}
      <div class="grid">{FIELDS[pays.kind].map(choice)}</div>
      {canSplit(pays) && (
        <Checkbox
          label={t.split}
          checked={pays.split_by_account ?? false}
          onValue={(isSplit) => set({ split_by_account: isSplit })}
        />
      )}
      {FIELDS[pays.kind].some((name) => pays[name]) && (
        <details open={hadPattern}>
          <summary>{t.patterns}</summary>
          <div class="grid">{FIELDS[pays.kind].map(pattern)}</div>
          <p class="muted small">{t.patternHint}</p>
        </details>
      )}
    </>
  );
}

function Question(props: Props): JSX.Element {
  const { pays, saved, reading, onChange } = props;
  const choose = (kind: Kind | ''): void => {
    if (kind === '') return onChange({ pays: undefined });
    const known = [saved, ...reading.proposals].find((each) => each?.kind === kind);
    onChange({ pays: known ?? { kind, source: kind === 'periods' ? SOURCE_DEFAULT : null } });
  };
  const isProposed = !saved && pays !== undefined && pays === likelyDeclaration(reading);
  return (
    <>
      {hasIdentities(saved) && <Notice tone="warning">{t.changeRule}</Notice>}
      <Select
        label={t.kind}
        hint={pays && t.rules[pays.kind]}
        value={pays?.kind ?? ''}
        options={(Object.keys(t.kinds) as (Kind | '')[]).map((value) => ({ value, label: t.kinds[value] }))}
        onValue={choose}
      />
      {!pays && <Notice tone="warning">{t.rules['']}</Notice>}
      {hasIdentities(pays) && <Fields key={pays.kind} {...props} pays={pays} />}
      {pays && <p class="muted small">{isProposed ? `${t.proposed} ${t.willBeSaved}` : t.willBeSaved}</p>}
    </>
  );
}

export function Declaring(props: Props): JSX.Element {
  const { pays, version, period, saved, reading, onChange, onUpgrade } = props;
  const upgrade = useAction(onUpgrade);
  const [isChanging, setIsChanging] = useState(false);
  const likely = likelyDeclaration(reading);
  return (
    <section class="card stack">
      <h3>{t.title}</h3>
      {saved && !isChanging ? (
        <>
          <Facts items={factsOf(saved)} />
          <p class="muted small">
            {t.saved} {saved.kind === 'periods' && t.sourceHint}
          </p>
          {hasIdentities(saved) && likely && likely.kind !== saved.kind && <Notice tone="warning">{t.seemsOther}</Notice>}
          <Button kind="secondary" small onClick={() => setIsChanging(true)}>
            {t.change}
          </Button>
        </>
      ) : (
        <Question {...props} />
      )}
      {hasIdentities(pays) && version < DOUBTING_VERSION && (
        <>
          <Notice>{t.upgradeRule}</Notice>
          <ErrorNotice error={upgrade.error} />
          <Button kind="secondary" small busy={upgrade.busy} onClick={() => upgrade.run()}>
            {t.upgrade}
          </Button>
        </>
      )}
      {needsPeriod(pays) && (
        <Field label={t.period} hint={t.periodHint} value={period} onValue={(text) => onChange({ period: text })} />
      )}
    </section>
  );
}
