// Lists that the node filters page by page, so that a page can be empty although more follow.
const PAGES_MAX = 20;

export type LoadPage<Item> = (after: string | undefined) => Promise<[items: Item[], next: string | undefined]>;

export interface Found<Item> {
  items: Item[];
  /** There may be more than these. */
  isPartial: boolean;
}

interface Bounds {
  wanted: number;
  after?: string | undefined;
  pagesMax?: number | undefined;
}

/** Reads whole pages until it has `wanted` items, the list ends, or it has read `pagesMax` pages. */
export async function firstItems<Item>(
  load: LoadPage<Item>,
  { wanted, after, pagesMax = PAGES_MAX }: Bounds,
): Promise<{ items: Item[]; next: string | undefined }> {
  const items: Item[] = [];
  let next = after;
  for (let pages = 0; pages < pagesMax && items.length < wanted; pages += 1) {
    const [found, following] = await load(next);
    items.push(...found);
    next = following;
    if (next === undefined) break;
  }
  return { items, next };
}
