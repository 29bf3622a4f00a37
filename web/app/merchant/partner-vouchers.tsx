// Other shops' vouchers that name this shop, and its agreement to be shown as accepting them.
import { type Api, idempotencyKey } from '@syndic/sdk';
import { useRef, useState } from 'preact/hooks';
import { listSection, loadSection, vouchersIn } from '../cashier/catalogue.ts';
import { DAY } from '../cashier/takings.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ConfirmSheet, Empty, ErrorNotice, Facts, Loading, Notice, Text, toast } from '../shared/ui/index.ts';
import { voucherConditions, voucherValidity, voucherValue } from '../shared/voucher.ts';
import { AgreementBadge, endsEarly, ObstacleNotice, shopRemarks } from './availability.tsx';
import { voucherOf } from './campaigns.ts';
import type { Desk } from './desk.ts';
import { apply, type Shop } from './session.ts';

export const partnerText = defineMessages(
  {
    title: 'Other shops’ vouchers',
    hint: 'Agree to be named on their cards',
    intro:
      'These vouchers name your shop. Customers see your name on one only after you agree. ' +
      'Your tills can redeem them either way.',
    none: 'No other shop’s voucher names your shop',
    owedBy: 'Owed by',
    unnamed: (account: string) => `${account} (no name approved by a bank)`,
    voucher: 'Voucher',
    value: 'Value',
    more: 'Show more',
    usedUp: 'You have changed this too often. Try again when your earlier statements have expired.',
    ending: 'Your agreement to accept another shop’s voucher ends soon.',
    review: 'Review it',
    agree: 'Agree',
    renew: 'Renew',
    withdraw: 'Withdraw',
    agreeTitle: 'Accept this voucher in your shop?',
    renewTitle: 'Renew your agreement?',
    withdrawTitle: 'Withdraw your agreement?',
    agreeText:
      'Its card will name your shop, and customers may buy it for that reason. The account that owes it pays you at ' +
      'each redemption. If that account cannot pay, your till refuses the voucher.',
    withdrawText: 'Its card will no longer name your shop. Your tills can still redeem it.',
    saved: 'Saved',
  },
  {
    title: '其他商家的券',
    hint: '同意后，本店才会显示在对方的卡券上',
    intro: '以下卡券把本店列为适用门店。您同意后，顾客才会在卡券上看到本店。无论是否同意，收银台都可以核销。',
    none: '没有其他商家的券把本店列为适用门店',
    owedBy: '兑付方',
    unnamed: (account) => `${account}（无银行核准的名称）`,
    voucher: '卡券',
    value: '面值',
    more: '显示更多',
    usedUp: '更改次数过多，请等之前的声明过期后再试。',
    ending: '本店对其他商家卡券的受理同意即将到期。',
    review: '去查看',
    agree: '同意受理',
    renew: '续期',
    withdraw: '撤回同意',
    agreeTitle: '同意在本店受理该券？',
    renewTitle: '为受理同意续期？',
    withdrawTitle: '撤回受理同意？',
    agreeText: '卡券上将显示本店，顾客可能因此购买。每次核销时由兑付方向本店付款；兑付方无法付款时，收银台会拒绝核销。',
    withdrawText: '卡券上将不再显示本店，但收银台仍可核销。',
    saved: '已保存',
  },
);
const t = partnerText;

export const PARTNER_ROUTE = 'partners';
const PAGE_SIZE = 20;
const RENEWAL_PERIOD = 30 * DAY;

/** Another shop's voucher, and this shop's entry on it. */
interface Named {
  card: Api['VoucherCard'];
  own: Api['NamedShop'];
}

interface Statement extends Named {
  action: 'agree' | 'renew' | 'withdraw';
  key: string;
}

const namedIn = ({ account }: Shop, items: Api['CatalogueItem'][]): Named[] =>
  vouchersIn(items).flatMap((card) => {
    const own = card.shops.find((each) => each.account === account);
    return own && card.owed_by.account !== account ? [{ card, own }] : [];
  });

const loadAgreed = async (shop: Shop): Promise<Named[]> =>
  namedIn(shop, await loadSection(shop, { shop: shop.account }));

/** All that the shop has agreed to, which strangers' vouchers must not push out of view, and then `most` others. */
async function loadNamed(shop: Shop, most: number): Promise<{ all: Named[]; hasMore: boolean }> {
  const agreed = await loadAgreed(shop);
  const others: Named[] = [];
  for await (const item of listSection(shop, { redeemer: shop.account }, PAGE_SIZE + 1)) {
    others.push(...namedIn(shop, [item]).filter(({ card }) => !agreed.some((each) => each.card.asset === card.asset)));
    if (others.length > most) break;
  }
  return { all: [...agreed, ...others.slice(0, most)], hasMore: others.length > most };
}

