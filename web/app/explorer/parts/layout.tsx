// The building blocks of a screen.
import { InputError } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { useContext, useEffect } from 'preact/hooks';
import { setTitle } from '../../shared/brand.ts';
import { errorText, isNotFound } from '../../shared/errors.ts';
import { givenName } from '../../shared/format.ts';
import type { Load } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Empty, ErrorNotice, Loading, Notice } from '../../shared/ui/index.ts';
import { hasStatus, SessionContext } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    forbidden: 'Your credential does not allow this',
    forbiddenHint: 'It is outside your role or scope. The node’s operator can issue a token that covers it.',
    malformed: 'This address is not valid',
    malformedHint: 'The link may have been cut off or mistyped. Try the search box.',
    notFound: 'Not found',
    stale: 'This may be out of date.',
  },
  {
    forbidden: '无权查看',
    forbiddenHint: '该内容超出了当前令牌的角色或授权范围。如需查看，请向节点运维人员申请。',
    malformed: '链接无效',
    malformedHint: '链接可能不完整或有误，请试试搜索。',
    notFound: '未找到',
    stale: '以下内容可能不是最新的。',
  },
);

interface ScreenProps {
  title: string;
  subtitle?: ComponentChildren;
  actions?: ComponentChildren;
  children: ComponentChildren;
}

export function Screen({ title, subtitle, actions, children }: ScreenProps): VNode {
  const network = givenName(useContext(SessionContext)?.status.name ?? w.explorer);
  useEffect(() => {
    setTitle(title === network ? title : `${title} · ${network}`);
  });
  return (
    <>
      <div class="screen-head">
        <div>
          <h1 tabIndex={-1}>{title}</h1>
          {subtitle !== undefined && <div class="muted">{subtitle}</div>}
        </div>
        {actions !== undefined && <div class="row no-print">{actions}</div>}
      </div>
      {children}
    </>
  );
}

interface PanelProps {
  title?: ComponentChildren;
  action?: ComponentChildren;
  children: ComponentChildren;
}

export function Panel({ title, action, children }: PanelProps): VNode {
  return (
    <section class="panel">
      {title !== undefined && (
        <div class="panel-head">
          <h2>{title}</h2>
          {action}
        </div>
      )}
      {children}
    </section>
  );
}

type Detail = [label: string, value: ComponentChildren] | false | undefined;

/** Labelled values. Those without a value are left out. */
export function Details({ items }: { items: Detail[] }): VNode {
  const shown = items.filter((item): item is [string, ComponentChildren] => {
    return Array.isArray(item) && item[1] !== undefined && item[1] !== false && item[1] !== '';
  });
  return (
    <dl class="details">
      {shown.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function BadAddress(): VNode {
  return (
    <Panel>
      <Empty icon="link" title={t.malformed}>
        {t.malformedHint}
      </Empty>
    </Panel>
  );
}

interface AnswerProps<Data> {
  of: Load<Data>;
  /** What to say if the node answers 404. */
  missing?: string;
  children: (data: Data) => ComponentChildren;
}

/** Shows loaded data, or explains why there is none. */
export function Answer<Data>({ of: { data, error, reload }, missing, children }: AnswerProps<Data>): VNode {
  if (data !== undefined) {
    return (
      <>
        {error !== undefined && (
          <Notice tone="warning">
            {t.stale} {errorText(error)}
          </Notice>
        )}
        {children(data)}
      </>
    );
  }
  if (error === undefined) return <Loading />;
  if (hasStatus(error, 403))
    return (
      <Panel>
        <Empty icon="lock" title={t.forbidden}>
          {t.forbiddenHint}
        </Empty>
      </Panel>
    );
  if (hasStatus(error, 400) || error instanceof InputError) return <BadAddress />;
  if (isNotFound(error))
    return (
      <Panel>
        <Empty icon="search" title={t.notFound}>
          {missing}
        </Empty>
      </Panel>
    );
  return <ErrorNotice error={error} onRetry={reload} />;
}

interface PagerProps {
  /** The route of the first page, unless this is the first page. */
  first: string | false;
  next: string | false;
  isAscending?: boolean;
}

export function Pager({ first, next, isAscending = false }: PagerProps): VNode | null {
  if (first === false && next === false) return null;
  return (
    <nav class="pager no-print" aria-label={w.pages}>
      {first !== false && (
        <a class="link-button" href={`#${first}`}>
          {isAscending ? w.firstPage : w.newest}
        </a>
      )}
      {next !== false && (
        <a class="link-button" href={`#${next}`}>
          {isAscending ? w.nextPage : w.older}
        </a>
      )}
    </nav>
  );
}
