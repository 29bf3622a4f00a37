// A campaign's share link, and its codes laid out for paper.
import type { Api } from '@syndic/sdk';
import { date } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { giftUrl } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, Empty, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { QrCode, ShareLink } from '../shared/ui/qr.tsx';
import { acceptingShops } from '../shared/voucher-shops.ts';
import { voucherConditions, voucherValidity, voucherValue } from '../shared/voucher.ts';
import { SponsorNeeded } from './bank-notices.tsx';
import type { CampaignProps } from './campaign.tsx';
import { CustomerCard, pointsConditions, pointsText } from './customer-card.tsx';
import { findGift, loadIssues, numberOf, readSerial, secretOf, serialText, shareOf } from './links.ts';

const t = defineMessages(
  {
    ready: 'Your voucher is ready to share',
    claimed: (claimed: number, shares: number) => `${claimed} of ${shares} claimed, one for each wallet.`,
    paused: 'The campaign is paused, so nobody can claim this now.',
    closed: 'Nothing can be claimed here any more',
    closedHint: 'It was claimed, taken back or has expired, or another key made it.',
    poster: 'Print as a poster',
    campaign: 'Go to the campaign',
    codes: (count: number) =>
      `${count === 1 ? '1 unclaimed code' : `${count} unclaimed codes`}. Whoever scans a code ` +
      'first gets it. You can print them again at any time, on any device with the shop’s key.',
    shops: (shops: string) => `Valid at ${shops}`,
    claimBy: (day: string) => `Claim by ${day}`,
    scan: 'Scan to claim',
  },
  {
    ready: '领取链接已生成，可以分享了',
    claimed: (claimed, shares) => `已领 ${claimed}/${shares} 份，每个卡包限领一份。`,
    paused: '活动已暂停发放，暂时无法领取。',
    closed: '已经没有可领取的了',
    closedHint: '已领完、已收回或已过期，也可能是用其他密钥生成的。',
    poster: '打印成海报',
    campaign: '查看活动',
    codes: (count) => `共 ${count} 张待领取，每张先扫先得。用店铺密钥登录任何设备，都可以随时补打。`,
    shops: (shops) => `适用门店：${shops}`,
    claimBy: (day) => `请在 ${day} 前领取`,
    scan: '扫码领取',
  },
);

interface TicketProps extends Pick<CampaignProps, 'shop' | 'campaign'> {
  gift: Api['Gift'];
  secret: Uint8Array;
  serial?: string;
}

/** Everything that a customer needs to know, because paper cannot be tapped for details. */
function Ticket({ shop, campaign: { name, voucher }, gift, secret, serial }: TicketProps) {
  const shops = (voucher ? acceptingShops(voucher) : []).map(({ account, label }) => label ?? account).join(', ');
  const lines = voucher
    ? [...voucherConditions(voucher), ...(shops ? [t.shops(shops)] : []), voucherValidity(voucher)]
    : [pointsConditions(shop.name)];
  if (!voucher || Number(voucher.terms.until) - Number(gift.until) > 60_000) lines.push(t.claimBy(date(gift.until)));
  return (
    <li class="ticket">
      <div class="ticket-text">
        <strong class="ticket-value">
          {voucher ? voucherValue(voucher, shareOf(gift)) : pointsText(shareOf(gift))}
        </strong>
        <strong>
          <Text>{name}</Text>
        </strong>
        {gift.note && (
          <em>
            <Text>{gift.note}</Text>
          </em>
        )}
        {lines.map((line) => (
          <span key={line}>
            <Text>{line}</Text>
          </span>
        ))}
      </div>
      <div class="ticket-code">
        <QrCode text={giftUrl(secret)} label={t.scan} />
        <span>{t.scan}</span>
        {serial && <span class="mono">{serial}</span>}
      </div>
    </li>
  );
}

export function LinkScreen({ shop, campaign, go, serials }: CampaignProps & { serials: string }) {
  const serial = readSerial('link', serials);
  const secret = serial && secretOf(shop, campaign.asset, serial);
  const loaded = useLoad(async () => ({ gift: secret && (await findGift(publicKeyOf(secret))) }), [serials], {
    every: 5000,
  });
  return (
    <Loaded of={loaded}>
      {({ gift }) => {
        if (!secret || gift?.status !== 'open')
          return (
            <Empty icon="link" title={t.closed}>
              {t.closedHint}
            </Empty>
          );
        return (
          <>
            <div class="desk-columns no-print">
              <section class="card stack">
                <h2 class="center">{t.ready}</h2>
                {campaign.isPaused && <Notice tone="warning">{t.paused}</Notice>}
                <ShareLink url={giftUrl(secret)} title={campaign.name} text={gift.note} />
                <p class="muted center">{t.claimed(gift.claimed.length, gift.shares)}</p>
              </section>
              <div class="stack">
                <CustomerCard name={campaign.name} shop={shop.name} voucher={campaign.voucher} each={shareOf(gift)} />
                <div class="desk-actions">
                  <Button kind="secondary" icon="print" onClick={() => window.print()}>
                    {t.poster}
                  </Button>
                  <Button kind="secondary" icon="chart" onClick={() => go(`campaign/${campaign.asset}`)}>
                    {t.campaign}
                  </Button>
                </div>
                <SponsorNeeded shop={shop} />
              </div>
            </div>
            <ul class="tickets poster print-only">
              <Ticket shop={shop} campaign={campaign} gift={gift} secret={secret} />
            </ul>
          </>
        );
      }}
    </Loaded>
  );
}

export function SheetScreen({ shop, campaign, serials }: CampaignProps & { serials: string }) {
  const loaded = useLoad(() => loadIssues(shop, campaign.asset), [campaign.asset, serials]);
  return (
    <Loaded of={loaded}>
      {(issues) => {
        const batches = issues.filter(
          (issue) => issue.series === 'sheet' && serials.split('+').includes(serialText(issue)),
        );
        const codes = batches.flatMap((batch) =>
          batch.open.map((code) => ({ ...code, gift: batch.gift, number: numberOf(batch) })),
        );
        if (codes.length === 0)
          return (
            <Empty icon="print" title={t.closed}>
              {t.closedHint}
            </Empty>
          );
        return (
          <div class="stack">
            <section class="card stack no-print">
              <p>{t.codes(codes.length)}</p>
              {campaign.isPaused && <Notice tone="warning">{t.paused}</Notice>}
              <div class="row">
                <Button kind="primary" icon="print" onClick={() => window.print()}>
                  {common.print}
                </Button>
              </div>
            </section>
            <ul class="tickets">
              {codes.map(({ key, gift, secret, number, position }) => (
                <Ticket
                  key={key}
                  shop={shop}
                  campaign={campaign}
                  gift={gift}
                  secret={secret}
                  serial={`${campaign.asset} ${number}/${position + 1}`}
                />
              ))}
            </ul>
          </div>
        );
      }}
    </Loaded>
  );
}
