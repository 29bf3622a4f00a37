import { useState } from 'preact/hooks';
import { readCardCode } from '../shared/cards.ts';
import { useLoad } from '../shared/hooks.ts';
import { giftSuffix } from '../shared/ledger.ts';
import { ledgerOfLink, markedLedger, withMark } from '../shared/ledgers.ts';
import { type LinkFault, readGiftLink, readGiftSender } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { toHex } from '../shared/secrets.ts';
import { Button, Empty, Field, Form, Loaded, Page } from '../shared/ui/index.ts';
import { GiftScreen } from './gift-screen.tsx';
import { loadGift } from './gift.ts';
import { useAddress, useGiftLink } from './link.ts';
import { t } from './messages.ts';
import './gift.css';

const REFRESH_INTERVAL = 4000;

const faultText = ({ fault, length }: LinkFault): string =>
  fault === 'short' || fault === 'long' ? t[fault](length) : t[fault];

function BadLink({ title, reason, onLink }: { title: string; reason: string; onLink: (link: string) => void }) {
  const [pasted, setPasted] = useState('');
  return (
    <>
      <div role="alert">
        <Empty icon="link" title={title}>
          {reason}
        </Empty>
      </div>
      <Form class="card" onSubmit={() => onLink(pasted)}>
        <Field label={t.paste} hint={t.cardCode} multiline value={pasted} onValue={setPasted} />
        <Button type="submit" disabled={!pasted.trim()}>
          {t.openLink}
        </Button>
      </Form>
    </>
  );
}

function Gift({ secret, link, onLink }: { secret: Uint8Array; link: string; onLink: (link: string) => void }) {
  const sender = readGiftSender(link);
  const load = useLoad(async () => loadGift(secret, await ledgerOfLink(link)), [link], { every: REFRESH_INTERVAL });
  useAddress(withMark(giftSuffix(secret, sender), load.data?.on.id ?? markedLedger(link)));
  return (
    <Loaded of={load}>
      {(view) =>
        view ? (
          <GiftScreen secret={secret} sender={sender} view={view} reload={load.reload} />
        ) : (
          <BadLink title={t.notFound} reason={t.notFoundWhy} onLink={onLink} />
        )
      }
    </Loaded>
  );
}

function App() {
  const [link, open] = useGiftLink();
  const typed = readCardCode(link);
  const read = typed ? { secret: typed } : readGiftLink(link);
  return (
    <Page title={t.title}>
      {'secret' in read ? (
        // Another link gets a new component, so nothing of the previous gift remains.
        <Gift key={toHex(read.secret)} secret={read.secret} link={link} onLink={open} />
      ) : (
        <BadLink title={t.brokenLink} reason={faultText(read)} onLink={open} />
      )}
    </Page>
  );
}

mount(App, () => t.title);
