// The link's secret moves from the address bar into the tab's history entry. There it survives a reload, but is not in
// a screenshot or a bookmark.
import { useLayoutEffect, useState } from 'preact/hooks';

function takeLink(): string {
  if (location.hash) history.replaceState({ giftLink: location.hash }, '', location.pathname);
  return (history.state as { giftLink?: string } | null)?.giftLink ?? '';
}

/** The link that this tab shows, and a function that opens another. */
export function useGiftLink(): [link: string, open: (link: string) => void] {
  const [link, setLink] = useState(takeLink);
  useLayoutEffect(() => {
    const update = (): void => setLink(takeLink());
    const events = ['hashchange', 'popstate'];
    for (const event of events) addEventListener(event, update);
    return () => events.forEach((event) => removeEventListener(event, update));
  }, []);
  const open = (giftLink: string): void => {
    history.replaceState({ giftLink }, '', location.pathname);
    setLink(giftLink);
  };
  return [link, open];
}
