import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { count } from '../shared/format.ts';
import { common } from '../shared/i18n.ts';
import { Button } from '../shared/ui/index.ts';

const PAGE = 100;

interface Props<T> {
  label: string;
  rows: readonly T[];
  columns: readonly { heading: string; isNumber?: boolean; cell: (row: T) => ComponentChildren }[];
}

/** The items that are shown so far, and the button for more. */
export function usePaging<T>(items: readonly T[], first = PAGE): [T[], JSX.Element | false] {
  const [shown, setShown] = useState(first);
  const more = items.length > shown && (
    <Button kind="quiet" onClick={() => setShown(shown * 2)}>
      {common.more} ({count(items.length - shown)})
    </Button>
  );
  return [items.slice(0, shown), more];
}

/** A table that shows its rows a page at a time. */
export function PagedTable<T>({ label, rows, columns }: Props<T>): JSX.Element {
  const [shown, more] = usePaging(rows);
  return (
    <>
      <div class="scroll" tabIndex={0} role="group" aria-label={label}>
        <table class="table">
          <thead>
            <tr>
              {columns.map(({ heading, isNumber }) => (
                <th key={heading} scope="col" class={isNumber ? 'number' : undefined}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((row, place) => (
              <tr key={place}>
                {columns.map(({ heading, isNumber, cell }) => (
                  <td key={heading} class={isNumber ? 'number' : undefined}>
                    {cell(row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {more}
    </>
  );
}
