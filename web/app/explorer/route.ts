// The fragment names the screen, so that every screen can be linked to: `#block/7`, `#account/AB11-1001@CURSOR`.
import { useEffect, useState } from 'preact/hooks';

export interface Route {
  place: string;
  /** Everything after the first slash. */
  argument: string;
}

/** Removes what chat apps append to a link: a query or closing punctuation. */
export function withoutDebris(text: string): string {
  return text.replace(/[?&].*$/s, '').replace(/[\s.,;:!/)\]>'"。，；：！？、）】》”’]+$/u, '');
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function parseRoute(fragment: string): Route {
  const [first = '', ...rest] = decoded(fragment.replace(/^#\/?/, '')).split('/');
  const place = withoutDebris(first).toLowerCase() || 'overview';
  const argument = rest.join('/');
  return { place, argument: place === 'search' ? argument : withoutDebris(argument) };
}

/** Splits `SUBJECT@CURSOR`. Subjects are accounts, institutions and assets, which are written in upper case. */
export function subjectAndCursor(argument: string): [subject: string, cursor: string | undefined] {
  const [subject = '', cursor] = argument.split('@');
  return [subject.toUpperCase(), cursor === '' ? undefined : cursor];
}

export function useFragmentRoute(): Route {
  const [fragment, setFragment] = useState(location.hash);
  useEffect(() => {
    const update = (): void => setFragment(location.hash);
    update();
    window.addEventListener('hashchange', update);
    return () => window.removeEventListener('hashchange', update);
  }, []);
  return parseRoute(fragment);
}
