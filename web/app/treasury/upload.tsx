// Choosing a payment file, and saying how it is to be read.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useAction, useElementId } from '../shared/hooks.ts';
import { Button, ErrorNotice, Field, Form, Icon, Select, Text } from '../shared/ui/index.ts';
import { fileWords as t } from './file-words.ts';
import { type Entries, entriesOf, statedAsset } from './file/entries.ts';
import { isXml, type Message, messageOf } from './file/pain.ts';
import {
  BYTES_MAX,
  type Column,
  COLUMNS,
  inferLayout,
  type Layout,
  type Table,
  tableOf,
  textOf,
} from './file/table.ts';
import { faults } from './file/words.ts';
import { Preview } from './preview.tsx';
import { useTreasury } from './session.ts';
import { fits } from './wire.ts';
import { words } from './words.ts';

const RUN_BYTES_MAX = 35;
const REQUIRED: readonly Column[] = ['id', 'payee', 'amount'];

interface Draft {
  source: { table: Table } | { message: Message };
  layout: Layout;
  run: string;
  asset: string;
  /** For the rows without a date. */
  date: string;
}

/** The shared file field gives only text, and the encoding has to be found from the bytes. */
function FilePicker({ onFile }: { onFile: (file: File) => void }): JSX.Element {
  const id = useElementId();
  const [name, setName] = useState('');
  const choose = (input: HTMLInputElement): void => {
    const file = input.files?.[0];
    if (!file) return;
    setName(file.name);
    onFile(file);
    // The corrected file can then be chosen again.
    input.value = '';
  };
  return (
    <div class="field">
      <label for={id}>{t.file}</label>
      <div class="input file-input">
        <Icon name="plus" />
        <Text>{name || t.choose}</Text>
        <input id={id} type="file" aria-describedby={`${id}-hint`} onChange={(event) => choose(event.currentTarget)} />
      </div>
      <div id={`${id}-hint`} class="muted small">
        {t.formats}
      </div>
    </div>
  );
}

interface ColumnsProps {
  table: Table;
  layout: Layout;
  onLayout: (layout: Layout) => void;
}

function Columns({ table, layout, onLayout }: ColumnsProps): JSX.Element {
  const headings = table.headings.slice(0, 1024).map((heading) => heading.slice(0, 60));
  const options = headings.map((label, place) => ({ value: String(place), label })).filter(({ label }) => label);
  const unused = options.filter(({ value }) => !Object.values(layout).includes(Number(value)));
  const choice = (column: Column) => (
    <Select
      key={column}
      label={t.columns[column]}
      value={String(layout[column] ?? '')}
      options={[{ value: '', label: t.notInFile }, ...options]}
      onValue={(place) => onLayout({ ...layout, [column]: place === '' ? undefined : Number(place) })}
    />
  );
  return (
    <section class="card stack">
      <h3>{t.columnsTitle}</h3>
      <p class="muted small">{t.columnsHint}</p>
      <div class="grid">{REQUIRED.map(choice)}</div>
      <details>
        <summary>{t.allColumns}</summary>
        <div class="grid">{COLUMNS.filter((column) => !REQUIRED.includes(column)).map(choice)}</div>
      </details>
      {unused.length > 0 && (
        <p class="muted small">
          <Text>{t.unused(unused.map(({ label }) => label).join(', '))}</Text>
        </p>
      )}
    </section>
  );
}

function entriesOfDraft({ source, layout, asset, date }: Draft): Entries {
  if ('message' in source) return { entries: source.message.entries, faults: [] };
  if (REQUIRED.some((column) => layout[column] === undefined)) throw new UserError(t.needsColumns);
  const read = entriesOf(source.table, layout, asset);
  return { ...read, entries: read.entries.map((entry) => ({ ...entry, date: entry.date || date })) };
}

export function Upload(): JSX.Element {
  const { balances } = useTreasury();
  const [draft, setDraft] = useState<Draft>();
  const [checked, setChecked] = useState<{ run: string; file: Entries }>();
  const check = useAction((current: Draft) => {
    const run = current.run.trim();
    setChecked(undefined);
    if (run === '' || !fits(run, RUN_BYTES_MAX)) throw new UserError(t.runInvalid);
    setChecked({ run, file: entriesOfDraft(current) });
  });
  const edit = (next: Draft | undefined): void => {
    setDraft(next);
    setChecked(undefined);
    check.clear();
  };
  const read = useAction(async (file: File) => {
    // A corrected table keeps its run. A message has its own.
    const kept = draft && 'table' in draft.source ? draft : { run: '', date: '', asset: balances[0]?.asset ?? '' };
    edit(undefined);
    if (file.size > BYTES_MAX) throw new UserError(faults.tooLarge);
    const text = textOf(new Uint8Array(await file.arrayBuffer()));
    if (isXml(text)) {
      const message = messageOf(text);
      return edit({ source: { message }, layout: {}, run: message.id, asset: '', date: '' });
    }
    const table = tableOf(text);
    const layout = inferLayout(table);
    edit({ ...kept, source: { table }, layout, asset: statedAsset(table, layout) ?? kept.asset });
  });
  const form = (current: Draft) => {
    const { source, layout, run, asset, date } = current;
    const set = (change: Partial<Draft>): void => edit({ ...current, ...change });
    const assets = [...new Set([asset, ...balances.map((each) => each.asset)])].map((value) => ({
      value,
      label: value,
    }));
    return (
      <Form onSubmit={() => check.run(current)}>
        <Field label={words.run} hint={t.runHint} value={run} onValue={(value) => set({ run: value })} />
        {'table' in source && (
          <>
            {layout.asset === undefined && (
              <Select
                label={words.currency}
                value={asset}
                options={assets}
                onValue={(value) => set({ asset: value })}
              />
            )}
            <Field
              label={words.payOn}
              type="date"
              hint={t.dateHint}
              value={date}
              onValue={(value) => set({ date: value })}
            />
            <Columns table={source.table} layout={layout} onLayout={(value) => set({ layout: value })} />
          </>
        )}
        <ErrorNotice error={check.error} />
        <Button type="submit" kind={checked ? 'secondary' : 'primary'} block>
          {t.check}
        </Button>
      </Form>
    );
  };
  const asksBatchBooking = draft !== undefined && 'message' in draft.source && draft.source.message.asksBatchBooking;
  return (
    <>
      <h2>{t.upload}</h2>
      <FilePicker onFile={read.run} />
      <ErrorNotice error={read.error} />
      {draft && form(draft)}
      {checked && <Preview {...checked} asksBatchBooking={asksBatchBooking} />}
    </>
  );
}
