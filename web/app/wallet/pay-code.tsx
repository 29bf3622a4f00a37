// Paying a shop's or a person's code, with the tip, fee and reference that it asks for.
import type { JSX } from 'preact';
import { codeFaults } from '../shared/emv-faults.ts';
import { type Charges, chargesOf, readPaymentCode, type ScannedCode } from '../shared/emv.ts';
import { isNotFound, UserError } from '../shared/errors.ts';
import { decimalText } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { SHARED } from '../shared/ledgers.ts';
import { ownNetwork } from '../shared/network.ts';
import { bankOf } from '../shared/other-banks.ts';
import { routeTo, shopNameBy } from '../shared/routing.ts';
import { Button, ErrorNotice, Facts, Field, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { type Asset, availableOf, loadAsset, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { AmountField, bind, readAmount, readText, useInput } from './fields.tsx';
import { NOTE_BYTES, paymentIntent, payText } from './pay.tsx';
import { RequestScreen } from './request.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    name: 'Name in the code',
    unverified: 'Anyone can put a name into a code. Check the account number if you are unsure.',
    unnamed:
      'This older code does not name its network. If it is from another one, you would pay a stranger. ' +
      'Check with the payee that they use this network.',
    optionalTip: 'Tip (optional)',
    optionalReference: 'Bill or order number (optional)',
    fee: 'The shop adds a fee of',
    tipIncluded: 'Tip included',
    feeIncluded: 'Shop’s fee included',
  },
  {
    name: '收款码上的名称',
    unverified: '收款码上的名称未经核实，如有疑问请核对账号。',
    unnamed: '这是旧版收款码，未注明所属网络。如果它来自其他网络，款项会付给陌生人。请先向收款方确认其使用本网络。',
    optionalTip: '小费（选填）',
    optionalReference: '账单号或订单号（选填）',
    fee: '商家加收手续费',
    tipIncluded: '其中小费',
    feeIncluded: '其中商家手续费',
  },
);

const REFERENCE_BYTES = 36;

interface Payable {
  code: ScannedCode;
  of: Asset;
  charges: Charges;
  /** The payee's public name, if it is a shop. */
  shop: string | undefined;
}

async function loadCode(text: string): Promise<Payable> {
  const code = readPaymentCode(text, await ownNetwork());
  if (!code) throw new UserError(codeFaults.damaged);
  const of = await loadAsset(code.asset).catch((error: unknown) => {
    throw code.tier && isNotFound(error) ? new UserError(words.notAtOwnBank(code.asset)) : error;
  });
  // The payment itself reports a payee that cannot be reached.
  const shop = await routeTo(code.account, of.asset, { tier: code.tier })
    .then((route) => shopNameBy(route, code.account))
    .catch(() => undefined);
  return { code, of, charges: chargesOf(code, of.decimals), shop };
}

export function PayCode({ text }: { text: string }): JSX.Element {
  const loaded = useLoad(() => loadCode(text), [text]);
  // The ledger's request says who is paid how much, whatever else the code claims. Its id exists on one chain only.
  const { request, tier, account = '' } = loaded.data?.code ?? {};
  if (request) return <RequestScreen id={request} at={tier && (tier === 'shared' ? SHARED : bankOf(account))} />;
  return (
    <Screen title={payText.title}>
      <Loaded of={loaded}>{(data) => <CodeForm {...data} />}</Loaded>
    </Screen>
  );
}

function CodeForm({ code, of, charges, shop }: Payable): JSX.Element {
  const wallet = useWallet();
  const { account, holdings, review } = wallet;
  const amount = useInput(charges.amount === undefined ? '' : decimalText(charges.amount, of.decimals));
  const [tip, bill, note] = [useInput(), useInput(), useInput()];
  const available = availableOf(holdings, of.asset);
  const { extra } = code;
  const name = code.name === code.account ? undefined : code.name;
  // The ledger's name of a shop takes the place of whatever the code claims.
  const claimed = shop === undefined ? name : undefined;
  const prepare = useAction(async () => {
    const [price, text] = [readAmount(amount, of, available), readText(note, NOTE_BYTES)];
    const reference = code.reference ?? readText(bill, REFERENCE_BYTES);
    const tipped = /^[0.,\s]*$/.test(tip.text) ? 0n : readAmount(tip, of);
    if (!price || text === undefined || reference === undefined || tipped === undefined) return;
    const added = tipped + charges.feeOn(price);
    const sum = { amount: price + added, of };
    const payment = { to: code.account, sum, name, note: text || undefined, reference: reference || undefined };
    const route = await routeTo(code.account, of.asset, { tier: code.tier });
    const intent = await paymentIntent(wallet, route, payment, claimed);
    if (added > 0n) intent.facts?.push([tipped ? t.tipIncluded : t.feeIncluded, sumText({ amount: added, of })]);
    review(intent);
  });
  if (code.account === account) return <Notice>{payText.self}</Notice>;
  return (
    <Form onSubmit={prepare.run}>
      {code.lacksNetwork && <Notice tone="warning">{t.unnamed}</Notice>}
      <div class="card">
        <Facts
          items={[
            shop !== undefined && [words.shop, <Text key="shop">{shop}</Text>],
            claimed !== undefined && [t.name, <Text key="name">{claimed}</Text>],
            shop === undefined && [words.account, accountText(code.account)],
            code.reference !== undefined && [words.reference, <Text key="reference">{code.reference}</Text>],
            extra?.kind === 'fixed' && [t.fee, sumText({ amount: charges.feeOn(0n), of })],
            extra?.kind === 'percent' && [t.fee, `${Number(extra.value)}%`],
          ]}
        />
        {claimed !== undefined && <p class="muted small">{t.unverified}</p>}
      </div>
      <AmountField input={amount} of={of} available={available} isFixed={charges.amount !== undefined} />
      {extra?.kind === 'tip' && <AmountField input={tip} of={of} label={t.optionalTip} />}
      {code.asksReference && <Field label={t.optionalReference} autocomplete="off" {...bind(bill)} />}
      <Field label={words.optionalNote} autocomplete="off" {...bind(note)} />
      <ErrorNotice error={prepare.error} />
      <Button type="submit" kind="primary" busy={prepare.busy} block>
        {words.review}
      </Button>
    </Form>
  );
}
