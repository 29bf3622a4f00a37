// The bank's money in each currency: its cash account, and its position in the clearing.
import type { Api } from '@syndic/sdk';
import { byLikelyUse } from '../shared/currency-order.ts';
import { count, dateTime, money, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, Loaded, Notice, Stat } from '../shared/ui/index.ts';
import { Section } from './parts.tsx';
import { collect, type Staff, useStaff } from './session.ts';

const t = defineMessages(
  {
    none: 'The ledger has no currency',
    issued: 'Issued by this bank',
    cash: 'Cash account',
    noClearing: 'The bank is not in a clearing for this currency.',
    settlement: 'Settlement account',
    pays: 'Pays at the cut-off',
    receives: 'Receives at the cut-off',
    cutoff: 'Next cut-off',
    queued: 'Obligations left in the queue',
    lacks: (amount: string, account: string) => `The bank is ${amount} short for this cycle. Pay it into ${account}.`,
    excluded: 'The bank is excluded from this cycle.',
  },
  {
    none: '账本上还没有货币',
    issued: '本行发行量',
    cash: '现金账户',
    noClearing: '本行未参加该币种的清算。',
    settlement: '清算账户',
    pays: '本场应付',
    receives: '本场应收',
    cutoff: '本场截止',
    queued: '仍排队笔数',
    lacks: (amount, account) => `本场清算尚有 ${amount} 的资金缺口，请向 ${account} 补足。`,
    excluded: '本行不参与本场清算。',
  },
);

/** Each answer costs the node a trial settlement. */
export const POSITIONS_REFRESH = { every: 30_000 };

export interface Position {
  currency: Api['Asset'];
  cash?: bigint;
  cutoff?: string;
  member?: Api['ClearingMember'];
}

export async function loadCurrencies({ client, bank }: Staff): Promise<Api['Asset'][]> {
  const assets = await collect(client.list('/v1/assets', 'assets'));
  return assets.filter(({ kind }) => kind === 'currency').sort(byLikelyUse(bank.institution));
}

export async function loadPositions(staff: Staff): Promise<Position[]> {
  const { client, bank } = staff;
  const positions: Position[] = [];
  for (const currency of await loadCurrencies(staff)) {
    const clearing = await client.find('/v1/settlement', { query: { currency: currency.asset } });
    const member = clearing?.members.find(({ institution }) => institution === bank.institution);
    const cash = bank.cash_account ? (await client.balance(bank.cash_account, currency.asset)).available : undefined;
    positions.push({ currency, cash, cutoff: clearing?.cutoff, member });
  }
  return positions;
}

export function Shortfall({ position: { currency, member } }: { position: Position }) {
  if (member?.forecast.is_excluded) return <Notice tone="warning">{`${currency.asset}: ${t.excluded}`}</Notice>;
  if (!member || member.lacks === '0') return null;
  return <Notice tone="danger">{t.lacks(money(member.lacks, currency), member.forecast.account)}</Notice>;
}

function Currency({ position }: { position: Position }) {
  const { bank } = useStaff();
  const { currency, cash, cutoff, member } = position;
  return (
    <Section title={`${currency.asset} · ${unitName(currency)}`}>
      <Shortfall position={position} />
      <div class="grid console-positions">
        {currency.issuer === bank.institution && <Stat label={t.issued} value={money(currency.supply, currency)} />}
        {cash !== undefined && <Stat label={t.cash} value={money(cash, currency)} />}
        {member && (
          <>
            <Stat label={t.settlement} value={money(member.liquidity, currency)} detail={member.forecast.account} />
            <Stat label={t.pays} value={money(member.forecast.paid, currency)} />
            <Stat label={t.receives} value={money(member.forecast.received, currency)} />
            <Stat label={t.queued} value={count(member.forecast.queued)} />
          </>
        )}
      </div>
      <p class="muted small">{member && cutoff ? `${t.cutoff}: ${dateTime(cutoff)}` : t.noClearing}</p>
    </Section>
  );
}

export function Liquidity() {
  const staff = useStaff();
  const found = useLoad(() => loadPositions(staff), [], POSITIONS_REFRESH);
  return (
    <Loaded of={found}>
      {(positions) =>
        positions.length === 0 ? (
          <Empty icon="bank" title={t.none} />
        ) : (
          positions.map((position) => <Currency key={position.currency.asset} position={position} />)
        )
      }
    </Loaded>
  );
}
