// What a member of the public sees first.
import type { VNode } from 'preact';
import { count, givenName } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Icon, Stat } from '../../shared/ui/index.ts';
import { SyncBadge } from '../parts/health.tsx';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { AssetTable } from '../parts/lists.tsx';
import { Age, Hash } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    welcome: 'Payments, vouchers and gifts on a ledger that its member institutions run together.',
    wallet: 'Keep your money and vouchers, pay, and send gifts.',
    till: 'Redeem vouchers and take payments in your shop.',
    desk: 'Create campaigns and see how they perform.',
    verify: 'Check a payment or a balance, even offline.',
    network: 'Network status',
    latest: 'Latest block',
    servedBy: 'Served by',
  },
  {
    welcome: '由成员机构共同维护的账本，支持支付、卡券和红包。',
    wallet: '查看余额和卡券，付款、转赠、发红包。',
    till: '门店核销卡券、扫码收款。',
    desk: '创建营销活动，查看活动效果。',
    verify: '核验付款或余额凭证，离线也能用。',
    network: '网络状态',
    latest: '最新高度',
    servedBy: '服务机构',
  },
);

const ASSETS = 8;

export function Landing(): VNode {
  const { client, status } = useSession();
  const assets = useLoad(() => client.get('/v1/assets'), [client]);
  const doors = [
    { href: 'wallet', icon: 'wallet', title: w.wallet, hint: t.wallet },
    { href: 'cashier', icon: 'scan', title: w.till, hint: t.till },
    { href: 'merchant', icon: 'shop', title: w.desk, hint: t.desk },
    { href: '#verify', icon: 'check', title: w.verify, hint: t.verify },
  ] as const;
  return (
    <Screen title={givenName(status.name)} subtitle={t.welcome}>
      <div class="doors">
        {doors.map(({ href, icon, title, hint }) => (
          <a key={href} class="door" href={href}>
            <span class="door-icon">
              <Icon name={icon} />
            </span>
            <span>
              <strong>{title}</strong> <span class="muted small">{hint}</span>
            </span>
          </a>
        ))}
      </div>
      <Panel title={t.network} action={<SyncBadge status={status} />}>
        <div class="figures">
          <Stat label={t.latest} value={count(status.height)} detail={<Age time={status.block_time} />} />
          <Stat label={w.epoch} value={count(status.epoch)} />
          <Stat label={w.protocol} value={count(status.protocol.in_force)} />
          <Stat label={t.servedBy} value={status.institution} />
        </div>
        <Details items={[[w.chain, <Hash value={status.chain} />]]} />
      </Panel>
      <Panel title={w.assets} action={<a href="#assets">{w.viewAll}</a>}>
        <Answer of={assets}>{(page) => <AssetTable items={page.assets.slice(0, ASSETS)} />}</Answer>
      </Panel>
    </Screen>
  );
}
