import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useElementId } from '../hooks.ts';
import { common } from '../i18n.ts';
import { Button, classes, IconButton } from './button.tsx';
import { type Fact, Facts } from './content.tsx';
import { clearToast, ErrorNotice, Messages } from './feedback.tsx';
import { Icon } from './icon.tsx';

interface ModalProps {
  class: string;
  titleId: string;
  onClose: (() => void) | undefined;
  children: ComponentChildren;
}

/** The browser keeps the focus inside it. Its heading gets the focus, so that a stray Enter confirms nothing. */
function Modal({ titleId, onClose, children, ...props }: ModalProps) {
  const element = useRef<HTMLDialogElement>(null);
  const open = (): void => {
    const dialog = element.current;
    if (dialog?.isConnected && !dialog.open) dialog.showModal();
  };
  useLayoutEffect(() => {
    const [dialog, opener] = [element.current, document.activeElement];
    clearToast();
    open();
    (dialog?.querySelector<HTMLElement>('[autofocus]') ?? document.getElementById(titleId))?.focus();
    return () => {
      dialog?.close();
      if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    };
  }, [titleId]);
  const cancel = (event: Event): void => {
    // A cancelled file picker sends the same event.
    if (event.target !== element.current) return;
    event.preventDefault();
    onClose?.();
  };
  return (
    // A second Escape closes a dialog without asking, so it is opened again for as long as it is rendered.
    <dialog ref={element} class={props.class} aria-labelledby={titleId} onCancel={cancel} onClose={open}>
      <Messages />
      {children}
    </dialog>
  );
}

export function Sheet({
  title,
  onClose,
  children,
}: {
  title: ComponentChildren;
  onClose?: () => void;
  children: ComponentChildren;
}) {
  const titleId = useElementId();
  return (
    <Modal class="sheet" titleId={titleId} onClose={onClose}>
      <div class="sheet-header">
        <h2 id={titleId} tabIndex={-1}>
          {title}
        </h2>
        {onClose && <IconButton icon="close" label={common.close} onClick={() => onClose()} />}
      </div>
      <div class="stack">{children}</div>
    </Modal>
  );
}

interface Summary {
  title: ComponentChildren;
  amount?: ComponentChildren;
  facts?: readonly Fact[];
  children?: ComponentChildren;
}

interface ConfirmProps extends Summary {
  /** The label of the button, which names the action. */
  confirm: string;
  busy?: boolean;
  error?: unknown;
  danger?: boolean;
  onConfirm: () => void;
  onClose: () => void;
}

export function ConfirmSheet({ title, amount, facts, confirm, busy, error, danger, ...props }: ConfirmProps) {
  return (
    <Sheet title={title} onClose={busy ? undefined : props.onClose}>
      {amount && <p class="amount center">{amount}</p>}
      {facts && <Facts items={facts} />}
      {props.children}
      <ErrorNotice error={error} />
      <Button kind={danger ? 'danger' : 'primary'} block busy={busy} onClick={() => props.onConfirm()}>
        {confirm}
      </Button>
    </Sheet>
  );
}

interface ResultProps extends Summary {
  tone: 'success' | 'danger' | 'warning' | 'pending';
  /** The label of the closing button. */
  done?: string;
  onDone?: () => void;
  /** Fills the screen with the tone's colour, to be read from a distance. */
  solid?: boolean;
}

const RESULT_ICONS = { success: 'check', danger: 'close', warning: 'alert' } as const;
/** The second tap of a double tap on the confirmation must not dismiss the result. */
const DOUBLE_TAP = 500;

export function ResultScreen({ tone, title, amount, facts, done, onDone, solid, children }: ResultProps) {
  const titleId = useElementId();
  const shownAt = useRef(0);
  useLayoutEffect(() => {
    shownAt.current = performance.now();
    document.getElementById(titleId)?.focus();
  }, [tone, titleId]);
  const finish = (event: MouseEvent): void => {
    if (event.detail < 2 || performance.now() - shownAt.current > DOUBLE_TAP) onDone?.();
  };
  return (
    <Modal class={classes('result', `result-${tone}`, solid && 'result-solid')} titleId={titleId} onClose={onDone}>
      <div class="result-body">
        <div class="result-head" aria-live="assertive">
          <span class="result-icon">
            {tone === 'pending' ? <span class="spinner" /> : <Icon name={RESULT_ICONS[tone]} />}
          </span>
          <h2 id={titleId} tabIndex={-1}>
            {title}
          </h2>
          {amount && <p class="amount">{amount}</p>}
        </div>
        {(facts ?? children) && (
          <div class="result-details stack">
            {facts && <Facts items={facts} />}
            {children}
          </div>
        )}
        {onDone && (
          <Button class="result-done" block onClick={finish}>
            {done ?? common.done}
          </Button>
        )}
      </div>
    </Modal>
  );
}
