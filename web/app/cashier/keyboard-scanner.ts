// A keyboard scanner types a code or a gift card's link, and Enter, wherever the focus happens to be.
import { useEffect, useRef } from 'preact/hooks';

/** Longer than any of them. */
const TYPED_MAX = 1000;

/** Separates a scanned code from what the cashier had typed before it. */
export function splitScan(text: string): { before: string; code: string } | undefined {
  const [, before, code] = /^(.*?)(https?:\/\/\S+|[0-9a-f]{64}|PAY:[0-9a-z-]+:[0-9a-z-]{14})$/i.exec(text.trim()) ?? [];
  return code ? { before: before ?? '', code } : undefined;
}

/** Reports scans that are typed outside any text field, and keeps their Enter from pressing the focused button. */
export function useKeyboardScanner(onScan: (code: string) => void): void {
  const handler = useRef(onScan);
  handler.current = onScan;
  useEffect(() => {
    let typed = '';
    const listen = (event: KeyboardEvent): void => {
      if (event.target instanceof HTMLInputElement) return;
      if (event.key.length === 1) typed = (typed + event.key).slice(-TYPED_MAX);
      if (event.key !== 'Enter') return;
      const scan = splitScan(typed);
      const isBarcode = /\d{8}$/.test(typed);
      typed = '';
      if (scan || isBarcode) event.preventDefault();
      if (scan) handler.current(scan.code);
    };
    document.addEventListener('keydown', listen, true);
    return () => document.removeEventListener('keydown', listen, true);
  }, []);
}
