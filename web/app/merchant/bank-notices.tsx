// What the shop must ask its bank for, with the command that the bank runs.
import { defineMessages } from '../shared/i18n.ts';
import { shellWord } from '../shared/shell-word.ts';
import { CopyButton } from '../shared/ui/index.ts';
import type { Portfolio } from './campaigns.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    grantTitle: 'Your bank has not enabled campaigns for this key',
    grant: (bank: string) =>
      `Send this command to your bank, ${bank}, which runs it with its own operator key. It contains only your ` +
      'public key. This page continues by itself afterwards.',
    sponsorTitle: 'New customers cannot claim yet',
    sponsor: (bank: string) =>
      `Only customers who already have an account can claim your links, until your bank, ${bank}, allows claims to ` +
      'open accounts. It does so with this command:',
    copy: 'Copy the command',
  },
  {
    grantTitle: '开户银行尚未为该密钥开通发券权限',
    grant: (bank) =>
      `请把下面的命令发给开户银行（${bank}），由银行用自己的操作员密钥执行。命令中只有您的公钥。开通后本页会自动更新。`,
    sponsorTitle: '新顾客暂时无法领券',
    sponsor: (bank) => `目前只有已有账户的顾客可以领取。请开户银行（${bank}）执行下面的命令，开放“领券即开户”的名额：`,
    copy: '复制命令',
  },
);

function BankCommand({ title, text, words }: { title: string; text: string; words: string[] }) {
  const command = words.map(shellWord).join(' ');
  return (
    <section class="card stack no-print">
      <h2>{title}</h2>
      <p>{text}</p>
      <code class="desk-command">{command}</code>
      <div class="row">
        <CopyButton text={command} label={t.copy} />
      </div>
    </section>
  );
}

/** From the shop's name if that is in Latin letters and no asset begins so; otherwise from its key. */
function suggestPrefix(shop: Shop, codes: string[]): string {
  const fromName = shop.name
    .normalize('NFD')
    .toUpperCase()
    .replace(/[^A-Z]/g, '')
    .slice(0, 6);
  const isUsable = fromName.length >= 3 && !codes.some((code) => code.startsWith(fromName));
  return shop.pointsPrefix ?? (isUsable ? fromName : `S${shop.signer.publicKey.slice(-5).toUpperCase()}`);
}

export function GrantNeeded({ shop, portfolio }: { shop: Shop; portfolio: Portfolio }) {
  const { institution, signer, account } = shop;
  const words = [
    ...['syndic', 'restricted-key', 'grant', institution, signer.publicKey, '--allow', 'campaign'],
    ...['--asset-prefix', suggestPrefix(shop, portfolio.codes), '--for', '365d'],
    ...['--label', account, '--key', `${institution}.key`],
  ];
  return <BankCommand title={t.grantTitle} text={t.grant(institution)} words={words} />;
}

export function SponsorNeeded({ shop: { institution, accountsSponsored } }: { shop: Shop }) {
  if (accountsSponsored > 0) return null;
  const words = ['syndic', 'institution', 'sponsor', institution, '1000', '--key', `${institution}.key`];
  return <BankCommand title={t.sponsorTitle} text={t.sponsor(institution)} words={words} />;
}