const endsSoon = ({ card, own }: Named): boolean =>
  endsEarly(card, own) && Number(own.agreed_until) < ledgerNow() + RENEWAL_PERIOD;

const canRenew = (named: Named): boolean => endsSoon(named) && named.own.agreement_key !== undefined;

export function RenewalNotice({ shop }: { shop: Shop }) {
  const agreed = useLoad(() => loadAgreed(shop), [shop.account]);
  if (!agreed.data?.some(canRenew)) return null;
  return (
    <Notice tone="warning">
      {t.ending} <a href={`#/${PARTNER_ROUTE}`}>{t.review}</a>
    </Notice>
  );
}

function Debtor({ card: { owed_by: debtor } }: Pick<Named, 'card'>) {
  if (!debtor.label) return <>{t.unnamed(debtor.account)}</>;
  return (
    <>
      <Text>{debtor.label}</Text> ({debtor.account})
    </>
  );
}

function NamedVoucher({ named, onChoose }: { named: Named; onChoose?: (statement: Statement) => void }) {
  const { card, own } = named;
  const voucher = voucherOf(card);
  const button = (action: Statement['action'], key: string | undefined) =>
    key === undefined ? (
      <p class="muted small">{t.usedUp}</p>
    ) : (
      <Button
        kind={action === 'withdraw' ? 'quiet' : 'secondary'}
        onClick={() => onChoose?.({ ...named, action, key })}
      >
        {t[action]}
      </Button>
    );
  return (
    <section class="card stack">
      <div class="spread">
        <h2>
          <Text>{card.name}</Text>
        </h2>
        <AgreementBadge shop={own} />
      </div>
      <Facts
        items={[
          [t.owedBy, <Debtor key="debtor" card={card} />],
          [t.value, voucherValue(voucher)],
        ]}
      />
      <p class="muted small">{[card.asset, ...voucherConditions(voucher), voucherValidity(voucher)].join(' · ')}</p>
      {card.status !== 'now' && <ObstacleNotice card={card} />}
      {shopRemarks(card, own).map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
      {onChoose && (
        <div class="row">
          {canRenew(named) && button('renew', own.agreement_key)}
          {own.has_agreed ? button('withdraw', own.withdrawal_key) : button('agree', own.agreement_key)}
        </div>
      )}
    </section>
  );
}

export function PartnerVouchers({ shop }: Desk) {
  const [most, setMost] = useState(PAGE_SIZE);
  const [chosen, setChosen] = useState<Statement>();
  const loaded = useLoad(() => loadNamed(shop, most), [shop.account, most]);
  // The list stays in place while a longer one loads.
  const latest = useRef(loaded.data);
  const list = (latest.current = loaded.data ?? latest.current);
  const confirm = useAction(async ({ key }: Statement) => {
    const instructions = [idempotencyKey({ by: shop.account, key })];
    await apply(shop, { id: key, since: Date.now(), route: PARTNER_ROUTE, instructions }).finally(loaded.reload);
    setChosen(undefined);
    toast(t.saved);
  });
  return (
    <div class="stack">
      <ErrorNotice error={loaded.error} onRetry={loaded.reload} />
      {!list && loaded.loading && <Loading />}
      {list && (list.all.length === 0 ? <Empty icon="shop" title={t.none} /> : <p class="muted">{t.intro}</p>)}
      <div class="campaign-tiles">
        {list?.all.map((named) => (
          <NamedVoucher key={named.card.asset} named={named} onChoose={shop.isOwner ? setChosen : undefined} />
        ))}
      </div>
      {list?.hasMore && (
        <Button kind="quiet" busy={loaded.loading} onClick={() => setMost(most + PAGE_SIZE)}>
          {t.more}
        </Button>
      )}
      {chosen && (
        <ConfirmSheet
          title={t[`${chosen.action}Title`]}
          facts={[
            [t.voucher, <Text key="name">{chosen.card.name}</Text>],
            [t.owedBy, <Debtor key="debtor" card={chosen.card} />],
          ]}
          confirm={t[chosen.action]}
          danger={chosen.action === 'withdraw'}
          busy={confirm.busy}
          error={confirm.error}
          onConfirm={() => confirm.run(chosen)}
          onClose={() => {
            confirm.clear();
            setChosen(undefined);
          }}
        >
          <p>{chosen.action === 'withdraw' ? t.withdrawText : t.agreeText}</p>
        </ConfirmSheet>
      )}
    </div>
  );
}
