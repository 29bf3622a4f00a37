// The Fees screen: the shop's tariff, and the bank's offer with its acceptance.
import { type Api, codecs, decode, fromHex, type Instruction } from '@syndic/sdk';
import { useEffect, useState } from 'preact/hooks';
import { decimalText, money, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { Button, ConfirmSheet, Empty, Facts, Loaded, Notice, toast } from '../shared/ui/index.ts';
import type { Desk } from './desk.ts';
import { Bills } from './fee-bills.tsx';
import { loadOffers, type Offer } from './fee-reads.ts';
import { applyOrPropose, type Shop } from './session.ts';

export const feeText = defineMessages(
  {
    title: 'Fees',
    hint: 'Your bank’s tariff and daily bills',
    none: 'Your bank offers no tariff',
    yours: 'Your tariff',
    offered: 'Your bank’s offer',
    each: 'Fee per payment',
    max: 'Largest fee',
    limit: 'Monthly debit limit',
    how:
      'Payments reach you in full, and your bank collects the fees once a day. A refund gives its share of the fee back. ' +
      'Cash, your card terminal and redemptions are free.',
    unusable: 'Your present mandate states no single tariff of your bank. Accepting the offer replaces it.',
    renew: 'Your mandate is paused or has other limits. Accepting the offer renews it.',
    unavailable: 'This offer cannot be accepted now. Ask your bank.',
    readOnly: 'Only a signer of the shop can accept it.',
    accept: 'Accept the tariff',
    propose: 'Propose to the other signers',
    question: 'Accept this tariff?',
    consent: 'Your bank may then collect fees by direct debit, up to the monthly limit. You cannot take a debit back.',
    from: 'The tariff applies to new payments. Unpaid earlier fees stay as they are, and are collected too.',
    restarts: 'The monthly limit starts again: fees already collected this month do not count towards it.',
    done: 'Tariff accepted',
  },
  {
    title: '手续费',
    hint: '银行费率与每日账单',
    none: '银行未提供费率',
    yours: '当前费率',
    offered: '银行提供的费率',
    each: '每笔手续费',
    max: '单笔封顶',
    limit: '每月扣款上限',
    how: '收款全额到账，手续费由银行每日扣收一次。退款时按比例退还手续费。现金、刷卡和核销不收费。',
    unusable: '现有代扣协议无法确定费率。接受此费率后将替换原协议。',
    renew: '代扣协议已暂停或限额不同。接受此费率即可重新签约。',
    unavailable: '目前无法接受此费率，请咨询银行。',
    readOnly: '只有店铺的签署人可以接受。',
    accept: '接受费率',
    propose: '提交给其他签署人',
    question: '接受此费率？',
    consent: '银行可在每月上限内代扣手续费，扣款后您无法自行撤回。',
    from: '此费率适用于今后的收款。此前未付的手续费金额不变，将一并扣收。',
    restarts: '每月扣款上限将重新计算，本月已扣的手续费不计入。',
    done: '已接受费率',
  },
);
const t = feeText;

const factsOf = ({ basis_points, fixed, max }: Api['FeeTariff'], unit: Unit, limit?: string) => [
  [t.each, `${decimalText(basis_points, 2)}%${fixed === '0' ? '' : ` + ${money(fixed, unit)}`}`],
  max !== undefined && [t.max, money(max, unit)],
  limit !== undefined && [t.limit, money(limit, unit)],
];

/** The node states the acceptance as JSON, and encodes it. */
async function instructionsOf({ signer }: Shop, { accept }: Offer): Promise<Instruction[]> {
  const { content } = await ledger.post('/v1/transactions/prepare', { signers: [signer.publicKey], instructions: accept });
  return [...decode(codecs.Transaction, fromHex(content)).instructions];
}

function AcceptSheet({ shop, offer, onClose }: { shop: Shop; offer: Offer; onClose: () => void }) {
  const [since] = useState(Date.now);
  const accept = useAction(async () => {
    const id = `tariff:${offer.next_mandate}:${offer.tariff.text}:${offer.monthly_limit}`;
    const change = { id, since, route: 'fees', instructions: () => instructionsOf(shop, offer) };
    if ((await applyOrPropose(shop, change)) === 'applied') toast(t.done);
    onClose();
  });
  return (
    <ConfirmSheet
      title={t.question}
      facts={factsOf(offer.tariff, offer.unit, offer.monthly_limit)}
      confirm={shop.isOwner ? t.accept : t.propose}
      busy={accept.busy}
      error={accept.error}
      onConfirm={() => accept.run()}
      onClose={onClose}
    >
      <p>{t.consent}</p>
      {offer.next_mandate > 1 && <p>{t.restarts}</p>}
      <p class="muted">{t.from}</p>
    </ConfirmSheet>
  );
}

function Tariff({ offer, onAccept }: { offer: Offer; onAccept: (() => void) | undefined }) {
  const { accepted, is_accepted, tariff, unit, monthly_limit, mandates, accept } = offer;
  const obstacle = accept.length === 0 ? t.unavailable : !onAccept && t.readOnly;
  return (
    <>
      {accepted && (
        <section class="card stack">
          <h2>{t.yours}</h2>
          <Facts items={factsOf(accepted, unit, is_accepted ? monthly_limit : undefined)} />
        </section>
      )}
      {!is_accepted && (
        <section class="card stack">
          <h2>{t.offered}</h2>
          <Facts items={factsOf(tariff, unit, monthly_limit)} />
          {!accepted && mandates.length > 0 && <Notice tone="warning">{t.unusable}</Notice>}
          {accepted?.text === tariff.text && <Notice>{t.renew}</Notice>}
          {obstacle ? <p class="muted">{obstacle}</p> : <Button onClick={onAccept}>{t.accept}</Button>}
        </section>
      )}
    </>
  );
}

export function FeeScreen({ shop, portfolio }: Desk) {
  const loaded = useLoad(() => loadOffers(shop), [shop.account]);
  const { reload } = loaded;
  // The frame reads the portfolio regularly, and at once when another signer has approved a change.
  useEffect(reload, [reload, portfolio]);
  // The sheet keeps the offer that the signer saw, even if the bank makes another meanwhile.
  const [asked, ask] = useState<Offer>();
  const close = (): void => {
    ask(undefined);
    reload();
  };
  return (
    <Loaded of={loaded}>
      {(offers) =>
        offers.length === 0 ? (
          <Empty icon="bank" title={t.none} />
        ) : (
          <div class="desk-columns">
            <div class="stack">
              {offers.map((offer) => (
                <Tariff key={offer.asset} offer={offer} onAccept={shop.isSigner ? () => ask(offer) : undefined} />
              ))}
              <p class="muted small">{t.how}</p>
            </div>
            <Bills shop={shop} />
            {asked && <AcceptSheet shop={shop} offer={asked} onClose={close} />}
          </div>
        )
      }
    </Loaded>
  );
}
