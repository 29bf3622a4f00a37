// Sealed bids that this device has placed, and revealing them. A reveal needs no key, so it works in a locked wallet.
import type { Api } from '@syndic/sdk';
import { useEffect, useState } from 'preact/hooks';
import { ledger } from '../shared/ledger.ts';
import { fromHex, randomSeed, signerOf } from '../shared/secrets.ts';
import { local, store } from '../shared/store.ts';

/** A bid is stored before it is sent, so only the reveal shows which of several the ledger has accepted. */
interface Candidate {
  amount: string;
  salt: string;
}

interface StoredBid {
  auction: string;
  by: string;
  /** Newest first. */
  candidates: Candidate[];
  /** `unmatched`: no candidate matches an unrevealed bid. `missed`: the auction ended before the reveal. */
  state: 'sealed' | 'revealed' | 'unmatched' | 'missed';
  /** The transaction of the reveal, once it is signed. */
  reveal?: string;
}

export interface SealedBid extends StoredBid {
  /** The auction as it stands, while the bid is sealed. */
  current?: Api['Auction'];
  /** Why the last reveal failed. */
  refusal?: { code: string; message: string };
}

const PREFIX = 'wallet.bid.';
const EARLIER_PREFIX = 'syndic.sealed.';
const LOOK_EVERY = 2000;

export async function rememberBid(auction: string, by: string, candidate: Candidate): Promise<void> {
  await store.update<StoredBid>(`${PREFIX}${auction}.${by}`, (old) => {
    // Earlier candidates always stay: a salt that release 0.1 chose at random cannot be derived again.
    return { auction, by, candidates: [candidate, ...(old?.candidates ?? [])], state: 'sealed' };
  });
}

/** Undoes one `rememberBid`. An earlier bid of the same amount stays. */
export async function forgetBid(auction: string, by: string, salt: string): Promise<void> {
  await store.update<StoredBid | undefined>(`${PREFIX}${auction}.${by}`, (old) => {
    if (old?.candidates[0]?.salt !== salt || old.state === 'revealed') return old;
    return old.candidates.length > 1 ? { ...old, candidates: old.candidates.slice(1) } : undefined;
  });
}

/** Another tab may have revealed the bid meanwhile; that result stands. */
function settle(bid: StoredBid, change: Partial<StoredBid>): Promise<StoredBid> {
  return store.update<StoredBid>(`${PREFIX}${bid.auction}.${bid.by}`, (old = bid) =>
    old.state === 'revealed' ? old : { ...old, ...change },
  );
}

/** Takes over the bids that the earlier wallet page kept in localStorage. */
async function migrate(): Promise<void> {
  for (const key of local.keys().filter((name) => name.startsWith(EARLIER_PREFIX))) {
    const bids = JSON.parse(local.get(key) ?? '[]') as (Candidate & { by: string })[];
    const auction = key.slice(EARLIER_PREFIX.length);
    for (const { by, amount, salt } of bids.reverse()) await rememberBid(auction, by, { amount, salt });
    local.remove(key);
  }
}

/** Whether a reveal went through whose answer this device has not seen. */
async function wasRevealed({ reveal }: StoredBid): Promise<boolean> {
  if (!reveal) return false;
  const status = await ledger.find('/v1/transactions/{transaction}', { path: { transaction: reveal } });
  return status?.state === 'applied';
}

async function reveal(bid: StoredBid, current: Api['Auction']): Promise<SealedBid> {
  const { auction, by } = bid;
  const signer = await signerOf(randomSeed());
  for (const candidate of bid.candidates) {
    const opened = { amount: BigInt(candidate.amount), salt: fromHex(candidate.salt) };
    const signed = await ledger.sign([{ type: 'AuctionReveal', auction, by, ...opened }], [signer]);
    await settle(bid, { reveal: signed.id });
    const outcome = await ledger.submit(signed, { patience: 10_000 });
    if (outcome.state === 'applied') return settle(bid, { state: 'revealed', candidates: [candidate] });
    if (outcome.state !== 'refused') return { ...bid, current };
    if (outcome.refusal.code !== 'no_sealed_bid') return { ...bid, current, refusal: outcome.refusal };
  }
  return settle(bid, { state: 'unmatched' });
}

async function advance(bid: StoredBid): Promise<SealedBid> {
  if (bid.state !== 'sealed') return bid;
  if (await wasRevealed(bid)) return settle(bid, { state: 'revealed' });
  const current = await ledger.find('/v1/auctions/{auction}', { path: { auction: bid.auction } });
  // A node that is catching up may not know the auction yet. Only its report that the auction has ended is final.
  if (!current) return bid;
  if (current.status === 'open') return { ...bid, current };
  if (current.status === 'revealing') return reveal(bid, current);
  return settle(bid, { state: 'missed' });
}

async function advanceAll(): Promise<SealedBid[]> {
  await migrate();
  const stored = await store.entries<StoredBid>(PREFIX);
  return Promise.all(stored.map(([, bid]) => advance(bid)));
}

/** Returns the device's sealed bids, and reveals each as soon as its reveal period starts. Call it once. */
export function useSealedBids(): SealedBid[] {
  const [bids, setBids] = useState<SealedBid[]>([]);
  // Unlike the screens' refreshes, this continues in a background tab, and after any failure.
  useEffect(() => {
    const look = () => {
      void advanceAll()
        .then((all) => setBids((old) => (old.length + all.length === 0 ? old : all)))
        .catch(() => undefined)
        .then(() => setTimeout(look, LOOK_EVERY));
    };
    look();
  }, []);
  return bids;
}

/** How much of an asset must be available to reveal the bids. A reveal releases its deposit first. */
export function neededToReveal(bids: SealedBid[], asset: string): bigint {
  let needed = 0n;
  for (const { current, candidates } of bids) {
    if (current?.least.asset !== asset) continue;
    const rest = BigInt(candidates[0]?.amount ?? 0) - BigInt(current.deposit ?? 0);
    if (rest > 0n) needed += rest;
  }
  return needed;
}
