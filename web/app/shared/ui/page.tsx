import type { ComponentChildren } from 'preact';
import { common, language, setLanguage } from '../i18n.ts';
import { classes, IconButton } from './button.tsx';
import { Icon, type IconName } from './icon.tsx';
import '../styles/base.css';
import '../styles/controls.css';
import '../styles/content.css';
import '../styles/dialogs.css';
import '../styles/cards.css';

export function LanguageSwitch() {
  const other = language() === 'zh' ? 'en' : 'zh';
  return (
    <button type="button" class="language-switch" lang={other} onClick={() => setLanguage(other)}>
      {other === 'zh' ? '中文' : 'English'}
    </button>
  );
}

interface PageProps {
  title: ComponentChildren;
  subtitle?: ComponentChildren;
  onBack?: () => void;
  actions?: ComponentChildren;
  nav?: ComponentChildren;
  wide?: boolean;
  children?: ComponentChildren;
}

export function Page({ title, subtitle, onBack, actions, nav, wide, children }: PageProps) {
  return (
    <div class={classes('page', wide && 'page-wide', Boolean(nav) && 'page-with-nav')}>
      <header class="page-header no-print">
        {onBack && <IconButton icon="back" label={common.back} onClick={() => onBack()} />}
        <div class="page-title">
          <h1>{title}</h1>
          {subtitle && <div class="muted small">{subtitle}</div>}
        </div>
        {actions}
        <LanguageSwitch />
      </header>
      {nav}
      <main class="stack">{children}</main>
    </div>
  );
}

interface ChoiceProps<Id extends string> {
  label: string;
  items: readonly { id: Id; label: string; icon?: IconName }[];
  current: string | undefined;
  onSelect: (id: Id) => void;
}

export function TabBar<Id extends string>({ label, items, current, onSelect }: ChoiceProps<Id>) {
  return (
    <nav class="tab-bar no-print" aria-label={label}>
      {items.map(({ id, label, icon }) => (
        <button key={id} type="button" aria-current={id === current ? 'page' : undefined} onClick={() => onSelect(id)}>
          {icon && <Icon name={icon} />}
          <span>{label}</span>
        </button>
      ))}
    </nav>
  );
}

export function Segmented<Id extends string>({ label, items, current, onSelect }: ChoiceProps<Id>) {
  return (
    <div class="segmented" role="group" aria-label={label}>
      {items.map(({ id, label }) => (
        <button key={id} type="button" aria-pressed={id === current} onClick={() => onSelect(id)}>
          {label}
        </button>
      ))}
    </div>
  );
}
