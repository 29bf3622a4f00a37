// Getting paid: the account's own payment code, and requests for a certain amount.
import type { Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { writePaymentCode } from '../shared/emv.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { Button, CopyButton, ErrorNotice, Field, Form, Row, Text } from '../shared/ui/index.ts';
import { QrCode } from '../shared/ui/qr.tsx';
import { useAssetChoice } from './asset-choice.tsx';
import { loadAsset, sumText } from './assets.ts';
import { useWallet, WEEK } from './context.ts';
import { AmountField, bind, readAmount, readText, useInput } from './fields.tsx';
import { nicknameOf } from './nickname.ts';
import { requestedText } from './request.tsx';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Receive',
    picture: 'Your payment code',
    hint: 'The payer scans this with their wallet.',
    copy: 'Copy account number',
    asset: 'Receive in',
    request: 'Request an amount',
    create: 'Create the request link',
    rule: 'Anyone with the link can pay it once, within seven days.',
    open: 'Open requests',
    outgoing: 'You asked',
    incoming: (payee: string) => `${payee} asks you`,
  },
  {
    title: '收款',
    picture: '我的收款码',
    hint: '请对方用卡包里的“扫一扫”付款。',
    copy: '复制账号',
    asset: '收款币种',
    request: '设置金额',
    create: '生成收款链接',
    rule: '链接 7 天内有效，仅可支付一次。',
    open: '待付款的收款单',
    outgoing: '我发起的',
    incoming: (payee) => `${payee} 向你收款`,
  },
);

async function loadRequests(client: Client, account: string) {
  const { requests } = await client.get('/v1/requests', { query: { account } });
  return Promise.all(requests.map(async (request) => ({ request, of: await loadAsset(request.asset) })));
}

export function Receive(): JSX.Element {
  const { account, client, label, go } = useWallet();
  const { asset, field: choice } = useAssetChoice(t.asset);
  const name = label || nicknameOf(account);
  const requests = useLoad(() => loadRequests(client, account), []);
  const network = useLoad(ownNetwork, []);
  const request = () => {
    go(`new-request/${asset?.asset ?? ''}`);
  };
  return (
    <Screen title={t.title}>
      <section class="card stack center">
        <ErrorNotice error={network.error} onRetry={network.reload} />
        {asset && network.data && (
          <QrCode
            text={writePaymentCode({ account, asset: asset.asset, ...(name && { name }) }, network.data)}
            label={t.picture}
          />
        )}
        <p class="mono">{account}</p>
        <p class="muted small">{t.hint}</p>
        <CopyButton text={account} label={t.copy} />
      </section>
      {choice}
      <Button kind="primary" block onClick={request}>
        {t.request}
      </Button>
      <ErrorNotice error={requests.error} onRetry={requests.reload} />
      {requests.data && requests.data.length > 0 && <h2>{t.open}</h2>}
      <ul class="list">
        {requests.data?.map((entry) => {
          const { request: id, to, to_label: payee = to, note } = entry.request;
          const detail = [to === account ? t.outgoing : t.incoming(payee), note].filter(Boolean).join(' · ');
          return (
            <Row
              key={id}
              title={<Text>{requestedText(entry)}</Text>}
              detail={<Text>{detail}</Text>}
              href={hrefOf(`request/${id}`)}
            />
          );
        })}
      </ul>
    </Screen>
  );
}

export function NewRequest({ asset: initial }: { asset: string }): JSX.Element {
  const { account, perform } = useWallet();
  const { asset: of, field: choice } = useAssetChoice(t.asset, { initial });
  const [typed, reason] = [useInput(), useInput()];
  const submit = () => {
    const [amount, note] = [of && readAmount(typed, of), readText(reason, 140)];
    if (!of || !amount || note === undefined) return;
    const until = BigInt(Math.round(ledgerNow()) + WEEK);
    perform({
      id: `request:${of.asset}:${amount}:${note}`,
      receipt: { result: 'requested', amount: sumText({ amount, of }), next: 'request/{id}', isShownByNext: true },
      instructions: [
        { type: 'RequestCreate', to: account, asset: of.asset, amount, times: 1, until, reference: '', note },
      ],
    });
  };
  return (
    <Screen title={t.request} parent="receive">
      <Form onSubmit={submit}>
        {choice}
        {of && <AmountField input={typed} of={of} />}
        <Field label={words.optionalNote} autocomplete="off" {...bind(reason)} />
        <p class="muted small">{t.rule}</p>
        <Button type="submit" kind="primary" block>
          {t.create}
        </Button>
      </Form>
    </Screen>
  );
}
