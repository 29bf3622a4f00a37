// Choosing a payment file, and saying how it is to be read.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useAction, useElementId, useLatest, useLoad } from '../shared/hooks.ts';
import { language } from '../shared/i18n.ts';
import { cached, ledgerNow } from '../shared/ledger.ts';
import {
  Button,
  Checkbox,
  ErrorNotice,
  Field,
  Form,
  Icon,
  Loaded,
  Loading,
  Notice,
  Select,
  Text,
} from '../shared/ui/index.ts';
import { declarationWords } from './declaration-words.ts';
import { type Declared, Declaring } from './declaring.tsx';
import { fileWords as t } from './file-words.ts';
import { readWithAccounts } from './file/accounts.ts';
import {
  DOUBTING_VERSION,
  hasIdentities,
  likelyDeclaration,
  needsPeriod,
  saveDeclaration,
  savedDeclaration,
  SOURCE_DEFAULT,
} from './file/declaration.ts';
import { identifiedOrders } from './file/identities.ts';
import {
  BYTES_MAX,
  type Declaration,
  doubtTexts,
  faultText,
  isContradiction,
  isDeclaration,
  type PaymentFile,
  readFile,
  type Reading,
  type ReadOptions,
  type Role,
} from './file/reader.ts';
import readerUrl from './file/reader.wasm';
import { faults } from './file/words.ts';
import { PagedTable } from './paged-table.tsx';
import { Preview } from './preview.tsx';
import { type Session, useTreasury } from './session.ts';
import { fits } from './wire.ts';
import { words } from './words.ts';

const RUN_BYTES_MAX = 35;
const MAIN: readonly Role[] = ['id', 'payee', 'amount'];

interface Draft extends Declared {
  file: PaymentFile;
  /** What the file says before the user has chosen anything. */
  inferred: Reading;
  options: ReadOptions;
  /** What this browser knew of the source when the file was chosen. */
  saved: Declaration | undefined;
  run: string;
  /** For the rows without a date. */
  date: string;
  uniqueReferences: boolean;
}

interface DraftProps {
  draft: Draft;
  onDraft: (draft: Draft) => void;
}

const readers = new Map<string, Promise<WebAssembly.Module>>();

const loadReader = (): Promise<WebAssembly.Module> =>
  cached(readers, readerUrl, async () => {
    try {
      return await WebAssembly.compile(await (await fetch(new URL(readerUrl, import.meta.url))).arrayBuffer());
    } catch {
      throw new UserError(faults.noReader);
    }
  });

