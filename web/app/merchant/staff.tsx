// Tills and staff: named restricted keys with a role and an expiry, none of which can spend.
import { type Api, grantRestrictedKey, type Permission, revokeRestrictedKey } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { pairingUrl } from '../cashier/pairing.ts';
import { collect, DAY } from '../cashier/takings.ts';
import { date } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import {
  Badge,
  Button,
  ConfirmSheet,
  Empty,
  ErrorNotice,
  Field,
  Form,
  Loaded,
  Notice,
  Row,
  Select,
  Sheet,
  Text,
  toast,
} from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import type { Desk } from './desk.ts';
import { FieldErrors, readName } from './inputs.ts';
import { apply, type Shop } from './session.ts';

const ROLES = {
  till: ['Read', 'Request', 'Redeem', 'Reverse'],
  cashier: ['Read', 'Request', 'Redeem'],
  bookkeeper: ['Read'],
} satisfies Record<string, Permission[]>;
type Role = keyof typeof ROLES;
const ROLE_NAMES = Object.keys(ROLES) as Role[];

const roleNames = defineMessages(
  { till: 'Till with returns', cashier: 'Till without returns', bookkeeper: 'Bookkeeper' },
  { till: '收银台（可退货）', cashier: '收银台（不可退货）', bookkeeper: '财务' },
);

const roleHints = defineMessages(
  {
    till: 'Redeems vouchers, receives payments, takes returns and sees the day’s totals.',
    cashier: 'Redeems vouchers, receives payments and sees the day’s totals.',
    bookkeeper: 'Opens this desk to view and export, without links or any changes.',
  },
  {
    till: '可核销、收款、退券，并查看今日汇总。',
    cashier: '可核销、收款，并查看今日汇总。',
    bookkeeper: '可登录商家后台查看和导出数据，看不到领取链接，也不能修改。',
  },
);

const t = defineMessages(
  {
    intro: 'Each till and each member of staff gets a key of their own. No role can spend the shop’s money.',
    add: 'Add a till or staff',
    none: 'No tills yet',
    noneHint: 'Add one, and scan its code with the phone or tablet at the counter.',
    name: 'Name',
    suggestedName: (number: number) => `Till ${number}`,
    role: 'Role',
    validity: 'Valid for',
    days: (days: number) => (days === 1 ? '1 day' : `${days} days`),
    create: 'Add and show the pairing code',
    until: (day: string) => `until ${day}`,
    custom: (permissions: string) => `Other permissions: ${permissions}`,
    expired: 'Expired',
    pair: 'Pairing code',
    pairHow: 'Scan this with the device’s camera, or open the link on it.',
    pairWarning: 'Whoever has this link has this role until you revoke it. Do not post it in a group chat.',
    revoke: 'Revoke',
    revokeTitle: 'Revoke this key?',
    revokeText: 'Every device that was paired with it stops working at once. This cannot be undone.',
    revoked: 'Revoked',
  },
  {
    intro: '每个收银台、每位员工都使用各自的密钥。任何角色都不能动用店铺资金。',
    add: '添加收银台或员工',
    none: '还没有收银台',
    noneHint: '添加后，用柜台的手机或平板扫码即可绑定。',
    name: '名称',
    suggestedName: (number) => `${number} 号收银台`,
    role: '角色',
    validity: '有效期',
    days: (days) => `${days} 天`,
    create: '添加并显示绑定码',
    until: (day) => `有效期至 ${day}`,
    custom: (permissions) => `其他权限：${permissions}`,
    expired: '已过期',
    pair: '绑定码',
    pairHow: '用要绑定的设备扫码，或在该设备上打开链接。',
    pairWarning: '停用之前，拿到此链接的人都拥有该角色的权限。请勿发到群聊。',
    revoke: '停用',
    revokeTitle: '停用该密钥？',
    revokeText: '用它绑定的所有设备将立即失效，且无法恢复。',
    revoked: '已停用',
  },
);

type Key = Api['RestrictedKey'];

/** The ledger lists a key's name and expiry, so the desk can show its pairing code again. */
const seedOf = (shop: Shop, label: string, until: string): Uint8Array => shop.derive('staff key', until, label);

function roleOf({ terms }: Key): Role | undefined {
  return ROLE_NAMES.find((role) => ROLES[role].join().toLowerCase() === terms.permissions.join());
}

function pairingLinkOf(shop: Shop, key: Key): string | undefined {
  const seed = seedOf(shop, key.terms.label ?? '', key.terms.until);
  const role = roleOf(key);
  if (!role || publicKeyOf(seed) !== key.key) return undefined;
  return pairingUrl(role === 'bookkeeper' ? 'merchant' : 'cashier', { account: shop.account, seed });
}

