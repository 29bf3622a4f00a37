// Tills and staff: named restricted keys with a role, daily limits and an expiry.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { download } from '../shared/files.ts';
import { date, money, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { writeKeyFile } from '../shared/keyfile.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Badge, Button, ConfirmSheet, Empty, Loaded, Notice, Row, Sheet, Text, toast } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { type Portfolio, quantityUnit } from './campaigns.ts';
import type { Desk } from './desk.ts';
import { answerProposal, proposalsAbout } from './proposals.tsx';
import { applyOrPropose, type Shop } from './session.ts';
import { MemberSheet, staffText } from './staff-form.tsx';
import {
  canAward,
  canReverse,
  isServer,
  isTill,
  loadMembers,
  type Member,
  pairingLinkOf,
  permissionsOf,
  revokeInstructions,
  roleNames,
} from './staff-keys.ts';

const t = defineMessages(
  {
    intro:
      'Each till and each member of staff gets a key of their own. A till can refund, sell gift cards and award ' +
      'points only within the daily limits that you set, and cannot make any other payment.',
    none: 'No tills yet',
    noneHint: 'Add one, and scan its code with the phone or tablet at the counter.',
    until: (day: string) => `until ${day}`,
    refunds: (limit: string) => `refunds up to ${limit} a day`,
    cards: (limit: string) => `gift cards up to ${limit} a day`,
    points: (limit: string) => `awards up to ${limit} a day`,
    noPoints: 'awards no points',
    reverses: 'refunds to vouchers',
    custom: (permissions: string) => `Other permissions: ${permissions}`,
    collects: (limit: string) => `collects up to ${limit} a day`,
    joint: 'Another signer must approve each change. The signer who proposed a key then gets its pairing code here.',
    keyFile: 'Key file',
    keyFileHow: 'Put this file on your shop’s server. The SDKs and the command line read it as it is.',
    keyFileWarning:
      'Anyone with this file has this role until you revoke it. Keep it out of web pages and source control.',
    stillWorks: 'The key keeps working until another signer has approved this.',
    expired: 'Expired',
    change: 'Change',
    changed: 'Saved',
    pair: 'Pairing code',
    pairHow: 'Scan this with the device’s camera, or open the link on it.',
    pairWarning: 'Anyone with this link has this role until you revoke it. Do not post it in a group chat.',
    revoke: 'Revoke',
    revokeTitle: 'Revoke this key?',
    revokeText: 'Every device that was paired with it stops working at once. This cannot be undone.',
    revoked: 'Revoked',
  },
  {
    intro: '每个收银台、每位员工都使用各自的密钥。收银台只能在您设定的每日限额内退款、售卡和发放积分，不能进行其他付款。',
    none: '还没有收银台',
    noneHint: '添加后，用柜台的手机或平板扫码即可绑定。',
    until: (day) => `有效期至 ${day}`,
    refunds: (limit) => `每日可退款 ${limit}`,
    cards: (limit) => `每日可售卡 ${limit}`,
    points: (limit) => `每日可发放 ${limit}`,
    noPoints: '不能发放积分',
    reverses: '可退回卡券',
    custom: (permissions) => `其他权限：${permissions}`,
    collects: (limit) => `每日可扣款 ${limit}`,
    joint: '每项变更都须其他签署人签署。生效后，提议人可在此获取绑定码。',
    keyFile: '密钥文件',
    keyFileHow: '请把此文件放到网店的服务器上，SDK 和命令行可直接读取。',
    keyFileWarning: '停用之前，拿到此文件的人都拥有该角色的权限。请勿放入网页或代码仓库。',
    stillWorks: '其他签署人签署之前，该密钥仍然有效。',
    expired: '已过期',
    change: '修改',
    changed: '已保存',
    pair: '绑定码',
    pairHow: '用要绑定的设备扫码，或在该设备上打开链接。',
    pairWarning: '停用之前，拿到此链接的人都拥有该角色的权限。请勿发到群聊。',
    revoke: '停用',
    revokeTitle: '停用该密钥？',
    revokeText: '用它绑定的所有设备将立即失效，且无法恢复。',
    revoked: '已停用',
  },
);

const nameOf = ({ key: { key, terms } }: Member): string => terms.label ?? `${key.slice(0, 16)}…`;
const roleText = ({ role, key }: Member): string => (role ? roleNames[role] : t.custom(permissionsOf(key).join(', ')));

function limitTexts(member: Member, { currencies, campaigns, rule }: Portfolio): string[] {
  const campaignOf = (asset: string) => campaigns.find((each) => each.asset === asset);
  const unitOf = (asset: string): Unit => {
    const campaign = campaignOf(asset);
    if (campaign) return quantityUnit(campaign);
    return currencies.find((each) => each.asset === asset) ?? { asset, decimals: 0 };
  };
  const text = (sentence: (limit: string) => string, limits: Api['KeyTerms']['daily_limits'] = []): string =>
    limits.length > 0 ? sentence(limits.map(({ asset, amount }) => money(amount, unitOf(asset))).join(' + ')) : '';
  const second = member.cardKey?.terms.daily_limits ?? [];
  const points = second.filter(({ asset }) => campaignOf(asset)?.kind === 'points');
  const cards = second.filter((limit) => !points.includes(limit));
  return [
    text(member.role === 'subscriptions' ? t.collects : t.refunds, member.key.terms.daily_limits),
    text(t.cards, cards),
    text(t.points, points),
    rule && isTill(member) && !canAward(member, rule.asset) ? t.noPoints : '',
    member.role === 'online' && canReverse(member) ? t.reverses : '',
  ];
}

/** The dialog that is open, and the public key of its member. */
interface Dialog {
  name: 'add' | 'change' | 'pair' | 'revoke';
  key?: string;
}

interface RowProps extends Pick<Desk, 'shop' | 'portfolio'> {
  member: Member;
  onOpen: (dialog: Dialog) => void;
}

function MemberRow({ shop, portfolio, member, onOpen }: RowProps) {
  const { key, terms } = member.key;
  const isExpired = Number(terms.until) <= ledgerNow();
  const canPair = !isExpired && pairingLinkOf(shop, member) !== undefined;
  const limits = member.role ? limitTexts(member, portfolio) : [];
  return (
    <Row
      title={<Text>{nameOf(member)}</Text>}
      detail={[roleText(member), ...limits, t.until(date(terms.until))].filter(Boolean).join(' · ')}
    >
      {isExpired && <Badge tone="warning">{t.expired}</Badge>}
      {canPair && (
        <Button
          kind="secondary"
          small
          icon={isServer(member.role) ? 'key' : 'qr'}
          onClick={() => onOpen({ name: 'pair', key })}
        >
          {isServer(member.role) ? t.keyFile : t.pair}
        </Button>
      )}
      {canPair && member.role !== 'bookkeeper' && member.role !== 'holds' && (
        <Button kind="quiet" small onClick={() => onOpen({ name: 'change', key })}>
          {t.change}
        </Button>
      )}
      {shop.isSigner && (
        <Button kind="quiet" small onClick={() => onOpen({ name: 'revoke', key })}>
          {t.revoke}
        </Button>
      )}
    </Row>
  );
}

interface SheetProps {
  shop: Shop;
  member: Member;
  onClose: () => void;
}

function KeyFileSheet({ shop, member, onClose }: SheetProps) {
  const save = useAction(async () => {
    if (member.seed) download(`${shop.account}-${member.role}.key`, await writeKeyFile(member.seed));
  });
  return (
    <Sheet title={t.keyFile} onClose={onClose}>
      <p class="center">
        <strong>
          <Text>{nameOf(member)}</Text>
        </strong>{' '}
        · {shop.account}
      </p>
      <p class="center muted">{t.keyFileHow}</p>
      <Button icon="download" block onClick={() => save.run()}>
        {common.download}
      </Button>
      <Notice tone="warning">{t.keyFileWarning}</Notice>
    </Sheet>
  );
}

function PairingSheet({ shop, member, onClose }: SheetProps) {
  const link = pairingLinkOf(shop, member);
  if (!link) return null;
  return (
    <Sheet title={t.pair} onClose={onClose}>
      <p class="center">
        <strong>
          <Text>{nameOf(member)}</Text>
        </strong>{' '}
        · {roleText(member)}
      </p>
      <p class="center muted">{t.pairHow}</p>
      <ShareLink url={link} title={t.pair} />
      <Notice tone="warning">{t.pairWarning}</Notice>
    </Sheet>
  );
}

function RevokeSheet({ shop, member, onClose }: SheetProps) {
  const revoke = useAction(async () => {
    // Another device may have given the till a gift card key since the list was loaded.
    const current = (await loadMembers(shop)).find(({ key }) => key.key === member.key.key) ?? member;
    const instructions = revokeInstructions(shop, current);
    // A change that is approved after the revocation would bring the key back.
    for (const proposal of await proposalsAbout(shop, member.key.key)) {
      if (proposal.steps.some((step) => 'label' in step)) await answerProposal(shop, proposal, 'reject');
    }
    const change = { id: `revoke:${member.key.key}`, since: Date.now(), route: 'staff', instructions };
    if ((await applyOrPropose(shop, change)) === 'applied') toast(t.revoked);
    onClose();
  });
  return (
    <ConfirmSheet
      title={t.revokeTitle}
      facts={[
        [staffText.name, <Text key="name">{nameOf(member)}</Text>],
        [staffText.role, roleText(member)],
      ]}
      confirm={shop.isOwner ? t.revoke : staffText.propose}
      danger
      busy={revoke.busy}
      error={revoke.error}
      onConfirm={() => revoke.run()}
      onClose={onClose}
    >
      <p>{shop.isOwner ? t.revokeText : t.stillWorks}</p>
    </ConfirmSheet>
  );
}

export function Staff({ shop, portfolio }: Desk) {
  const members = useLoad(() => loadMembers(shop), [shop.account], { every: shop.keys.length > 1 ? 2000 : undefined });
  const [dialog, setDialog] = useState<Dialog>();
  const member = members.data?.find(({ key }) => key.key === dialog?.key);
  const Handover = isServer(member?.role) ? KeyFileSheet : PairingSheet;
  const show = (next?: Dialog): void => {
    setDialog(next);
    members.reload();
  };
  const saved = (key: string): void => {
    show(member ? undefined : { name: 'pair', key });
    if (member) toast(t.changed);
  };
  return (
    <div class="stack">
      <p class="muted">{t.intro}</p>
      {shop.isSigner && !shop.isOwner && <p class="muted">{t.joint}</p>}
      {shop.isSigner && (
        <div class="row">
          <Button kind="primary" icon="plus" onClick={() => setDialog({ name: 'add' })}>
            {staffText.add}
          </Button>
        </div>
      )}
      <Loaded of={members}>
        {(all) =>
          all.length === 0 ? (
            <Empty icon="users" title={t.none}>
              {shop.isSigner && t.noneHint}
            </Empty>
          ) : (
            <ul class="list desk-list">
              {[...all]
                .sort((left, right) => nameOf(left).localeCompare(nameOf(right)))
                .map((each) => (
                  <MemberRow key={each.key.key} shop={shop} portfolio={portfolio} member={each} onOpen={setDialog} />
                ))}
            </ul>
          )
        }
      </Loaded>
      {(dialog?.name === 'add' || (dialog?.name === 'change' && member)) && (
        <MemberSheet
          shop={shop}
          portfolio={portfolio}
          member={member}
          number={(members.data?.length ?? 0) + 1}
          onSaved={saved}
          onClose={() => show()}
        />
      )}
      {dialog?.name === 'pair' && member && <Handover shop={shop} member={member} onClose={() => show()} />}
      {dialog?.name === 'revoke' && member && <RevokeSheet shop={shop} member={member} onClose={() => show()} />}
    </div>
  );
}
