// A choice of the wallet's vouchers, gift cards and points. An asset is in the choice once for each voucher.
import type { JSX } from 'preact';
import { Checkbox, Text } from '../shared/ui/index.ts';
import { type Holding, isCounted } from './assets.ts';

export interface VoucherOption {
  asset: string;
  name: string;
  detail: string;
  /** How many can be chosen. */
  most: number;
}

/** A gift card is one part whatever its balance, and a sale takes one voucher of a group. */
export const mostOf = (holding: Holding | undefined): number =>
  holding && isCounted(holding) && !holding.voucher?.terms.group ? Number(holding.available) : 1;

interface Props {
  legend: string;
  options: VoucherOption[];
  chosen: string[];
  limit: number;
  isDisabled?: boolean;
  onChoose: (chosen: string[]) => void;
}

export function VoucherChoice({ legend, options, chosen, limit, isDisabled, onChoose }: Props): JSX.Element {
  const isFull = chosen.length >= limit;
  // Ticking a voucher brings up the box for the next of its kind.
  const boxesOf = ({ asset, name, detail, most }: VoucherOption) => {
    const ticked = chosen.filter((each) => each === asset).length;
    const length = Math.max(1, ticked, isFull ? 0 : Math.min(most, ticked + 1));
    const without = chosen.filter((_, place) => place !== chosen.lastIndexOf(asset));
    return Array.from({ length }, (_, index) => (
      <Checkbox
        key={`${asset} ${index}`}
        label={
          <>
            <Text>{name}</Text>
            {index > 0 && ` (${index + 1})`}{' '}
            <span class="wallet-line muted small">
              <Text>{detail}</Text>
            </span>
          </>
        }
        checked={index < ticked}
        disabled={isFull && index >= ticked}
        onValue={(isTicked) => onChoose(isTicked ? [...chosen, asset] : without)}
      />
    ));
  };
  return (
    <fieldset class="wallet-choice" disabled={isDisabled}>
      <legend>{legend}</legend>
      {options.flatMap(boxesOf)}
    </fieldset>
  );
}
