// What a buyer learns about the vouchers of an offer or an auction. Without the node's answer, nothing is signed.
import type { Instruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { UserError } from '../shared/errors.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { type Availability, AvailabilityNotice, availabilityText, hasObstacle } from '../shared/ui/availability.tsx';
import { Button, Loading, Notice, Text } from '../shared/ui/index.ts';
import { AcceptingShops } from '../shared/ui/voucher-card.tsx';
import { acceptingShops, nameOfShop, shopWords } from '../shared/voucher-shops.ts';
import { type VoucherInfo, withCard } from '../shared/voucher.ts';
import { type Asset, cardSize } from './assets.ts';
import { CheckedCard } from './availability.tsx';
import { useWallet } from './context.ts';

const t = defineMessages(
  {
    unknown: 'The wallet could not check whether this voucher can be used, so you cannot buy it now.',
    unusable: 'You cannot buy a voucher that you could not use.',
    changed: 'The shops that accept this voucher have changed. Look at its card again.',
  },
  {
    unknown: '暂时无法确认该卡券是否可用，因此现在不能购买。',
    unusable: '该卡券你已无法使用，因此不能购买。',
    changed: '该卡券的适用门店有变动，请重新查看。',
  },
);

const REFRESH_EVERY = 5000;

export interface SaleCheck {
  cards: JSX.Element;
  /** Takes the place of the buyer's form while it is present. */
  stop: JSX.Element | undefined;
  /** For the confirmation. */
  summary: JSX.Element;
  /** Asks again just before signing. Throws unless the answer is as good as the one that the buyer saw. */
  verify: () => Promise<void>;
}

/** For a voucher that the user asks for in an own offer or auction. */
export const useWantedCheck = (of: Asset | undefined): SaleCheck => useSaleCheck(of ? [{ of }] : []);

/** The part of an intent that has the node review the instructions, and verifies the vouchers before signing. */
export const checked = ({ verify }: SaleCheck, instructions: Instruction[]) => ({
  subject: { instructions },
  instructions: () => verify().then(() => instructions),
});

export function useSaleCheck(goods: { of: Asset; amount?: bigint }[], sale?: string, seller?: string): SaleCheck {
  const { account, client } = useWallet();
  const assets = goods.filter(({ of }) => of.voucher).map(({ of }) => of.asset);
  const query = { sale, holder: seller === account ? undefined : account };
  const ask = () =>
    Promise.all(assets.map((asset) => client.get('/v1/vouchers/{asset}/availability', { path: { asset }, query })));
  const { data: answers, error, reload } = useLoad(ask, [sale, assets.join()], { every: REFRESH_EVERY });
  const seenOf = (asset: string) => answers?.find((answer) => answer.asset === asset);
  // The account that owes a voucher may buy it back.
  const isWorthless = ({ status, owed_by: debtor }: Availability) => status === 'never' && debtor.account !== account;

  const verify = async () => {
    const latest = await ask().catch(() => Promise.reject(new UserError(t.unknown)));
    for (const answer of latest) {
      const seen = seenOf(answer.asset);
      if (!seen) throw new UserError(t.unknown);
      const isNew = hasObstacle(answer) && (answer.status !== seen.status || answer.obstacle !== seen.obstacle);
      const shops = acceptingShops(answer).map((shop) => shop.account);
      const hasLostShop = acceptingShops(seen).some((shop) => !shops.includes(shop.account));
      if (!isWorthless(answer) && !isNew && !hasLostShop) continue;
      reload();
      throw new UserError(hasObstacle(answer) ? availabilityText(answer) : t.changed);
    }
  };

  let stop: JSX.Element | undefined;
  if (error) stop = <Unchecked onRetry={reload} />;
  else if (!answers && assets.length > 0) stop = <Loading />;
  else if (answers?.some(isWorthless)) stop = <Notice tone="danger">{t.unusable}</Notice>;
  const cards = goods.map(({ of, amount }) => {
    const size = amount === undefined ? { compact: true } : cardSize({ amount, of });
    return of.voucher && <CheckedCard key={of.asset} voucher={of.voucher} {...size} of={{ data: seenOf(of.asset) }} />;
  });
  const summary = goods.map(({ of: { asset, voucher } }) => {
    const answer = seenOf(asset);
    return voucher && answer && <Summary key={asset} voucher={withCard(voucher, answer)} answer={answer} />;
  });
  return { cards: <>{cards}</>, stop, summary: <>{summary}</>, verify };
}

function Unchecked({ onRetry }: { onRetry: () => void }): JSX.Element {
  return (
    <Notice tone="danger">
      <p>{t.unknown}</p>
      <Button kind="secondary" small onClick={() => onRetry()}>
        {common.retry}
      </Button>
    </Notice>
  );
}

function Summary({ voucher, answer }: { voucher: VoucherInfo; answer: Availability }): JSX.Element {
  const isDebtorNamed = acceptingShops(answer).some(({ account }) => account === answer.owed_by.account);
  return (
    <>
      <p class="small">
        <AcceptingShops voucher={voucher} most={3} />
        {!isDebtorNamed && (
          <span class="wallet-line">
            {shopWords.owedBy}
            <Text>{nameOfShop(answer.owed_by)}</Text>
          </span>
        )}
      </p>
      <AvailabilityNotice answer={answer} />
    </>
  );
}
