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

/** A table that shows its rows a page at a time. */
export function PagedTable<T>({ label, rows, columns }: Props<T>): JSX.Element {
  const [shown, setShown] = useState(PAGE);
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
            {rows.slice(0, shown).map((row, place) => (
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
      {rows.length > shown && (
        <Button kind="quiet" onClick={() => setShown(shown * 2)}>
          {common.more} ({count(rows.length - shown)})
        </Button>
      )}
    </>
  );
}
