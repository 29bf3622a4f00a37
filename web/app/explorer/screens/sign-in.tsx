import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { errorText, UserError } from '../../shared/errors.ts';
import { useAction } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Button, Field, Form, Notice } from '../../shared/ui/index.ts';
import { Panel, Screen } from '../parts/layout.tsx';
import { clientFor, hasStatus } from '../session.ts';

const t = defineMessages(
  {
    title: 'Sign in',
    intro: 'This node’s ledger is private. You will see what your token’s role and scope allow.',
    token: 'API token',
    hint: 'It is kept for this tab only, and sent only to this node.',
    empty: 'Enter your token.',
    rejected: 'The node does not accept this token. It may be incomplete, expired or revoked.',
    ended: 'Your token has expired or was revoked. Sign in again.',
    help: 'No token? The node’s operator creates one with:',
  },
  {
    title: '登录',
    intro: '本节点的账本不对外公开。登录后可查看令牌的角色和授权范围所允许的内容。',
    token: 'API 令牌',
    hint: '令牌仅保存在当前标签页，且只发送给本节点。',
    empty: '请输入令牌。',
    rejected: '令牌无效，可能不完整、已过期或已被吊销。',
    ended: '令牌已过期或已被吊销，请重新登录。',
    help: '还没有令牌？请节点运维人员用以下命令创建：',
  },
);

export function SignIn({ hasEnded, onToken }: { hasEnded: boolean; onToken: (token: string) => void }): VNode {
  const [text, setText] = useState('');
  const signIn = useAction(async () => {
    const token = text.trim().replace(/^Bearer\s+/i, '');
    if (token === '') throw new UserError(t.empty);
    // Other characters cannot be sent in a header, which would look like a lost connection.
    if (!/^[!-~]+$/.test(token)) throw new UserError(t.rejected);
    try {
      await clientFor(token).status();
    } catch (error) {
      throw hasStatus(error, 401) ? new UserError(t.rejected) : error;
    }
    onToken(token);
  });
  return (
    <div class="narrow">
      <Screen title={t.title} subtitle={t.intro}>
        {hasEnded && <Notice tone="warning">{t.ended}</Notice>}
        <Panel>
          <Form onSubmit={() => signIn.run()}>
            <Field
              label={t.token}
              type="password"
              autocomplete="off"
              value={text}
              onValue={setText}
              hint={t.hint}
              error={signIn.error === undefined ? undefined : errorText(signIn.error)}
            />
            <Button type="submit" kind="primary" block busy={signIn.busy}>
              {t.title}
            </Button>
          </Form>
        </Panel>
        <p class="muted small">
          {t.help} <code class="mono">syndic-node token create NAME --role reader</code>
        </p>
      </Screen>
    </div>
  );
}
