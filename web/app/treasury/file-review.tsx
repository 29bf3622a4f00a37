// The node's review of a stored file, which its clerk and each approver see.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { isNotFound } from '../shared/errors.ts';
import { count, dateTime } from '../shared/format.ts';
import type { Load } from '../shared/hooks.ts';
import { ErrorNotice, Loading, Text } from '../shared/ui/index.ts';
import { fileWords } from './file-words.ts';
import { type Labels, loadLabels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { reviewWords as t } from './review-words.ts';
import type { Session } from './session.ts';
import { changesOf, countsText, remarkOf, type RowState, StateBadge, STATES } from './verdicts.tsx';
import { words } from './words.ts';

type Page = Api['FileReview'];

export interface FileReview {
  payout: string;
  pages: Page[];
  labels: Labels;
}

const rowsOf = ({ rows, new_rows: plain = [] }: Page): Api['ReviewedRow'][] => [...rows, ...plain];

async function loadReview(session: Session, payout: string, request?: string): Promise<FileReview | undefined> {
  const { client, account } = session;
  const pages: Page[] = [];
  let after: string | undefined;
  do {
    const query = { payer: account, payout, request, after };
    const page: Page | undefined = await client.get('/v1/stored-files/review', { query }).catch((error: unknown) => {
      // An older node has no such route.
      if (isNotFound(error) && pages.length === 0) return undefined;
      throw error;
    });
    if (!page) return undefined;
    pages.push(page);
    after = page.next;
  } while (after !== undefined);
  const assets = pages
    .flatMap(rowsOf)
    .flatMap(({ values, before, check }) => [values, before, check?.payment].flatMap((each) => each?.asset ?? []));
  return { payout, pages, labels: await loadLabels(assets) };
}

/** `request` is the reference of the approval request, whose cancellations say which files are replaced. */
export async function loadReviews(session: Session, payouts: readonly string[], request?: string): Promise<FileReview[]> {
  const reviews: FileReview[] = [];
  for (const payout of payouts) {
    const review = await loadReview(session, payout, request);
    if (review) reviews.push(review);
  }
  return reviews;
}

function detailOf({ values, before, check }: Api['ReviewedRow'], labels: Labels): string {
  const changes = before ? changesOf(before, values, labels) : [];
  const twin = check?.row === undefined ? undefined : check.row + 1;
  const remark = remarkOf(check, { labels, twin, showsChanges: changes.length > 0 });
  return [check?.status === 'cancelled' && fileWords.notes.cancelled, ...changes, remark].filter(Boolean).join(' ');
}

function Card({ review: { pages, labels }, subject }: { review: FileReview; subject: string | undefined }): JSX.Element {
  const countOf = (state: RowState): number =>
    pages.reduce((sum, { counts }) => sum + counts[state === 'in-question' ? 'in_question' : state], 0);
  const all = pages.flatMap(rowsOf);
  // An unchanged row comes only with a warning.
  const listed = STATES.filter((state) => state !== 'paid' && state !== 'waiting');
  const rows = listed.flatMap((state) => all.filter((row) => row.state === state));
  const isNews = (state: RowState): boolean => listed.some((each) => each === state) && state !== 'unchanged';
  const counted = STATES.filter(isNews).reduce((sum, state) => sum + countOf(state), 0);
  const unlisted = counted - rows.filter(({ state }) => isNews(state)).length;
  return (
    <section class="card stack">
      <h3>{t.title}</h3>
      {subject && <Text>{subject}</Text>}
      <p>{countsText(countOf)}</p>
      {pages[0]?.replaces.map(({ payout, due }) => (
        <a key={payout} href={`#/file/${payout}`}>
          {t.comparedWith(due === '0' ? words.onApproval : dateTime(due))}
        </a>
      ))}
      {rows.length > 0 && (
        <PagedTable
          label={subject ? `${t.title} ${subject}` : t.title}
          rows={rows}
          columns={[
            {
              heading: rows.some(({ values }) => values.number ?? values.name) ? t.paysFor : words.orderId,
              cell: ({ values }) => (
                <>
                  <Text>{[values.number ?? values.order, values.name].filter(Boolean).join(' ')}</Text>
                  <div class="muted">{values.account}</div>
                </>
              ),
            },
            { heading: words.amount, isNumber: true, cell: ({ values }) => labels.money(values.amount, values.asset) },
            {
              heading: words.status,
              cell: (row) => (
                <>
                  <StateBadge state={row.state} /> {detailOf(row, labels)}
                </>
              ),
            },
          ]}
        />
      )}
      {unlisted > 0 && <p class="muted small">{t.unlisted(count(unlisted))}</p>}
    </section>
  );
}

interface Props {
  of: Load<FileReview[]>;
  /** Names a file, if there are several. */
  subjectOf?: (payout: string) => string | undefined;
}

export function FileReviews({ of: { data = [], error, loading, reload }, subjectOf }: Props): JSX.Element {
  if (loading) return <Loading />;
  if (error) {
    return (
      <section class="card stack">
        <h3>{t.title}</h3>
        <p>{t.failed}</p>
        <ErrorNotice error={error} onRetry={reload} />
      </section>
    );
  }
  return (
    <>
      {data.map((review) => (
        <Card key={review.payout} review={review} subject={data.length > 1 ? subjectOf?.(review.payout) : undefined} />
      ))}
    </>
  );
}
