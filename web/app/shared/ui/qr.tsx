import { useMemo } from 'preact/hooks';
import encodeQR from 'qr';
import { defineMessages } from '../i18n.ts';
import { profile } from '../profile.ts';
import { OpenAs } from './open-as.tsx';
import { ShareButtons, type Shared } from './share.tsx';

const t = defineMessages({ link: 'Link', code: 'QR code of the link' }, { link: '链接', code: '链接二维码' });

/** Always black on white with its quiet zone, because scanners need that. */
export function QrCode({ text, label }: { text: string; label: string }) {
  const [size, path] = useMemo(() => {
    const rows = encodeQR(text, 'raw', { ecc: 'medium', border: 4 });
    const modules = rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
    return [rows.length, modules.join('')] as const;
  }, [text]);
  return (
    <svg
      class="qr-code"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${size} ${size}`}
      shape-rendering="crispEdges"
      // A test network's start page has no camera between its phone and its till.
      data-scan={profile && text}
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}

export function ShareLink(shared: Shared) {
  return (
    <div class="stack">
      <OpenAs url={shared.url} />
      <QrCode text={shared.url} label={t.code} />
      <div class="input">
        <input
          class="mono small"
          aria-label={t.link}
          readOnly
          value={shared.url}
          onFocus={(event) => event.currentTarget.select()}
        />
      </div>
      <ShareButtons {...shared} />
    </div>
  );
}
