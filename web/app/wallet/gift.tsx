// A gift or red packet on the ledger: its link for the giver, and who got what.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { dateTime, shortAccount } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { giftUrl, type Ledger } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Badge, Button, Loaded, Notice, RedPacket, Row, Text, VoucherCard } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { type Asset, cardSize, loadAsset, shortSumText, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { giftSecret } from './derived.ts';
import { nicknameOf } from './nickname.ts';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    gift: 'Gift',
    packet: 'Red packet',
    ready: (time: string) => `Ready to send. It can be claimed until ${time}.`,
    noLink: 'The link of this gift was made with another key or program, so it cannot be shown here.',
    progress: (claimed: number, shares: number) => `${claimed} of ${shares} claimed`,
    returned: (sum: string) => `${sum} went back to the giver.`,
    claims: 'Who got what',
    luckiest: 'Luckiest',
    takeBack: 'Take back what is unclaimed',
    linkEnds: 'The link stops working. Shares that were claimed stay claimed.',
  },
  {
    gift: '转赠详情',
    packet: '红包详情',
    ready: (time) => `发给好友即可领取，${time} 前有效。`,
    noLink: '这份礼物的链接由其他密钥或程序生成，无法在此显示。',
    progress: (claimed, shares) => `已领取 ${claimed}/${shares} 个`,
    returned: (sum) => `未领取的 ${sum} 已退回。`,
    claims: '领取记录',
    luckiest: '手气最佳',
    takeBack: '撤回未领取的部分',
    linkEnds: '撤回后链接立即失效，已领取的部分不受影响。',
  },
);

interface Props {
  gift: Api['Gift'];
  of: Asset;
}

async function loadGift(key: string, on: Ledger): Promise<Props> {
  const gift = await on.client.get('/v1/gifts/{gift}', { path: { gift: key } });
  return { gift, of: await loadAsset(gift.asset, on) };
}

export function SentGift({ giftKey }: { giftKey: string }): JSX.Element {
  const { on } = useWallet();
  const loaded = useLoad(() => loadGift(giftKey, on), [giftKey], { every: 2000 });
  return (
    <Screen title={(loaded.data?.gift.shares ?? 1) > 1 ? t.packet : t.gift}>
      <Loaded of={loaded}>{(data) => <GiftDetails {...data} />}</Loaded>
    </Screen>
  );
}

function GiftDetails({ gift, of }: Props): JSX.Element {
  const { account, identity, on, review } = useWallet();
  const nickname = gift.from === account ? nicknameOf(account) : '';
  const url = useMemo(() => {
    const secret = giftSecret(identity.seed, account, gift.until);
    return publicKeyOf(secret) === gift.gift ? giftUrl(secret, nickname, on) : undefined;
  }, [gift.gift, nickname]);
  const isOpen = gift.status === 'open' && gift.from === account;
  const total = sumText({ amount: BigInt(gift.amount), of });
  const takeBack = () => {
    const amount = gift.claimed.reduce((left, share) => left - BigInt(share.amount), BigInt(gift.amount));
    review({
      id: `gift-return:${gift.gift}`,
      title: t.takeBack,
      confirm: words.takeBack,
      details: <p class="muted">{t.linkEnds}</p>,
      receipt: { result: 'takenBack', amount: sumText({ amount, of }), next: '' },
      instructions: [{ type: 'GiftReturn', gift: gift.gift }],
    });
  };
  return (
    <>
      {of.voucher && gift.shares === 1 ? (
        <VoucherCard voucher={of.voucher} {...cardSize({ amount: BigInt(gift.amount), of })} compact>
          {gift.note && <Text>{gift.note}</Text>}
        </VoucherCard>
      ) : (
        <RedPacket from={gift.from_label || nickname || shortAccount(gift.from)} greeting={gift.note}>
          <p class="wallet-gift-sum">
            <Text>{total}</Text>
          </p>
          <p>{t.progress(gift.claimed.length, gift.shares)}</p>
        </RedPacket>
      )}
      {isOpen && url && <Notice tone="success">{t.ready(dateTime(gift.until))}</Notice>}
      {isOpen && url && <ShareLink url={url} title={total} text={gift.note} />}
      {isOpen && !url && <Notice>{t.noLink}</Notice>}
      {gift.returned !== '0' && (
        <Notice>
          <Text>{t.returned(sumText({ amount: BigInt(gift.returned), of }))}</Text>
        </Notice>
      )}
      {gift.claimed.length > 0 && <Claims gift={gift} of={of} />}
      {isOpen && (
        <Button kind="quiet" icon="undo" block onClick={takeBack}>
          {t.takeBack}
        </Button>
      )}
    </>
  );
}

function Claims({ gift, of }: Props): JSX.Element {
  const { account } = useWallet();
  const largest = gift.claimed.reduce((best, share) => (BigInt(share.amount) > BigInt(best.amount) ? share : best));
  const hasWinner = gift.is_random && gift.shares > 1 && gift.status === 'claimed';
  return (
    <>
      <h2>{t.claims}</h2>
      <ul class="list">
        {gift.claimed.map((share) => (
          <Row
            key={share.by}
            icon="user"
            title={
              <>
                <Text>{share.by === account ? words.you : (share.label ?? shortAccount(share.by))}</Text>{' '}
                {hasWinner && share === largest && <Badge tone="warning">{t.luckiest}</Badge>}
              </>
            }
            detail={dateTime(share.at)}
            value={shortSumText({ amount: BigInt(share.amount), of })}
          />
        ))}
      </ul>
    </>
  );
}
