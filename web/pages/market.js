// What others offer and sell: an exchange is taken, a bid made, and what was sealed is revealed by this page when it is time.
import { ask, auctionBid, auctionReveal, auctionSeal, bytesOf, hex, offerTake } from './syndic.js';
import { act, actAside, amountText, button, fill, keep, kept, language, make, say, show, timeText, told, unitsOf } from './page.js';

const words = {
  en: {
    from: 'from', for: 'for', until: 'until', take: 'Exchange', bid: 'Bid', buy: 'Buy', now: 'now', least: 'at least', best: 'highest bid', by: 'by', seal: 'Bid unseen', sealed: 'unseen bids', deposit: 'deposit', revealing: 'bids are revealed until',
    mine: 'Your bid is sealed. Open this page once more before the end: it reveals the bid, or you lose the deposit.', done: 'Done.', leads: 'Your bid is the highest.', amount: 'How much', wait: 'One moment…', wrongAmount: 'That is no amount of it.',
  },
  zh: {
    from: '来自', for: '换取', until: '截止', take: '交换', bid: '出价', buy: '购买', now: '现价', least: '最低', best: '当前最高', by: '出价人', seal: '密封出价', sealed: '份密封出价', deposit: '保证金', revealing: '揭示截止',
    mine: '你的出价已密封。请在结束前再次打开此页面：页面会自动揭示出价，否则你将失去保证金。', done: '完成。', leads: '你的出价最高。', amount: '数量', wait: '请稍候…', wrongAmount: '数量有误。',
  },
}[language];

const SEALED = 'syndic.sealed.';
/** All that was sealed here: which of them the ledger took is known only when it is revealed. */
const sealedFor = (auction) => JSON.parse(kept(SEALED + auction) ?? '[]');
/** When a bid that could not be revealed is tried again. */
const again = new Map();
const REST = 30_000;
const decimals = new Map();
let drawn = '';
/** What stands in the market, by what it is. */
let rows = new Map();

async function text({ asset, amount }) {
  if (!decimals.has(asset)) decimals.set(asset, (await ask(`/v1/assets/${asset}`)).decimals);
  return amountText(amount, { asset, decimals: decimals.get(asset) });
}
const texts = async (legs) => (await Promise.all(legs.map(text))).join(' + ');

/** A field for an amount, and what to do with it. */
function priced(label, id, asset, what) {
  const field = make('input', { autocomplete: 'off', inputMode: 'decimal', ariaLabel: `${words.amount} (${asset})`, placeholder: asset, data: { amount: id } });
  return [field, button(words, label, () => what(unitsOf(field.value, decimals.get(asset))), { data: { act: id } })];
}

/** One thing. If it stands there already, its field and button stay: nobody's typing or click is lost. */
function row(id, title, details, acts) {
  const there = rows.get(id) ?? make('li', {}, make('strong'), make('p', { className: 'quiet' }), acts);
  [there.children[0].textContent, there.children[1].textContent] = [title, details];
  return [id, there];
}

async function offerRow(offer, own) {
  const lines = `${await texts(offer.left)} ${words.for} ${await texts(offer.want)}`;
  const take = async (pay) => {
    await act(offerTake({ offer: offer.offer, by: own.account, pay }), [own.key]);
    say(words.done);
  };
  const [want] = offer.want;
  const acts = offer.is_divisible ? priced(words.take, offer.offer, want.asset, take) : [button(words, words.take, () => take(), { data: { act: offer.offer } })];
  return row(offer.offer, lines, `${words.until} ${timeText(offer.until)}`, acts);
}

async function bid(auction, own, amount) {
  if (!auction.kind.startsWith('sealed')) {
    await act(auctionBid({ auction: auction.auction, by: own.account, amount }), [own.key]);
    return say(auction.kind === 'dutch' ? words.done : words.leads);
  }
  const salt = crypto.getRandomValues(new Uint8Array(32));
  // Kept first: without it the bid can't be revealed.
  const bids = [{ by: own.account, amount: String(amount), salt: hex(salt) }, ...sealedFor(auction.auction)];
  keep(SEALED + auction.auction, JSON.stringify(bids));
  await act(auctionSeal({ auction: auction.auction, by: own.account, amount, salt }), [own.key]);
  say(words.mine);
}

async function reveal({ auction, status }, own) {
  const bids = sealedFor(auction).filter(({ by }) => by === own.account);
  if (status !== 'revealing' || bids.length === 0 || Date.now() < (again.get(auction) ?? 0)) return;
  again.set(auction, Date.now() + REST);
  for (const { amount, salt } of bids) {
    try {
      await actAside(auctionReveal({ auction, by: own.account, amount, salt: bytesOf(salt) }), [own.key]);
      return localStorage.removeItem(SEALED + auction);
    } catch (error) {
      say(told(error));
    }
  }
}

async function auctionRow(auction, own) {
  const { asset } = auction.least;
  const least = await text(auction.least);
  const state = {
    english: auction.best ? `${words.best} ${await text({ asset, amount: auction.best })}, ${words.by} ${auction.best_by}` : `${words.least} ${least}`,
    dutch: `${words.now} ${least}`,
  }[auction.kind] ?? `${auction.sealed} ${words.sealed}, ${words.least} ${least}, ${words.deposit} ${await text({ asset, amount: auction.deposit })}`;
  const label = { english: words.bid, dutch: words.buy }[auction.kind] ?? words.seal;
  const open = auction.status === 'open';
  const time = open ? `${words.until} ${timeText(auction.until)}` : `${words.revealing} ${timeText(auction.reveal_until)}`;
  const acts = open ? priced(label, auction.auction, asset, (amount) => bid(auction, own, amount)) : [];
  // When its time for bids is over it is another thing.
  return row(`${auction.auction} ${auction.status}`, await text(auction.lot), `${state}. ${time}`, acts);
}

/** Draws what can be had now, if that changed. */
export async function drawMarket(own) {
  const [{ offers }, { auctions }] = [await ask('/v1/offers'), await ask('/v1/auctions')];
  for (const auction of auctions) await reveal(auction, own);
  const [open, selling] = [offers.filter((offer) => offer.from !== own.account && (offer.to ?? own.account) === own.account), auctions.filter((auction) => auction.from !== own.account)];
  const now = JSON.stringify([open, selling]);
  if (now === drawn) return;
  rows = new Map([...(await Promise.all(open.map((offer) => offerRow(offer, own)))), ...(await Promise.all(selling.map((auction) => auctionRow(auction, own))))]);
  fill('things', [...rows.values()]);
  show('market', rows.size > 0);
  drawn = now;
}
