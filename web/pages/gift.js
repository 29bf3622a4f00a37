// The page behind a gift's link. Looking claims nothing; the secret behind # stays in this browser.
import { ask, bytesOf, giftClaim, intoAccount, intoNew, keyOf } from './syndic.js';
import { act, amountText, find, keepAccount, kept, keptAccount, offerFile, ownKey, remember, say, show, timeText, told, translate } from './page.js';

const WORDS = {
  en: {
    title: 'A gift for you', none: 'This is no whole link of a gift. Copy all of it, to the last letter.', gone: 'There is no such gift, or it was forgotten long after its end.',
    from: 'from', until: 'You can claim it until', left: 'shares left of', all: 'Everything was claimed.', over: 'It is over. What was left went back to the giver.',
    claim: 'Claim it', account: 'Into my account', example: 'such as YZ17-87144583', fresh: 'I have no account: open one for me', wallet: 'Open my wallet', file: 'Save the key of the new account',
    keep: 'Whoever has this key can spend what is in the account. Keep the file: this browser may forget the key.', wait: 'One moment…', yours: 'It is yours:', into: 'in account',
    wrong: 'That is no account. Look at it again.', who: 'Who got what', random: 'Each share is drawn by chance.', lost: 'The answer did not arrive. Try again: you can\'t claim it twice.',
  },
  zh: {
    title: '送给你的礼物', none: '这不是完整的礼物链接。请复制整个链接。', gone: '没有这份礼物，或者它早已结束。',
    from: '来自', until: '领取截止时间', left: '份剩余，共', all: '已全部领取。', over: '已结束。剩余部分已退回赠送人。',
    claim: '领取', account: '存入我的账户', example: '例如 YZ17-87144583', fresh: '我没有账户：为我开一个', wallet: '打开我的钱包', file: '保存新账户的密钥',
    keep: '任何持有此密钥的人都可以使用该账户中的资产。请保存文件：浏览器可能会丢失密钥。', wait: '请稍候…', yours: '已到账：', into: '账户',
    wrong: '账户号码有误，请检查。', who: '领取记录', random: '每份金额随机。', lost: '没有收到答复。请重试：不会重复领取。',
  },
};
const words = translate(WORDS);

const RECEIVED = 'syndic.gift.';

function draw(gift, own) {
  find('amount').textContent = amountText(gift.amount, gift);
  find('giver').textContent = `${words.from} ${gift.from_label ?? gift.from}`;
  find('note').textContent = gift.note ?? '';
  const mine = gift.claimed.find((share) => share.by === own);
  const open = gift.status === 'open' && !mine;
  find('state').textContent = open
    ? `${words.until} ${timeText(gift.until)}.${gift.shares > 1 ? ` ${gift.shares_left} ${words.left} ${gift.shares}. ${gift.is_random ? words.random : ''}` : ''}`
    : '';
  if (mine) say(`${words.yours} ${amountText(mine.amount, gift)}, ${words.into} ${mine.by}`);
  else if (!open) say(gift.status === 'claimed' ? words.all : words.over);
  show('form', open);
  show('new', gift.accounts_sponsored > 0 && !keptAccount());
  const rows = gift.claimed.map((share) => {
    const row = document.createElement('li');
    row.textContent = `${amountText(share.amount, gift)} · ${share.by} · ${timeText(share.at)}`;
    return row;
  });
  find('claims').replaceChildren(...rows);
  show('claimed', rows.length > 0);
}

/** The account of a key that has a share already: the answer to its claim may have been lost. */
async function accountOf(key, gift) {
  for (const share of gift.claimed) {
    const { keys } = await ask(`/v1/accounts/${share.by}`);
    if (keys.some((own) => own.key === key.name)) return share.by;
  }
  return null;
}

async function main() {
  find('account').placeholder = words.example;
  find('account').value = keptAccount() ?? '';
  const secret = location.hash.slice(1);
  if (!/^[0-9a-f]{64}$/.test(secret)) return say(words.none);
  const key = await keyOf(bytesOf(secret));
  const path = `/v1/gifts/${key.name}`;
  let received = kept(RECEIVED + key.name);
  const receive = (account, isOwn) => {
    received = account;
    remember(RECEIVED + key.name, account);
    if (isOwn) keepAccount(account);
    show('wallet', isOwn);
  };
  let gift;
  try {
    gift = await ask(path);
  } catch (error) {
    return say(error.problem ? words.gone : words.lost);
  }
  draw(gift, received);
  show('gift', true);
  find('form').addEventListener('submit', async (event) => {
    event.preventDefault();
    const fresh = event.submitter?.id === 'new';
    let own, to;
    try {
      own = fresh ? await ownKey() : undefined;
      if (own) offerFile(own);
      to = own ? intoNew(gift.from.slice(0, gift.from.indexOf('-') - 2), own) : intoAccount(find('account').value);
    } catch (error) {
      return say(fresh ? told(error) : words.wrong);
    }
    say(words.wait);
    show('form', false);
    try {
      const status = await act(giftClaim(key, to), [key]);
      // The public listener leaves the postings out.
      receive(status.content.meaning[0].match(/[A-Z]{2,8}\d\d-\d+/)[0], fresh);
      gift = await ask(path);
    } catch (error) {
      gift = await ask(path).catch(() => gift);
      const account = fresh && (await accountOf(own, gift).catch(() => null));
      if (!account) {
        show('form', true);
        return say(told(error) || words.lost);
      }
      receive(account, fresh);
    }
    draw(gift, received);
  });
}

main().catch((error) => say(told(error)));
