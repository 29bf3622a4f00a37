import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { errorText } from '../errors.ts';
import { type Load, useObservable } from '../hooks.ts';
import { common, defineMessages } from '../i18n.ts';
import { isConnected, isStale } from '../ledger.ts';
import { Observable } from '../observable.ts';
import { FindingError } from '../user-error.ts';
import { Button } from './button.tsx';
import type { Tone } from './content.tsx';
import { Icon } from './icon.tsx';

const t = defineMessages(
  { offline: 'Connection lost. Reconnecting…', stale: 'This page may be out of date. Recent payments may be missing.' },
  { offline: '网络已断开，正在重新连接…', stale: '本页内容可能不是最新的，最近的付款可能尚未显示。' },
);

const ICONS = { info: 'info', success: 'check', warning: 'alert', danger: 'alert' } as const;

export function Notice({ tone = 'info', children }: { tone?: Tone; children: ComponentChildren }) {
  return (
    <div class={`notice tone-${tone}`} role={tone === 'danger' ? 'alert' : 'status'}>
      <Icon name={ICONS[tone]} />
      <div>{children}</div>
    </div>
  );
}

/** Shows nothing if there is no error. */
export function ErrorNotice({ error, onRetry }: { error: unknown; onRetry?: () => void }) {
  const hasError = Boolean(error);
  useLayoutEffect(() => {
    if (hasError) clearToast();
  }, [hasError]);
  if (!error) return null;
  return (
    <Notice tone="danger">
      <p data-finding={error instanceof FindingError ? error.code : undefined}>{errorText(error)}</p>
      {onRetry && (
        <Button kind="secondary" small onClick={() => onRetry()}>
          {common.retry}
        </Button>
      )}
    </Notice>
  );
}

export function Loading() {
  return (
    <div class="loading" role="status">
      <span class="spinner" />
      {common.loading}
    </div>
  );
}

export function Loaded<T>({ of, children }: { of: Load<T>; children: (data: T) => ComponentChildren }) {
  if (of.loading) return <Loading />;
  return (
    <>
      <ErrorNotice error={of.error} onRetry={of.reload} />
      {(of.data !== undefined || !of.error) && children(of.data as T)}
    </>
  );
}

const toastText = new Observable('');
let toastTimer: ReturnType<typeof setTimeout> | undefined;

export function clearToast(): void {
  toastText.set('');
  clearTimeout(toastTimer);
  removeEventListener('click', clearOnNextStep, true);
  removeEventListener('popstate', clearOnNextStep);
}

/** An action may lead to the screen with its result, and keeps its toast there. The second tap of a double tap does too. */
function clearOnNextStep(event: Event): void {
  if (event instanceof MouseEvent ? event.detail < 2 : event.isTrusted) clearToast();
}

/** Reports the last action, until the user's next click or navigation, a new dialog or an error. */
export function toast(text: string): void {
  toastText.set(text);
  clearTimeout(toastTimer);
  toastTimer = setTimeout(clearToast, 4000);
  addEventListener('click', clearOnNextStep, true);
  addEventListener('popstate', clearOnNextStep);
}

/** A modal dialog covers the page, so the page and each dialog are hosts, and the newest host shows the messages. */
const hosts = new Observable<object[]>([]);

/** The banner for a lost connection or stale answers, and the toast. */
export function Messages() {
  const [host] = useState({});
  useLayoutEffect(() => {
    hosts.set([host, ...hosts.value]);
    return () => hosts.set(hosts.value.filter((other) => other !== host));
  }, [host]);
  const [[top], connected, text] = [useObservable(hosts), useObservable(isConnected), useObservable(toastText)];
  const stale = useObservable(isStale);
  return (
    <div class="messages no-print" aria-live="polite">
      {top === host && (!connected || stale) && <div class="offline-banner">{connected ? t.stale : t.offline}</div>}
      {top === host && text && <div class="toast">{text}</div>}
    </div>
  );
}
