// The findings of a review, with a box for each override. A double tap cannot both tick a box and confirm.
import type { JSX } from 'preact';
import { type Finding, findingText } from '../finding-texts.ts';
import { defineMessages } from '../i18n.ts';
import type { Review } from '../review.ts';
import { Text } from './content.tsx';
import { ErrorNotice, Notice } from './feedback.tsx';
import { Checkbox } from './form.tsx';

const overrides = defineMessages<Record<string, string>>(
  {
    to_bank: 'This payment is meant for the bank itself, not for one of its customers',
    allow_unpaid: 'Close the account anyway, although this may then never be paid',
  },
  {
    to_bank: '这笔款项确是付给该银行本身，而非其客户',
    allow_unpaid: '即使上述款项或卡券可能无法再兑付，仍要销户',
  },
);

const t = defineMessages({ anyway: 'Go on anyway' }, { anyway: '仍要继续' });

export function FindingNotice({ finding }: { finding: Finding }): JSX.Element {
  const { translated, original } = findingText(finding);
  const { code, severity } = finding;
  return (
    <div data-finding={code}>
      <Notice tone={severity === 'stop' ? 'danger' : severity === 'note' ? 'info' : 'warning'}>
        {translated.map((text) => (
          <p key={text}>
            <Text>{text}</Text>
          </p>
        ))}
        {original.map((text) => (
          <p key={text} lang="en">
            <Text>{text}</Text>
          </p>
        ))}
      </Notice>
    </div>
  );
}

export function Findings({ review }: { review: Review }): JSX.Element {
  const { findings, error, reload, offered, ticked, tick } = review;
  return (
    <div class="findings stack" aria-busy={!findings && !error}>
      {findings?.map((finding, place) => (
        <FindingNotice key={place} finding={finding} />
      ))}
      {offered.map((name) => (
        <Checkbox
          key={name}
          label={overrides[name] ?? t.anyway}
          checked={ticked.includes(name)}
          onValue={(isTicked) => tick(name, isTicked)}
        />
      ))}
      <ErrorNotice error={error} onRetry={reload} />
    </div>
  );
}