function today(): string {
  const now = new Date(ledgerNow());
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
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

const headingsOf = ({ headings }: Reading): string[] => [...new Set(headings.slice(0, 1024))].filter(Boolean);

function Settings({ draft, onDraft }: DraftProps): JSX.Element {
  const { account } = useTreasury();
  const { file, inferred, options, pays, version, period, saved } = draft;
  // One column can change what is inferred for the others. The last reading stays until the next is there.
  const reread = async () => options.columns && readFile(file, { ...options, asset: undefined });
  const reading = useLatest(useLoad(reread, [options.columns]).data) ?? inferred;
  return (
    <>
      <Declaring
        {...{ pays, version, period, saved, reading }}
        headings={headingsOf(reading)}
        onChange={(change) => onDraft({ ...draft, ...change, version: 'pays' in change ? DOUBTING_VERSION : version })}
        onUpgrade={async () => {
          await saveDeclaration(account, inferred, { pays, version: DOUBTING_VERSION });
          onDraft({ ...draft, version: DOUBTING_VERSION });
        }}
      />
      {inferred.headings.length > 0 && <TableSettings draft={draft} onDraft={onDraft} reading={reading} />}
    </>
  );
}

function TableSettings({ draft, onDraft, reading }: DraftProps & { reading: Reading }): JSX.Element {
  const { balances } = useTreasury();
  const { options } = draft;
  const set = (change: Partial<ReadOptions>): void => onDraft({ ...draft, options: { ...options, ...change } });
  const columns = { ...reading.columns, ...options.columns };
  const headings = headingsOf(reading);
  const choice = (role: Role) => (
    <Select
      key={role}
      label={t.columns[role]}
      value={columns[role] ?? ''}
      options={[{ value: '', label: t.notInFile }, ...headings.map((value) => ({ value, label: value.slice(0, 60) }))]}
      onValue={(heading) => set({ columns: { ...options.columns, [role]: heading || null } })}
    />
  );
  return (
    <>
      {!columns.asset && !reading.asset && (
        <Select
          label={words.currency}
          value={options.asset ?? ''}
          options={balances.map(({ asset }) => ({ value: asset, label: asset }))}
          onValue={(asset) => set({ asset })}
        />
      )}
      <Field
        label={words.payOn}
        type="date"
        hint={t.dateHint}
        value={draft.date}
        onValue={(date) => onDraft({ ...draft, date })}
      />
      <section class="card stack">
        <h3>{t.columnsTitle}</h3>
        <p class="muted small">{hasIdentities(draft.pays) ? t.declaredColumnsHint : t.columnsHint}</p>
        <div class="grid">{MAIN.map(choice)}</div>
        <details>
          <summary>{t.allColumns}</summary>
          <div class="grid">
            {(Object.keys(t.columns) as Role[]).filter((role) => !MAIN.includes(role)).map(choice)}
            <Select
              label={t.dateOrder}
              value={options.dateOrder ?? ''}
              options={Object.entries(t.dateOrders).map(([value, label]) => ({ value, label }))}
              onValue={(order) => set({ dateOrder: order || undefined })}
            />
          </div>
        </details>
      </section>
    </>
  );
}

async function understand({ client, account: payer, balances }: Session, draft: Draft) {
  const { file, options, date, pays, version } = draft;
  const period = needsPeriod(pays) ? draft.period.trim() : undefined;
  const { reading, directory } = await readWithAccounts(client, file, { ...options, pays, version, period });
  if (reading.refusal && /^(declaration|period_)/.test(reading.refusal.code)) {
    throw new UserError(faultText(reading.refusal));
  }
  await saveDeclaration(payer, draft.inferred, { pays, version });
  const columns = { ...reading.columns, ...options.columns };
  const required = MAIN.filter((role) => role !== 'id' || !hasIdentities(pays));
  if (reading.columns.amount && required.some((role) => !columns[role])) throw new UserError(t.needsColumns);
  const entries = reading.entries.map((entry) => ({ ...entry, date: entry.date || date }));
  const decimals = new Map(balances.map((each) => [each.asset, each.decimals]));
  const known = { payer, decimals, directory, now: ledgerNow(), pays, version };
  return { reading, ...(await identifiedOrders(client, { ...reading, entries }, known)) };
}

/** A box for each column or title that contradicts the rows, or that the user has chosen to ignore. */
function Contradictions({ draft, onDraft, reading }: DraftProps & { reading: Reading }): JSX.Element {
  const { ignore = [], ignoreTitles } = draft.options;
  // The empty heading stands for the titles.
  const ignored = ignoreTitles ? [...ignore, ''] : ignore;
  const found = reading.faults.concat(reading.refusal ?? []).filter(isContradiction);
  const toggle = (heading: string, isIgnored: boolean): void => {
    const next = isIgnored ? [...ignored, heading] : ignored.filter((each) => each !== heading);
    onDraft({ ...draft, options: { ...draft.options, ignore: next.filter(Boolean), ignoreTitles: next.includes('') } });
  };
  return (
    <>
      {found.length > 0 && <p>{t.contradictionHint}</p>}
      {[...new Set([...ignored, ...found.map(({ column }) => column)])].map((heading) => (
        <Checkbox
          key={heading}
          label={<Text>{heading ? t.ignoreColumn(heading) : t.ignoreTitles}</Text>}
          checked={ignored.includes(heading)}
          onValue={(isIgnored) => toggle(heading, isIgnored)}
        />
      ))}
    </>
  );
}

function Understood({ draft, onDraft }: DraftProps): JSX.Element {
  const treasury = useTreasury();
  const loaded = useLoad(() => understand(treasury, draft), [draft, language()]);
  const content = ({ reading, orders, faults: bad, isSupported, isEnforced }: Awaited<ReturnType<typeof understand>>) => {
    const { unusedColumns, warnings, refusal, messageId } = reading;
    const run = draft.run.trim();
    const isUnique = draft.uniqueReferences && !hasIdentities(draft.pays);
    const options = {
      run_is_generated: run === messageId,
      unique_references: isUnique,
      ...(isSupported && { ids_may_be_generated: reading.idsMayBeGenerated && !isUnique }),
    };
    const isDeclared = orders.some(({ identity }) => identity);
    const layout = isDeclared ? { version: draft.version, source: draft.pays?.source ?? undefined } : undefined;
    const others = warnings.filter((warning) => !warning.includes('(BtchBookg)'));
    return (
      <>
        {unusedColumns.length > 0 && (
          <p class="muted small">
            <Text>{t.unused(unusedColumns.join(', '))}</Text>
          </p>
        )}
        {[...others, ...doubtTexts(reading.doubts)].map((warning) => (
          <Notice key={warning} tone="warning">
            <Text>{warning}</Text>
          </Notice>
        ))}
        {hasIdentities(draft.pays) && !isEnforced && <Notice tone="warning">{declarationWords.onlyChecked}</Notice>}
        {bad.length > 0 && (
          <>
            <Notice tone="danger">{refusal ? t.badFile : t.badRows(bad.length)}</Notice>
            <PagedTable
              label={t.problem}
              rows={bad}
              columns={[
                { heading: t.line, cell: ({ line }) => line || '' },
                { heading: t.problem, cell: ({ reason }) => <Text>{reason}</Text> },
              ]}
            />
          </>
        )}
        <Contradictions draft={draft} onDraft={onDraft} reading={reading} />
        {bad.length === 0 && (
          <Preview {...{ run, orders, layout, options, isEnforced }} asksBatchBooking={others.length < warnings.length} />
        )}
      </>
    );
  };
  return (
    <section class="card stack">
      <h3>{t.understood}</h3>
      <Loaded of={loaded}>{content}</Loaded>
    </section>
  );
}

export function Upload(): JSX.Element {
  const { account, balances } = useTreasury();
  const [draft, setDraft] = useState<Draft>();
  const [isChecked, setIsChecked] = useState(false);
  const check = useAction((current: Draft) => {
    const run = current.run.trim();
    if (run === '' || !fits(run, RUN_BYTES_MAX)) throw new UserError(t.runInvalid);
    // A copy is checked anew.
    setDraft({ ...current });
    setIsChecked(true);
  });
  const edit = (next: Draft | undefined): void => {
    setDraft(next);
    setIsChecked(false);
    check.clear();
  };
  const read = useAction(async (chosen: File) => {
    edit(undefined);
    if (chosen.size > BYTES_MAX) throw new UserError(faults.codes.too_large);
    const file = { reader: await loadReader(), bytes: new Uint8Array(await chosen.arrayBuffer()) };
    if (isDeclaration(file.bytes)) throw new UserError(faults.layout);
    const options = { payer: account, today: today(), source: SOURCE_DEFAULT };
    const inferred = await readFile(file, options);
    if (inferred.refusal && inferred.headings.length === 0) throw new UserError(faultText(inferred.refusal));
    // A corrected table keeps its run. A message has its own.
    const kept = inferred.messageId === null && draft?.inferred.messageId === null ? draft : undefined;
    const { run = inferred.messageId ?? '', date = '', uniqueReferences = false } = kept ?? {};
    const asset = kept?.options.asset ?? balances[0]?.asset;
    const { pays: saved, version = DOUBTING_VERSION } = (await savedDeclaration(account, inferred)) ?? {};
    const declared = { saved, pays: saved ?? likelyDeclaration(inferred), version, period: '' };
    edit({ file, inferred, options: { ...options, asset }, run, date, uniqueReferences, ...declared });
  });
  return (
    <>
      <h2>{t.upload}</h2>
      <FilePicker onFile={read.run} />
      {read.busy && <Loading />}
      <ErrorNotice error={read.error} />
      {draft && (
        <Form onSubmit={() => check.run(draft)}>
          <Field label={words.run} hint={t.runHint} value={draft.run} onValue={(run) => edit({ ...draft, run })} />
          <Settings draft={draft} onDraft={edit} />
          {!hasIdentities(draft.pays) && (
            <Checkbox
              label={t.uniqueReferences}
              checked={draft.uniqueReferences}
              onValue={(uniqueReferences) => edit({ ...draft, uniqueReferences })}
            />
          )}
          <ErrorNotice error={check.error} />
          <Button type="submit" kind={isChecked ? 'secondary' : 'primary'} block>
            {t.check}
          </Button>
        </Form>
      )}
      {draft && isChecked && <Understood draft={draft} onDraft={setDraft} />}
    </>
  );
}
