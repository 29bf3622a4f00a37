// The keys with which a cashier enters the bill total on a touch screen. A keyboard types into the field itself.
import { useRef } from 'preact/hooks';
import { defineMessages } from '../shared/i18n.ts';

const t = defineMessages(
  { keypad: 'Keypad', point: 'Decimal point', erase: 'Delete the last digit' },
  { keypad: '数字键盘', point: '小数点', erase: '删除一位' },
);

const KEYS = [...'123456789.0⌫'];

/** A key that would leave no valid amount does nothing. */
function afterKey(text: string, key: string, decimals: number): string {
  if (key === '⌫') return text.slice(0, -1);
  const fraction = /[.,。](.*)$/.exec(text)?.[1];
  if (key === '.') return fraction === undefined ? `${text || '0'}.` : text;
  if (fraction !== undefined && fraction.length >= decimals) return text;
  return text === '0' ? key : text + key;
}

interface KeypadProps {
  value: string;
  decimals: number;
  onValue: (text: string) => void;
}

export function Keypad({ value, decimals, onValue }: KeypadProps) {
  const wasTapped = useRef(false);
  const tap = (key: string, { detail }: MouseEvent): void => {
    // The second tap of a double tap on the previous screen must not enter a digit.
    if (detail < 2 || wasTapped.current) onValue(afterKey(value, key, decimals));
    wasTapped.current = true;
  };
  return (
    <div class="till-keypad" role="group" aria-label={t.keypad}>
      {KEYS.map((key) => (
        <button
          key={key}
          type="button"
          tabIndex={-1}
          aria-label={key === '.' ? t.point : key === '⌫' ? t.erase : undefined}
          disabled={key === '.' && decimals === 0}
          // The focus stays in the field, where a keyboard or a scanner goes on typing.
          onMouseDown={(event) => event.preventDefault()}
          onClick={(event) => tap(key, event)}
        >
          {key}
        </button>
      ))}
    </div>
  );
}
