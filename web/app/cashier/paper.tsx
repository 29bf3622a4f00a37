// A slip of labelled amounts, such as a receipt or a day's report, to read, print or share as text.
import { type ComponentChildren, render } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, CopyButton, Text } from '../shared/ui/index.ts';

const t = defineMessages({ copy: 'Copy as text' }, { copy: '复制文字' });

export interface Slip {
  title: string;
  sections: { heading?: string; rows: (readonly [label: string, value: string])[] }[];
  /** Ends the text form. */
  footer?: string[];
}

function slipText({ title, sections, footer = [] }: Slip): string {
  const blocks = sections.map(({ heading, rows }) =>
    [...(heading ? [heading] : []), ...rows.map(([label, value]) => `${label}  ${value}`)].join('\n'),
  );
  return [title, ...blocks, ...footer].join('\n\n');
}

export function Paper({ slip, children }: { slip: Slip; children?: ComponentChildren }) {
  return (
    <div class="till-paper stack">
      <p class="center">
        <strong>
          <Text>{slip.title}</Text>
        </strong>
      </p>
      {slip.sections.map(({ heading, rows }, section) => (
        <div key={section} class="till-paper-section">
          {heading && (
            <h3>
              <Text>{heading}</Text>
            </h3>
          )}
          <dl class="till-lines">
            {rows.map(([label, value], row) => (
              <div key={row}>
                <dt>
                  <Text>{label}</Text>
                </dt>
                <dd>
                  <Text>{value}</Text>
                </dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
      {children}
    </div>
  );
}

/** A browser cuts a dialog off at the end of the first sheet, so what is printed is a copy outside the page. */
function usePrintedCopy(content: ComponentChildren): void {
  const [copy] = useState(() => Object.assign(document.createElement('div'), { className: 'print-only till-print' }));
  useLayoutEffect(() => {
    document.body.append(copy);
    document.body.classList.add('till-printing');
    return () => {
      render(null, copy);
      copy.remove();
      document.body.classList.remove('till-printing');
    };
  }, [copy]);
  useLayoutEffect(() => render(<>{content}</>, copy));
}

/** `extra` draws what follows the amounts, once for the screen and once for the printer. */
export function PrintablePaper({ slip, extra }: { slip: Slip; extra?: () => ComponentChildren }) {
  usePrintedCopy(<Paper slip={slip}>{extra?.()}</Paper>);
  const text = slipText(slip);
  // Closing the share sheet rejects the promise.
  const share = (): void => void navigator.share({ title: slip.title, text }).catch(() => undefined);
  return (
    <>
      <Paper slip={slip}>{extra?.()}</Paper>
      <div class="row">
        <Button icon="print" onClick={() => print()}>
          {common.print}
        </Button>
        {'share' in navigator && (
          <Button kind="secondary" icon="share" onClick={share}>
            {common.share}
          </Button>
        )}
        <CopyButton text={text} label={t.copy} />
      </div>
    </>
  );
}
