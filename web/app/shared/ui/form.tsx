import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAction, useElementId } from '../hooks.ts';
import { defineMessages } from '../i18n.ts';
import { UserError } from '../user-error.ts';
import { classes } from './button.tsx';
import { ErrorNotice } from './feedback.tsx';
import { Icon } from './icon.tsx';

const t = defineMessages(
  { choose: 'Choose a file', tooLarge: 'The file is too large.', unreadable: 'The file cannot be read.' },
  { choose: '选择文件', tooLarge: '文件过大。', unreadable: '无法读取文件。' },
);

const FILE_BYTES_MAX = 32 * 1024 * 1024;

export function Form(props: { onSubmit: () => void; class?: string; children: ComponentChildren }) {
  const submit = (event: Event): void => {
    event.preventDefault();
    props.onSubmit();
  };
  return (
    <form class={classes('stack', props.class)} noValidate onSubmit={submit}>
      {props.children}
    </form>
  );
}

interface Labelled {
  label: string;
  hint?: ComponentChildren;
  error?: string | false;
}

interface ControlProps {
  id: string;
  'aria-describedby': string | undefined;
  'aria-invalid': true | undefined;
}

function Control({
  label,
  hint,
  error,
  children,
}: Labelled & { children: (props: ControlProps) => ComponentChildren }) {
  const id = useElementId();
  const described = [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' ');
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, 'aria-describedby': described || undefined, 'aria-invalid': error ? true : undefined })}
      {hint && (
        <div id={`${id}-hint`} class="muted small">
          {hint}
        </div>
      )}
      {error && (
        <div id={`${id}-error`} class="field-error" role="alert">
          {error}
        </div>
      )}
    </div>
  );
}

interface FieldProps extends Labelled {
  value: string;
  onValue: (value: string) => void;
  suffix?: ComponentChildren;
  multiline?: boolean;
  /** Any other attribute of the input. */
  [attribute: string]: unknown;
}

export function Field({ label, hint, error, value, onValue, suffix, multiline, ...rest }: FieldProps) {
  const onInput = (event: Event): void => onValue((event.currentTarget as HTMLInputElement).value);
  const shared = { value, onInput, autocomplete: 'off' };
  return (
    <Control label={label} hint={hint} error={error}>
      {(control) => (
        <div class="input">
          {multiline ? (
            <textarea rows={3} {...shared} {...control} {...rest} />
          ) : (
            <input {...shared} {...control} {...rest} />
          )}
          {suffix && <span class="input-suffix">{suffix}</span>}
        </div>
      )}
    </Control>
  );
}

interface SelectProps<T extends string> extends Labelled {
  value: T;
  onValue: (value: T) => void;
  options: readonly { value: T; label: string }[];
  disabled?: boolean;
}

export function Select<T extends string>({ value, onValue, options, disabled, ...labelled }: SelectProps<T>) {
  return (
    <Control {...labelled}>
      {(control) => (
        <div class="input">
          <select
            {...control}
            value={value}
            disabled={disabled}
            onChange={(event) => onValue(event.currentTarget.value as T)}
          >
            {options.map((option) => (
              <option key={option.value} value={option.value}>
                {option.label}
              </option>
            ))}
          </select>
        </div>
      )}
    </Control>
  );
}

interface CheckboxProps {
  label: ComponentChildren;
  checked: boolean;
  onValue: (checked: boolean) => void;
  disabled?: boolean;
}

export function Checkbox({ label, onValue, ...rest }: CheckboxProps) {
  return (
    <label class="checkbox">
      <input type="checkbox" {...rest} onChange={(event) => onValue(event.currentTarget.checked)} />
      <span>{label}</span>
    </label>
  );
}

interface FileFieldProps extends Labelled {
  onText: (text: string, name: string) => unknown;
  accept?: string;
}

/** Unlike `File.text`, this honours a UTF-16 byte order mark, which PowerShell writes. */
function textOf(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(new UserError(t.unreadable));
    reader.readAsText(file);
  });
}

export function FileField({ onText, accept, ...labelled }: FileFieldProps) {
  const [name, setName] = useState('');
  const read = useAction(async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (!file) return;
    setName(file.name);
    const text = file.size > FILE_BYTES_MAX ? undefined : await textOf(file);
    // The same file can then be chosen again.
    input.value = '';
    if (text === undefined) throw new UserError(t.tooLarge);
    await onText(text, file.name);
  });
  return (
    <Control {...labelled}>
      {(control) => (
        <>
          <div class="input file-input">
            <Icon name="plus" />
            <bdi class="user-text">{name || t.choose}</bdi>
            <input {...control} type="file" accept={accept} onChange={(event) => read.run(event.currentTarget)} />
          </div>
          <ErrorNotice error={read.error} />
        </>
      )}
    </Control>
  );
}
