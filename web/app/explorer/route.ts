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

/** These end with a user's reference, which can itself contain `?` or end with punctuation. */
const WITH_REFERENCE = ['hold', 'mandate', 'approval', 'run'];

/** Escapes a reference, including the punctuation that would otherwise count as debris. */
export function escaped(reference: string): string {
  return encodeURIComponent(reference).replace(/[.!'()]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);
}

export function parseRoute(fragment: string): Route {
  const encoded = fragment.replace(/^#\/?/, '');
  const [first = '', ...rest] = decoded(encoded).split('/');
  const place = withoutDebris(first).toLowerCase() || 'overview';
  if (WITH_REFERENCE.includes(place)) {
    return { place, argument: decoded(withoutDebris(encoded)).split('/').slice(1).join('/') };
  }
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
