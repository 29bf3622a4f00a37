export function download(name: string, content: string | Blob, type = 'text/plain'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content instanceof Blob ? content : new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** A spreadsheet may split a row at another delimiter than the comma, so a cell can begin after any of them. */
const FORMULA_START = /(^|[,;|\t\r\n])(?=(?:['"]|[^\S\t\r\n])*[=+\-@])/g;

function cell(text: string): string {
  const safe = /^-\d+(\.\d+)?$/.test(text) ? text : text.replace(FORMULA_START, "$1'");
  return /[",\r\n]/.test(safe) ? `"${safe.replace(/"/g, '""')}"` : safe;
}

/** RFC 4180 text that spreadsheets open as UTF-8, and in which they find no formula. */
export const csv = (rows: string[][]): string =>
  `\ufeff${rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('')}`;
