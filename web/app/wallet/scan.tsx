// Scan to pay: reads a payment code or a link with the camera, or as pasted text.
import type { JSX } from 'preact';
import { readCardCode } from '../shared/cards.ts';
import { errorText } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { giftSuffix } from '../shared/ledger.ts';
import { ledgerOfLink, loadDirectory, withMark } from '../shared/ledgers.ts';
import { readGiftLink, readGiftSender } from '../shared/links.ts';
import { Button, Field, Form, Loaded, Notice } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { useWallet } from './context.ts';
import { bind, useInput } from './fields.tsx';
import { routeOfText } from './links.ts';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Scan',
    paste: 'Or paste a link, code or account number',
    open: 'Open',
    unknown: 'This is not a payment code, gift link or account number of this network.',
    otherLedger: 'This is at another bank. You cannot take part in its offers, auctions or agreements from here.',
    damaged: 'Damaged link',
    length: (length: number) =>
      `The id in this link has ${length} characters instead of 64. Copy the whole link, or ask for it again.`,
  },
  {
    title: '扫一扫',
    paste: '也可粘贴链接、收款码或账号',
    open: '打开',
    unknown: '无法识别：这不是本网络的收款码、礼物链接或账号。',
    otherLedger: '该内容属于其他银行，无法在此参与其买卖、拍卖或协议。',
    damaged: '链接不完整',
    length: (length) => `链接中的编号应有 64 位，现在是 ${length} 位。请复制完整链接，或请对方重新发送。`,
  },
);

export function Scan(): JSX.Element {
  const { go } = useWallet();
  const pasted = useInput();
  const { run: open, busy } = useAction(async (text: string) => {
    try {
      const at = await ledgerOfLink(text);
      const route = routeOfText(text.trim());
      const card = readCardCode(text);
      const gift = !route && /\/gift\b/i.test(text) ? readGiftLink(text) : undefined;
      // A gift opens on this network's own page, never at an address that the code names.
      if (gift && 'secret' in gift)
        location.assign(withMark(`gift${giftSuffix(gift.secret, readGiftSender(text))}`, at));
      else if (gift) go(`damaged/${gift.length}`);
      else if (route) go(withMark(route, at), { replace: true });
      else if (card) location.assign(`gift${giftSuffix(card)}`);
      else pasted.fail(t.unknown);
    } catch (error) {
      pasted.fail(errorText(error));
    }
  });
  const submit = () => {
    open(pasted.text);
  };
  return (
    <Screen title={t.title}>
      <Scanner onScan={open} />
      <Form onSubmit={submit}>
        <Field label={t.paste} autocomplete="off" autocapitalize="off" {...bind(pasted)} />
        <Button type="submit" kind="secondary" busy={busy} block>
          {t.open}
        </Button>
      </Form>
    </Screen>
  );
}

export function OnlyOnOwnLedger({ at, children }: { at: string; children: JSX.Element }): JSX.Element {
  const directory = useLoad(loadDirectory, []);
  if (directory.data?.own === at) return children;
  return (
    <Screen title={t.title}>
      <Loaded of={directory}>{() => <Notice tone="warning">{t.otherLedger}</Notice>}</Loaded>
    </Screen>
  );
}

export function DamagedLink({ length }: { length: number }): JSX.Element {
  return (
    <Screen title={t.damaged}>
      <Notice tone="warning">{t.length(length)}</Notice>
    </Screen>
  );
}
