// The static code that a shop prints for its counter.
import { useState } from 'preact/hooks';
import { chargesOf, type CodeNetwork, readPaymentCode, writePaymentCode } from '../shared/emv.ts';
import { errorText } from '../shared/errors.ts';
import { money, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { ownNetwork } from '../shared/network.ts';
import { Button, Checkbox, Empty, Field, Loaded, Notice, Select, Sheet, Text } from '../shared/ui/index.ts';
import { QrCode } from '../shared/ui/qr.tsx';
import { Scanner } from '../shared/ui/scanner.tsx';
import { combinedCode } from './combined-code.ts';
import type { Desk } from './desk.ts';
import type { Shop } from './session.ts';

export const counterText = defineMessages(
  {
    title: 'Counter code',
    hint: 'One printed code. Customers scan it and enter the amount.',
    check: 'Check each payment under Sales, not on the customer’s screen.',
    currency: 'Currency',
    noCurrency: 'This network has no currency yet',
    other: 'Your code of another network (optional)',
    otherHint: 'Paste or scan your static EMVCo code or https:// address, to print one code for both.',
    scan: 'Scan it with the camera',
    untried:
      'Combined codes have not been tried with other networks’ apps, and a scheme may forbid changes to its label. ' +
      'Make a test payment with each app before you print. Other networks’ payments never appear in this desk.',
    tested: 'A test payment from each app has arrived',
    extra: 'The other code asks for a tip or fee. Wallets of this network ask for it too.',
    scanToPay: 'Scan to pay',
  },
  {
    title: '柜台收款码',
    hint: '打印一张收款码，顾客扫码后输入金额付款。',
    check: '请在“交易明细”中确认到账，不要只看顾客的屏幕。',
    currency: '币种',
    noCurrency: '本网络还没有任何币种',
    other: '其他平台的收款码（选填）',
    otherHint: '粘贴或扫描您的 EMVCo 静态码或 https:// 网址，即可合并为一个码。',
    scan: '用摄像头扫描',
    untried:
      '合并后的收款码未经其他平台的应用测试，部分平台也可能禁止改动其收款码。' +
      '打印前请用每个应用各试付一笔。其他平台的收款不会显示在本后台。',
    tested: '每个应用的试付款都已到账',
    extra: '原收款码要求支付小费或手续费，本网络的卡包也会照此收取。',
    scanToPay: '扫码付款',
  },
);
const t = counterText;

/** The code is read back as a wallet reads it, so that none is printed which wallets refuse. */
function signOf({ account, name }: Shop, unit: Unit, other: string, network: CodeNetwork) {
  const code = { account, asset: unit.asset, name };
  try {
    const text = other.trim() ? combinedCode(other, code, network) : writePaymentCode(code, network);
    const read = readPaymentCode(text, network);
    return { text, amount: read && chargesOf(read, unit.decimals).amount, hasExtra: read?.extra !== undefined };
  } catch (error) {
    return { error: errorText(error) };
  }
}

function Editor({ shop, portfolio: { currencies }, network }: Desk & { network: CodeNetwork }) {
  const [asset, setAsset] = useState(currencies[0]?.asset);
  const [other, setOther] = useState('');
  const [tested, setTested] = useState<string>();
  const [isScanning, setScanning] = useState(false);
  const unit = currencies.find((each) => each.asset === asset) ?? currencies[0];
  if (!unit) return <Empty icon="qr" title={t.noCurrency} />;
  const { text, amount, hasExtra, error } = signOf(shop, unit, other, network);
  const isCombined = text !== undefined && other.trim() !== '';
  const scanned = (code: string): void => {
    setOther(code);
    setScanning(false);
  };
  const options = currencies.map((each) => ({ value: each.asset, label: each.asset }));
  return (
    <div class="desk-columns counter">
      <section class="card stack no-print">
        <p>
          {t.hint} {t.check}
        </p>
        {options.length > 1 && <Select label={t.currency} value={unit.asset} options={options} onValue={setAsset} />}
        <Field label={t.other} hint={t.otherHint} error={error} multiline value={other} onValue={setOther} />
        <Button kind="secondary" icon="scan" onClick={() => setScanning(true)}>
          {t.scan}
        </Button>
        {hasExtra && <Notice>{t.extra}</Notice>}
        {isCombined && (
          <>
            <Notice tone="warning">{t.untried}</Notice>
            <Checkbox label={t.tested} checked={tested === text} onValue={(is) => setTested(is ? text : undefined)} />
          </>
        )}
        <Button icon="print" disabled={!text || (isCombined && tested !== text)} onClick={() => print()}>
          {common.print}
        </Button>
      </section>
      {text && (
        <section class="card stack center counter-sign">
          <h2>
            <Text>{shop.name}</Text>
          </h2>
          <QrCode text={text} label={t.title} />
          <strong>
            {t.scanToPay} {amount !== undefined && money(amount, unit)}
          </strong>
          <p class="mono">{shop.account}</p>
        </section>
      )}
      {isScanning && (
        <Sheet title={t.scan} onClose={() => setScanning(false)}>
          <Scanner onScan={scanned} />
        </Sheet>
      )}
    </div>
  );
}

export function CounterCode(desk: Desk) {
  return <Loaded of={useLoad(ownNetwork, [])}>{(network) => <Editor {...desk} network={network} />}</Loaded>;
}
