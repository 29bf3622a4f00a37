import { defineMessages } from '../i18n.ts';
import { profile, roleUrl } from '../profile.ts';

const t = defineMessages(
  { customer: 'Open as the customer', friend: 'Open as the friend' },
  { customer: '以顾客身份打开', friend: '以好友身份打开' },
);

/** The end of a link that is meant for a wallet's holder. */
export const walletTarget = (url: string): string | undefined => /\/((?:gift|wallet|checkout)[?#]\S+)/.exec(url)?.[1];

/** On a test network, takes the place of sending a link to another phone. */
export function OpenAs({ url, chain = profile?.network }: { url: string; chain?: string }) {
  const target = walletTarget(url);
  if (!chain || !target) return null;
  const others = (['customer', 'friend'] as const).filter((role) => role !== profile?.role);
  return (
    <div class="share-buttons no-print">
      {others.map((role) => (
        <a key={role} class="button button-primary" href={roleUrl(chain, role, target)} target="_blank" rel="noopener">
          {t[role]}
        </a>
      ))}
    </div>
  );
}
