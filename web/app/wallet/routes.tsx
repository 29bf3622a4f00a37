// The wallet's routes: `#/NAME` or `#/NAME/ARGUMENT`. A link's route can end in `&at=LEDGER`, and that of a voucher on
// another ledger begins with `on/LEDGER/ACCOUNT/`.
import type { JSX } from 'preact';
import { markedLedger, withoutMark } from '../shared/ledgers.ts';
import { Activity } from './activity.tsx';
import { AgreementScreen, Agreements } from './agreements.tsx';
import { AuctionScreen } from './auction.tsx';
import { Backup } from './backup.tsx';
import { CardScreen } from './card.tsx';
import { Cash } from './cash.tsx';
import { CodeScreen } from './code.tsx';
import { ConvertScreen } from './convert.tsx';
import { SentGift } from './gift.tsx';
import { Give } from './give.tsx';
import { Home } from './home.tsx';
import { JointAccount } from './joint-account.tsx';
import { textOfRoutePart } from './links.ts';
import { ListedVoucher } from './listed-voucher.tsx';
import { MandateLink, Mandates } from './mandates.tsx';
import { Market } from './market.tsx';
import { Me, NameScreen, OtherWallet } from './me.tsx';
import { OfferScreen } from './offer.tsx';
import { OnOtherLedger } from './other-cards.tsx';
import { PasskeyScreen } from './passkey-screen.tsx';
import { PayCode } from './pay-code.tsx';
import { Pay } from './pay.tsx';
import { NewPaymentCode, PaymentCodeScreen } from './payment-code.tsx';
import { PinScreen } from './pin.tsx';
import { PointsScreen } from './points.tsx';
import { NewRequest, Receive } from './receive.tsx';
import { ConsentScreen } from './recovery-consent.tsx';
import { ReplaceKey } from './replace-key.tsx';
import { RequestScreen } from './request.tsx';
import { Reserved } from './reserved.tsx';
import { DamagedLink, OnlyOnOwnLedger, Scan } from './scan.tsx';
import { NewAuction, NewOffer } from './sell.tsx';

const SCREENS = new Map<string, (argument: string, at: string) => JSX.Element>([
  ['card', (asset) => <CardScreen asset={asset} />],
  ['code', (until) => <CodeScreen until={until} />],
  ['give', (asset) => <Give asset={asset} isPacket={false} />],
  ['packet', (asset) => <Give asset={asset} isPacket />],
  ['gift', (key) => <SentGift giftKey={key} />],
  ['scan', () => <Scan />],
  ['damaged', (length) => <DamagedLink length={Number(length)} />],
  ['pay', (asset) => <Pay asset={asset} />],
  ['pay-to', (account) => <Pay to={account} />],
  ['pay-code', (code) => <PayCode text={textOfRoutePart(code)} />],
  ['payment-code', (until) => (until ? <PaymentCodeScreen until={until} /> : <NewPaymentCode />)],
  ['payment-code-with', (assets) => <NewPaymentCode wanted={assets.split(',')} />],
  ['points', (asset) => <PointsScreen asset={asset} />],
  ['convert', (pair) => <ConvertScreen pair={pair} />],
  ['top-up', () => <Cash kind="top-up" />],
  ['pay-out', () => <Cash kind="pay-out" />],
  ['receive', () => <Receive />],
  ['new-request', (asset) => <NewRequest asset={asset} />],
  ['request', (id, at) => <RequestScreen id={id} at={at} />],
  ['reserved', () => <Reserved />],
  ['activity', () => <Activity />],
  ['market', (filter) => <Market name={filter} />],
  ['voucher', (asset) => <ListedVoucher asset={asset} />],
  ['ask', (asset) => <NewOffer asset="" wanted={asset} />],
  ['offer', (id) => <OfferScreen id={id} />],
  ['auction', (id) => <AuctionScreen id={id} />],
  ['new-offer', (asset) => <NewOffer asset={asset} />],
  ['new-auction', (asset) => <NewAuction asset={asset} />],
  ['me', () => <Me />],
  ['name', () => <NameScreen />],
  ['backup', () => <Backup />],
  ['pin', (next) => <PinScreen next={next === 'passkey' ? next : 'me'} />],
  ['passkey', () => <PasskeyScreen />],
  ['recovery-consent', () => <ConsentScreen />],
  ['replace-key', () => <ReplaceKey />],
  ['restore', () => <OtherWallet />],
  ['mandates', () => <Mandates />],
  ['mandate-link', (query) => <MandateLink query={textOfRoutePart(query)} />],
  ['agreements', () => <Agreements />],
  ['agreement', (id) => <AgreementScreen id={id} />],
]);

/** The screens whose purpose needs the account's full threshold of signatures. */
const SPENDING = [
  ...['pay', 'pay-to', 'pay-code', 'payment-code', 'payment-code-with', 'pay-out', 'give', 'packet'],
  ...['ask', 'new-offer', 'new-auction', 'convert', 'replace-key'],
];

const ON_ANY_LEDGER = /^on\/([^/]+)\/([^/]+)\/((?:card|code|give|packet|gift|reserved)(?:\/.*)?)$/;
const WITHIN_ONE_LEDGER = ['offer', 'auction', 'agreement'];

export function screenOf(route: string): JSX.Element {
  const [, id, account = '', inner = withoutMark(route)] = ON_ANY_LEDGER.exec(route) ?? [];
  const [[name = '', argument = ''], at] = [inner.split('/'), markedLedger(route)];
  const screen = SCREENS.get(name)?.(argument, at) ?? <Home />;
  if (id)
    return (
      <OnOtherLedger id={id} account={account} route={route}>
        {screen}
      </OnOtherLedger>
    );
  if (at && WITHIN_ONE_LEDGER.includes(name)) return <OnlyOnOwnLedger at={at}>{screen}</OnlyOnOwnLedger>;
  return SPENDING.includes(name) ? <JointAccount>{screen}</JointAccount> : screen;
}
