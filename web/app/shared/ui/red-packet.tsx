import type { ComponentChildren } from 'preact';
import { defineMessages } from '../i18n.ts';
import { Text } from './content.tsx';

const t = defineMessages(
  { before: 'From ', after: '', greeting: 'Best wishes!' },
  { before: '', after: ' 的红包', greeting: '恭喜发财，大吉大利' },
);

export function RedPacket({
  from,
  greeting,
  children,
}: {
  from: string;
  greeting?: string;
  children?: ComponentChildren;
}) {
  return (
    <article class="red-packet">
      <div class="red-packet-flap">
        <p>
          {t.before}
          <Text>{from}</Text>
          {t.after}
        </p>
        <p class="red-packet-greeting">
          <Text>{greeting || t.greeting}</Text>
        </p>
      </div>
      <div class="red-packet-body">{children}</div>
    </article>
  );
}
