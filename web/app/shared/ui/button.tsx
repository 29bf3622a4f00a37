import type { ButtonHTMLAttributes, ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { common } from '../i18n.ts';
import { Icon, type IconName } from './icon.tsx';

export const classes = (...names: (string | false | undefined)[]): string => names.filter(Boolean).join(' ');

interface ButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'class' | 'icon' | 'children'> {
  kind?: 'primary' | 'secondary' | 'quiet' | 'danger';
  icon?: IconName;
  /** Shows a spinner and ignores clicks, but keeps the focus. */
  busy?: boolean;
  block?: boolean;
  small?: boolean;
  class?: string;
  children?: ComponentChildren;
}

export function Button({ kind = 'primary', icon, busy, block, small, children, onClick, ...rest }: ButtonProps) {
  return (
    <button
      type="button"
      {...rest}
      class={classes('button', `button-${kind}`, block && 'button-block', small && 'button-small', rest.class)}
      aria-disabled={busy || undefined}
      onClick={busy ? (event) => event.preventDefault() : onClick}
    >
      {busy ? <span class="spinner" /> : icon && <Icon name={icon} />}
      <span>{children}</span>
    </button>
  );
}

export function IconButton(props: { icon: IconName; label: string; onClick: () => void; disabled?: boolean }) {
  const { icon, label, onClick, disabled } = props;
  return (
    <button type="button" class="icon-button" aria-label={label} title={label} disabled={disabled} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
}

async function copyText(text: string, beside: Element): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // The browsers inside chat apps have only the older method. Outside an open dialog, nothing can be selected.
    const area = Object.assign(document.createElement('textarea'), { value: text, className: 'visually-hidden' });
    beside.after(area);
    area.select();
    const isCopied = document.execCommand('copy');
    area.remove();
    return isCopied;
  }
}

export function CopyButton({ text, label, ...rest }: { text: string; label?: string } & ButtonProps) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    const timer = isCopied ? setTimeout(() => setCopied(false), 2500) : undefined;
    return () => clearTimeout(timer);
  }, [isCopied]);
  return (
    <Button
      kind="secondary"
      icon={isCopied ? 'check' : 'copy'}
      aria-live="polite"
      {...rest}
      onClick={(event) => void copyText(text, event.currentTarget).then(setCopied)}
    >
      {isCopied ? common.copied : (label ?? common.copy)}
    </Button>
  );
}
