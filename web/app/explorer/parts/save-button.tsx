import type { VNode } from 'preact';
import { errorText } from '../../shared/errors.ts';
import { download } from '../../shared/files.ts';
import { useAction } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Button, Notice } from '../../shared/ui/index.ts';
import { hasStatus } from '../session.ts';

const t = defineMessages(
  { forbidden: 'This proof would reveal other accounts’ balances, so it needs a credential with a wider scope.' },
  { forbidden: '该凭证包含其他账户的余额，需要授权范围更大的令牌才能下载。' },
);

interface SaveButtonProps {
  label: string;
  file: string;
  load: () => Promise<unknown>;
}

/** Downloads a JSON document of the node, such as a proof. */
export function SaveButton({ label, file, load }: SaveButtonProps): VNode {
  const save = useAction(async () => download(file, `${JSON.stringify(await load(), null, 2)}\n`, 'application/json'));
  return (
    <div class="save">
      <Button kind="secondary" icon="download" small busy={save.busy} onClick={() => save.run()}>
        {label}
      </Button>
      {save.error !== undefined && (
        <Notice tone="warning">{hasStatus(save.error, 403) ? t.forbidden : errorText(save.error)}</Notice>
      )}
    </div>
  );
}
