// "Continue in my wallet". Each bank's pages have their own storage, so a link goes to the bank with the wallet.
import { useState } from 'preact/hooks';
import { loadBank } from '../bank.ts';
import { givenName } from '../format.ts';
import { useLoad } from '../hooks.ts';
import { defineMessages } from '../i18n.ts';
import { loadDirectory, otherLedgerIds, withMark } from '../ledgers.ts';
import { local } from '../store.ts';
import { Button, CopyButton } from './button.tsx';
import { Row, Text } from './content.tsx';
import { Sheet } from './dialog.tsx';
import { ErrorNotice, Loading } from './feedback.tsx';

const t = defineMessages(
  {
    ask: 'I have a wallet at another bank',
    title: 'Continue in my wallet',
    continueAt: (bank: string) => `Continue in my wallet at ${bank}`,
    choose: 'Choose the bank where you opened your wallet.',
    unlisted: 'If your bank is not listed, copy this link, open your wallet, choose Scan and paste it there.',
    copy: 'Copy this link',
  },
  {
    ask: '我在其他银行已有卡包',
    title: '在我的卡包中继续',
    continueAt: (bank) => `在我的${bank}卡包中继续`,
    choose: '请选择你开通卡包的银行。',
    unlisted: '如果列表中没有你的银行，请复制此链接，再打开卡包，粘贴到“扫一扫”中。',
    copy: '复制此链接',
  },
);

const CHOICE = 'syndic.wallet-bank';

/** A gift's secret goes to the chosen address, so addresses come only from the node, never from a link. */
async function loadBanks() {
  const [{ wallets }, directory] = await Promise.all([loadBank(), loadDirectory()]);
  // The bank's own private customers are on another ledger than its shared node.
  const published = directory.banks.flatMap(({ institution, name, profile }) => {
    const isMissing = institution !== directory.own && wallets.every((each) => each.institution !== institution);
    const url = isMissing && profile?.books === 'private-ledger' && profile.public_url;
    return url ? [{ institution, name, public_url: url }] : [];
  });
  const from = otherLedgerIds(directory).length > 0 ? directory.own : '';
  return { from, wallets: [...published, ...wallets].filter(({ public_url: url }) => /^https?:\/\//.test(url)) };
}

function remember(institution: string): void {
  try {
    local.set(CHOICE, institution);
  } catch {
    // The visitor then chooses again next time.
  }
}

/** `path` is the link's part after the bank's address, such as `gift#SECRET`. */
export function HandOff({ path }: { path: string }) {
  const [isChoosing, setChoosing] = useState(false);
  const chosen = local.get(CHOICE);
  const isNeeded = isChoosing || chosen !== undefined;
  const banks = useLoad(async () => (isNeeded ? loadBanks() : undefined), [isNeeded]);
  const { from = '', wallets = [] } = banks.data ?? {};
  const link = path.includes('#') ? withMark(path, from) : path;
  const usual = wallets.find(({ institution }) => institution === chosen);
  const linkAt = (url: string): string => `${url.replace(/\/$/, '')}/${link}`;
  return (
    <>
      {usual && (
        <a class="button button-primary" href={linkAt(usual.public_url)}>
          <Text>{t.continueAt(givenName(usual.name))}</Text>
        </a>
      )}
      <Button kind="secondary" icon="bank" block onClick={() => setChoosing(true)}>
        {t.ask}
      </Button>
      {isChoosing && (
        <Sheet title={t.title} onClose={() => setChoosing(false)}>
          {banks.loading && <Loading />}
          <ErrorNotice error={banks.error} onRetry={banks.reload} />
          {wallets.length > 0 && (
            <>
              <p>{t.choose}</p>
              <ul class="list">
                {wallets.map(({ institution, name, public_url: url }) => (
                  <Row
                    key={institution}
                    icon="bank"
                    title={<Text>{givenName(name)}</Text>}
                    detail={url.replace(/^https?:\/\//, '')}
                    href={linkAt(url)}
                    onClick={() => remember(institution)}
                  />
                ))}
              </ul>
            </>
          )}
          <p class="muted small">{t.unlisted}</p>
          <CopyButton text={new URL(link, location.href).href} label={t.copy} />
        </Sheet>
      )}
    </>
  );
}
