import { common, defineMessages } from '../i18n.ts';
import { Button, CopyButton } from './button.tsx';

const t = defineMessages({ copyLink: 'Copy link' }, { copyLink: '复制链接' });

export interface Shared {
  url: string;
  title: string;
  text?: string;
}

/** Copy, and the system's share sheet where the browser has one. */
export function ShareButtons({ url, title, text }: Shared) {
  // Closing the share sheet rejects the promise.
  const share = (): void => void navigator.share({ url, title, text }).catch(() => undefined);
  return (
    <div class="share-buttons no-print">
      {'share' in navigator && (
        <Button icon="share" onClick={share}>
          {common.share}
        </Button>
      )}
      <CopyButton text={url} label={t.copyLink} />
    </div>
  );
}
