// The name, colour and logo of the bank that serves the page, and the document's title, which ends with that name.
import { brandVariables } from './brand-colours.ts';
import { nodeUrl } from './ledger.ts';
import { Observable } from './observable.ts';
import { local } from './store.ts';

export interface Brand {
  name?: string;
  colour?: string;
  /** Relative to the page. */
  logo?: string;
}

/** Listeners under different path prefixes share an origin, and with it the storage. */
const KEY = `syndic.brand ${nodeUrl}`;

export const brand = new Observable<Brand>({});

let plainTitle = '';

export function setTitle(title: string): void {
  plainTitle = title;
  const { name } = brand.value;
  document.title = name && name !== title ? `${title} · ${name}` : title;
}

function show(shown: Brand): void {
  brand.set(shown);
  const { style } = document.documentElement;
  for (const [name, value] of Object.entries(brandVariables(shown.colour ?? '#000000'))) {
    style.setProperty(name, shown.colour ? value : '');
  }
  document.querySelector('meta[name=theme-color]')?.setAttribute('content', shown.colour ?? '');
  if (plainTitle) setTitle(plainTitle);
}

async function refresh(): Promise<void> {
  const response = await fetch('pages/brand.json');
  if (!response.ok) return;
  const fresh = (await response.json()) as Brand;
  show(fresh);
  if (Object.keys(fresh).length > 0) local.set(KEY, JSON.stringify(fresh));
  else local.remove(KEY);
}

/** Shows the brand of the last visit at once, so that a page does not change its colour, and has one offline. */
export function loadBrand(): void {
  try {
    show(JSON.parse(local.get(KEY) ?? '{}') as Brand);
  } catch {
    // A page works without its brand.
  }
  refresh().catch(() => undefined);
}
