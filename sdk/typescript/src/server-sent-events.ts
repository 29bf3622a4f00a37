const EVENT_CHARACTERS_MAX = 16 * 1024 * 1024;

/** Extracts the data of server-sent events (WHATWG HTML, section 9.2.6) from chunks that can end anywhere. */
export class EventParser {
  private readonly decoder = new TextDecoder();
  private line = '';
  private data = '';
  private endedInCarriageReturn = false;

  /** Returns the data of each event that the chunk completes. */
  push(chunk: Uint8Array): string[] {
    const text = this.decoder.decode(chunk, { stream: true });
    const lines = (this.endedInCarriageReturn ? text.replace(/^\n/, '') : text).split(/\r\n|\r|\n/);
    if (text !== '') this.endedInCarriageReturn = text.endsWith('\r');
    lines[0] = this.line + (lines[0] ?? '');
    this.line = lines.pop() ?? '';
    const events = [];
    for (const line of lines) {
      if (line.startsWith('data:')) this.data += `${line.replace(/^data: ?/, '')}\n`;
      if (line === '' && this.data !== '') {
        events.push(this.data.slice(0, -1));
        this.data = '';
      }
    }
    if (this.line.length + this.data.length > EVENT_CHARACTERS_MAX) throw new Error('an event exceeds the size limit');
    return events;
  }
}
