import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from './icon.tsx';

export type Tone = 'info' | 'success' | 'warning' | 'danger';

/** Text from a user. Its direction and length do not affect the text around it. */
export function Text({ children }: { children: ComponentChildren }) {
  return <bdi class="user-text">{children}</bdi>;
}

interface RowProps {
  title: ComponentChildren;
  detail?: ComponentChildren;
  value?: ComponentChildren;
  icon?: IconName;
  href?: string;
  onClick?: () => void;
  children?: ComponentChildren;
}

export function Row({ title, detail, value, icon, href, onClick, children }: RowProps) {
  const content = (
    <>
      {icon && (
        <span class="list-icon">
          <Icon name={icon} />
        </span>
      )}
      <span class="list-text">
        <span class="list-title">{title}</span>
        {detail && <span class="list-detail">{detail}</span>}
      </span>
      {value !== undefined && <span class="list-value">{value}</span>}
      {(href ?? onClick) && <Icon name="chevron" />}
    </>
  );
  return (
    <li>
      {href ? (
        <a class="list-row" href={href} onClick={onClick}>
          {content}
        </a>
      ) : onClick ? (
        <button type="button" class="list-row" onClick={onClick}>
          {content}
        </button>
      ) : (
        <div class="list-row">{content}</div>
      )}
      {children && <div class="list-actions row">{children}</div>}
    </li>
  );
}

/** A label with its value. Anything false is left out. */
export type Fact = readonly ComponentChildren[] | false | undefined | null | '' | 0 | 0n;

export function Facts({ items }: { items: readonly Fact[] }) {
  return (
    <dl class="facts">
      {items.map((item, index) =>
        item ? (
          <div key={index}>
            <dt>{item[0]}</dt>
            <dd>{item[1]}</dd>
          </div>
        ) : null,
      )}
    </dl>
  );
}

export function Stat({
  label,
  value,
  detail,
}: {
  label: string;
  value: ComponentChildren;
  detail?: ComponentChildren;
}) {
  return (
    <div class="stat">
      <div class="muted small">{label}</div>
      <div class="stat-value">{value}</div>
      {detail && <div class="muted small">{detail}</div>}
    </div>
  );
}

export function Badge({ tone, children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`badge tone-${tone ?? 'neutral'}`}>{children}</span>;
}

export function Empty({ icon, title, children }: { icon?: IconName; title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      {icon && <Icon name={icon} />}
      <p class="empty-title">{title}</p>
      {children && <div class="muted">{children}</div>}
    </div>
  );
}
