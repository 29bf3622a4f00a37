/** A text as one word of a POSIX shell command: unchanged if no shell treats it specially, and otherwise quoted. */
export const shellWord = (text: string): string =>
  /^[\w.,:/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