function AddSheet({
  shop,
  number,
  onAdded,
  onClose,
}: {
  shop: Shop;
  number: number;
  onAdded: (key: string) => void;
  onClose: () => void;
}) {
  const [{ since, opened }] = useState(() => ({ since: Date.now(), opened: ledgerNow() }));
  const [name, setName] = useState(() => t.suggestedName(number));
  const [role, setRole] = useState<Role>('till');
  const [days, setDays] = useState('365');
  const errors = new FieldErrors<'name'>();
  const label = errors.read('name', () => readName(name));
  const add = useAction(async () => {
    if (!label) return;
    const until = BigInt(opened + Number(days) * DAY);
    const key = publicKeyOf(seedOf(shop, label, until.toString()));
    const grant = grantRestrictedKey({ owner: shop.account, key, permissions: ROLES[role], until, label });
    await apply(shop, { id: `grant:${key}`, since, route: 'staff', instructions: [grant] });
    onAdded(key);
  });
  return (
    <Sheet title={t.add} onClose={onClose}>
      <Form onSubmit={() => add.run()}>
        <Field label={t.name} error={errors.of.name} value={name} onValue={setName} />
        <Select
          label={t.role}
          hint={roleHints[role]}
          value={role}
          options={ROLE_NAMES.map((value) => ({ value, label: roleNames[value] }))}
          onValue={setRole}
        />
        <Select
          label={t.validity}
          value={days}
          options={[1, 7, 30, 90, 365].map((value) => ({ value: String(value), label: t.days(value) }))}
          onValue={setDays}
        />
        <ErrorNotice error={add.error} />
        <Button type="submit" kind="primary" block busy={add.busy}>
          {t.create}
        </Button>
      </Form>
    </Sheet>
  );
}

export function Staff({ shop }: Desk) {
  const query = { owner: shop.account };
  const keys = useLoad(() => collect(shop.client.list('/v1/restricted-keys', 'keys', { query })), [shop.account]);
  const [isAdding, setAdding] = useState(false);
  const [pairing, setPairing] = useState<string>();
  const [revoking, setRevoking] = useState<Key>();
  const revoke = useAction(async ({ key }: Key) => {
    const instructions = [revokeRestrictedKey({ owner: shop.account, key })];
    await apply(shop, { id: `revoke:${key}`, since: Date.now(), route: 'staff', instructions });
    setRevoking(undefined);
    toast(t.revoked);
    keys.reload();
  });

  const nameOf = ({ key, terms }: Key): string => terms.label ?? `${key.slice(0, 16)}…`;
  const roleText = (key: Key): string => {
    const role = roleOf(key);
    return role ? roleNames[role] : t.custom(key.terms.permissions.join(', '));
  };
  const shown = keys.data?.find(({ key }) => key === pairing);
  const link = shown && pairingLinkOf(shop, shown);
  return (
    <div class="stack">
      <p class="muted">{t.intro}</p>
      {shop.isOwner && (
        <div class="row">
          <Button kind="primary" icon="plus" onClick={() => setAdding(true)}>
            {t.add}
          </Button>
        </div>
      )}
      <Loaded of={keys}>
        {(all) =>
          all.length === 0 ? (
            <Empty icon="users" title={t.none}>
              {t.noneHint}
            </Empty>
          ) : (
            <ul class="list desk-list">
              {[...all]
                .sort((left, right) => nameOf(left).localeCompare(nameOf(right)))
                .map((key) => {
                  const isExpired = Number(key.terms.until) <= ledgerNow();
                  return (
                    <Row
                      key={key.key}
                      title={<Text>{nameOf(key)}</Text>}
                      detail={`${roleText(key)} · ${t.until(date(key.terms.until))}`}
                    >
                      {isExpired && <Badge tone="warning">{t.expired}</Badge>}
                      {!isExpired && pairingLinkOf(shop, key) && (
                        <Button kind="secondary" small icon="qr" onClick={() => setPairing(key.key)}>
                          {t.pair}
                        </Button>
                      )}
                      {shop.isOwner && (
                        <Button kind="quiet" small onClick={() => setRevoking(key)}>
                          {t.revoke}
                        </Button>
                      )}
                    </Row>
                  );
                })}
            </ul>
          )
        }
      </Loaded>
      {isAdding && (
        <AddSheet
          shop={shop}
          number={(keys.data?.length ?? 0) + 1}
          onClose={() => setAdding(false)}
          onAdded={(key) => {
            setAdding(false);
            setPairing(key);
            keys.reload();
          }}
        />
      )}
      {shown && link && (
        <Sheet title={t.pair} onClose={() => setPairing(undefined)}>
          <p class="center">
            <strong>
              <Text>{nameOf(shown)}</Text>
            </strong>{' '}
            · {roleText(shown)}
          </p>
          <p class="center muted">{t.pairHow}</p>
          <ShareLink url={link} title={t.pair} />
          <Notice tone="warning">{t.pairWarning}</Notice>
        </Sheet>
      )}
      {revoking && (
        <ConfirmSheet
          title={t.revokeTitle}
          facts={[
            [t.name, <Text key="name">{nameOf(revoking)}</Text>],
            [t.role, roleText(revoking)],
          ]}
          confirm={t.revoke}
          danger
          busy={revoke.busy}
          error={revoke.error}
          onConfirm={() => revoke.run(revoking)}
          onClose={() => {
            revoke.clear();
            setRevoking(undefined);
          }}
        >
          <p>{t.revokeText}</p>
        </ConfirmSheet>
      )}
    </div>
  );
}
