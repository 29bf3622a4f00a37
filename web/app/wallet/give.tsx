// The form for a gift to one person and for a red packet.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dateTime, parseAmount } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { SENDER_BYTES_MAX } from '../shared/links.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, Empty, Field, Form, Segmented, Text } from '../shared/ui/index.ts';
import { isCounted, shortSumText, sumText } from './assets.ts';
import { HeldCard } from './card.tsx';
import { DAY, useWallet, WEEK } from './context.ts';
import { giftSecret } from './derived.ts';
import { AmountField, bind, readAmount, readText, useHoldingChoice, useInput } from './fields.tsx';
import { nicknameOf, saveNickname } from './nickname.ts';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    gift: 'Forward as a gift',
    packet: 'Send a red packet',
    contents: 'What is inside',
    division: 'Shares',
    random: 'Random amounts',
    equal: 'Equal amounts',
    total: 'Total',
    shares: 'Number of people',
    wrongShares: 'Enter a number from 1 to 100.',
    tooLittle: (least: string) => `That is too little for so many people. It needs at least ${least}.`,
    greeting: 'Greeting',
    greetingHint: 'It can never be deleted, so leave out names and personal details.',
    giftGreeting: 'A little something for you',
    packetGreeting: 'Best wishes!',
    name: 'Nickname (optional)',
    nameHint: 'It is only in the link. The bank does not keep it.',
    makeGift: 'Create the gift link',
    makePacket: 'Fill the red packet',
    claimBy: 'Can be claimed until',
    giftRule: 'The first person to open the link can claim it. Unclaimed, it comes back to you.',
    packetRule: 'Anyone with the link can claim one share. What is left comes back to you.',
  },
  {
    gift: '转赠好友',
    packet: '发红包',
    contents: '红包内容',
    division: '红包类型',
    random: '拼手气红包',
    equal: '普通红包',
    total: '总额',
    shares: '红包个数',
    wrongShares: '请输入 1 到 100 之间的整数。',
    tooLittle: (least) => `总额不够分，至少需要 ${least}。`,
    greeting: '祝福语',
    greetingHint: '祝福语无法删除，请勿填写姓名等个人信息。',
    giftGreeting: '一点心意，请收下',
    packetGreeting: '恭喜发财，大吉大利',
    name: '你的昵称（选填）',
    nameHint: '昵称只包含在链接中，银行不会保存。',
    makeGift: '确认转赠',
    makePacket: '塞进红包',
    claimBy: '领取截止',
    giftRule: '链接先到先得，请只发给对方。到期未领取将自动退回。',
    packetRule: '拿到链接的人每人可领一个。到期未领完的部分将自动退回。',
  },
);

const SHARES_MAX = 100n;
const NOTE_BYTES = 140;

export function Give({ asset, isPacket }: { asset: string; isPacket: boolean }): JSX.Element {
  const { account, identity, label, review } = useWallet();
  const { holding, field: choice } = useHoldingChoice(t.contents, asset);
  const total = useInput(!isPacket && holding && isCounted(holding) ? '1' : '');
  const [people, greeting, name] = [useInput(), useInput(), useInput(nicknameOf(account))];
  const [division, setDivision] = useState<'Random' | 'Equal'>(isPacket ? 'Random' : 'Equal');
  const title = isPacket ? t.packet : t.gift;
  const usualGreeting = isPacket ? t.packetGreeting : t.giftGreeting;
  if (!holding) {
    return (
      <Screen title={title}>
        <Empty icon="packet" title={words.nothingToSpend} />
      </Screen>
    );
  }

  const readShares = (): number | undefined => {
    const shares = isPacket ? parseAmount(people.text, 0) : 1n;
    if (shares && shares <= SHARES_MAX) return Number(shares);
    people.fail(t.wrongShares);
    return undefined;
  };
  const submit = () => {
    const [amount, shares] = [readAmount(total, holding, holding.available), readShares()];
    const [typed, nickname] = [readText(greeting, NOTE_BYTES), readText(name, SENDER_BYTES_MAX)];
    if (!amount || !shares || typed === undefined || nickname === undefined) return;
    if (amount < BigInt(shares)) {
      total.fail(t.tooLittle(shortSumText({ amount: BigInt(shares), of: holding })));
      return;
    }
    const note = typed || usualGreeting;
    const until = Math.round(ledgerNow()) + (isPacket ? DAY : WEEK);
    const key = publicKeyOf(giftSecret(identity.seed, account, until));
    const gift = { from: account, asset: holding.asset, amount, shares, division, key, until: BigInt(until), note };
    saveNickname(account, nickname);
    const sum = { amount, of: holding };
    review({
      id: `gift:${holding.asset}:${amount}:${shares}:${division}:${typed}`,
      title,
      confirm: isPacket ? t.makePacket : t.makeGift,
      facts: [
        isPacket && [t.shares, `${shares} · ${division === 'Random' ? t.random : t.equal}`],
        [t.greeting, <Text key="note">{note}</Text>],
        [t.claimBy, dateTime(until)],
      ],
      details: <p class="muted small">{isPacket ? t.packetRule : t.giftRule}</p>,
      spends: [sum],
      receipt: { result: 'giftReady', amount: sumText(sum), next: `gift/${key}`, isShownByNext: true },
      instructions: [{ type: 'GiftCreate', ...gift }],
    });
  };
  const isOnlyOne = !isPacket && holding.available === 1n && total.text === '1';
  const divisions = [
    { id: 'Random' as const, label: t.random },
    { id: 'Equal' as const, label: t.equal },
  ];

  return (
    <Screen title={title} parent={asset && `${holding.kind === 'points' ? 'points' : 'card'}/${asset}`}>
      {!isPacket && <HeldCard holding={holding} compact />}
      {isPacket && <Segmented label={t.division} items={divisions} current={division} onSelect={setDivision} />}
      <Form onSubmit={submit}>
        {(isPacket || !holding.voucher) && choice}
        {!isOnlyOne && (
          <AmountField
            input={total}
            of={holding}
            available={holding.available}
            label={isPacket ? t.total : undefined}
          />
        )}
        {isPacket && <Field label={t.shares} inputMode="numeric" autocomplete="off" {...bind(people)} />}
        <Field label={t.greeting} hint={t.greetingHint} placeholder={usualGreeting} {...bind(greeting)} />
        {!label && <Field label={t.name} hint={t.nameHint} {...bind(name)} />}
        <Button type="submit" kind="primary" block>
          {words.review}
        </Button>
      </Form>
    </Screen>
  );
}
