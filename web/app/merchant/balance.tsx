// The shop's money, in each currency that it holds.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren } from 'preact';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Stat } from '../shared/ui/index.ts';

const t = defineMessages(
  {
    available: 'Available balance',
    reserved: (amount: string) => `Another ${amount} is reserved.`,
    frozen: 'The issuer has frozen this balance.',
  },
  {
    available: '可用余额',
    reserved: (amount) => `另有 ${amount} 已预留。`,
    frozen: '该余额已被发行方冻结。',
  },
);

interface Props {
  currencies: Unit[];
  balances: Api['Balance'][];
  children?: ComponentChildren;
}

export function Balance({ currencies, balances, children }: Props) {
  const balanceOf = ({ asset }: Unit) => balances.find((balance) => balance.asset === asset);
  const held = currencies.filter((currency) => balanceOf(currency) !== undefined);
  return (
    <section class="card spread desk-balance" aria-label={t.available}>
      {(held.length > 0 ? held : currencies.slice(0, 1)).map((currency) => {
        const balance = balanceOf(currency);
        const reserved = BigInt(balance?.held ?? 0);
        return (
          <Stat
            key={currency.asset}
            label={t.available}
            value={money(balance?.available ?? 0n, currency)}
            detail={balance?.frozen ? t.frozen : reserved > 0n && t.reserved(money(reserved, currency))}
          />
        );
      })}
      {children && <div class="row">{children}</div>}
    </section>
  );
}
