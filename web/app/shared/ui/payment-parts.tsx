// The rows for `Facts` that show the parts of a payment.
import type { ComponentChildren } from 'preact';
import { assetText, money, type Unit } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import type { Part } from '../payment-parts.ts';
import { Text } from './content.tsx';

const t = defineMessages({ money: 'Money' }, { money: '余额支付' });

/** A shop chooses a voucher's name, so it is quoted and cannot pass for another row. */
export const partFacts = (parts: readonly Part[], unit: Unit): [ComponentChildren, string][] =>
  parts.map(({ name, amount }, place) => [
    name === undefined ? t.money : <Text key={place}>{assetText({ asset: '', name, kind: 'voucher' })}</Text>,
    money(amount, unit),
  ]);
