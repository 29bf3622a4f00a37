// The secret stays in the address bar, because a chat's "forward" and "open in browser" use that address.
import { useLayoutEffect, useState } from 'preact/hooks';

/** A tab that release 0.2.0 opened has its link in the history entry. */
const currentLink = (): string => location.hash || ((history.state as { giftLink?: string } | null)?.giftLink ?? '');

/** The link that this tab shows, and a function that opens another. */
export function useGiftLink(): [link: string, open: (link: string) => void] {
  const [link, setLink] = useState(currentLink);
  useLayoutEffect(() => {
    const update = (): void => setLink(currentLink());
    const events = ['hashchange', 'popstate'];
    for (const event of events) addEventListener(event, update);
    return () => events.forEach((event) => removeEventListener(event, update));
  }, []);
  return [link, setLink];
}

/** Puts the query and the fragment of a gift's link into the address bar, in place of a pasted or damaged form. */
export function useAddress(suffix: string): void {
  useLayoutEffect(() => history.replaceState(null, '', location.pathname + suffix), [suffix]);
}
