import type { ComponentChildren, VNode } from 'preact';

export interface Column<Item> {
  head: string;
  cell: (item: Item) => ComponentChildren;
  isNumber?: boolean;
}

interface TableProps<Item> {
  label: string;
  items: Item[];
  columns: (Column<Item> | false)[];
  /** What to say if there are no items. */
  empty?: string;
  /** Needed for lists that change while they are shown. */
  keyOf?: (item: Item) => string;
}

/** A table that becomes a list of labelled values on a narrow screen. The roles keep it a table for screen readers. */
export function Table<Item>({ label, items, columns, empty, keyOf }: TableProps<Item>): VNode {
  if (items.length === 0) return <p class="nothing muted">{empty}</p>;
  const shown = columns.filter((column): column is Column<Item> => column !== false);
  const classOf = (column: Column<Item>): string | undefined => (column.isNumber === true ? 'figure' : undefined);
  return (
    <div class="scroll">
      <table class="records" role="table" aria-label={label}>
        <thead>
          <tr role="row">
            {shown.map((column) => (
              <th key={column.head} role="columnheader" scope="col" class={classOf(column)}>
                {column.head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.map((item, index) => (
            <tr key={keyOf?.(item) ?? index} role="row">
              {shown.map((column) => {
                const content = column.cell(item);
                const isBlank = content === undefined || content === false || content === '';
                return (
                  <td key={column.head} role="cell" class={classOf(column)} data-label={column.head}>
                    {isBlank ? null : <div>{content}</div>}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
