// The guided story, played on the till and the customer's phone. The ledger says how far it has come.
import { useEffect, useRef, useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { language } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { roleUrl } from '../shared/profile.ts';
import { Button, Icon, Notice } from '../shared/ui/index.ts';
import type { Cast } from './cast.ts';
import { NEW_TAB } from './more.tsx';
import { CAFE_POINTS, type Season } from './season.ts';
import { story } from './words.ts';

const STEPS = ['earn', 'buy', 'pay', 'books'] as const;
type Step = (typeof STEPS)[number];

async function expectsPoints(cast: Cast): Promise<boolean> {
  const query = { account: cast.accountOf('customer'), shop: cast.accountOf('shop') };
  const { shops } = await ledger.get('/v1/customer-points', { query });
  return shops.some(({ awards }) => awards.some(({ pending = '0', due }) => pending !== '0' || due !== '0'));
}

/** `waiting` is the step `pay` before the points have arrived. */
async function stageReached(cast: Cast, { lunch }: Season): Promise<Step | 'waiting'> {
  // This comes first, so that points that arrive meanwhile are in one of the two answers.
  const isExpected = await expectsPoints(cast);
  const [{ balances }, voucher] = await Promise.all([
    ledger.get('/v1/accounts/{account}/balances', { path: { account: cast.accountOf('customer') } }),
    ledger.get('/v1/vouchers/{asset}', { path: { asset: lunch } }),
  ]);
  // A voucher is reserved while a payment code shows it.
  const has = (wanted: string): boolean =>
    balances.some(({ asset, available, held }) => asset === wanted && (available !== '0' || held !== '0'));
  if (voucher.paid !== '0' && !has(lunch)) return 'books';
  if (has(CAFE_POINTS)) return has(lunch) ? 'pay' : 'buy';
  if (!isExpected) return 'earn';
  return has(lunch) ? 'waiting' : 'buy';
}

/** Types the phone's code at the till, as a keyboard scanner would. Returns false if the phone shows none. */
function scan(phone: HTMLIFrameElement | null, till: HTMLIFrameElement | null): boolean {
  const code = phone?.contentDocument?.querySelector<HTMLElement>('[data-scan]')?.dataset.scan;
  if (!code) return false;
  for (const key of [...code, 'Enter']) {
    till?.contentDocument?.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  }
  return true;
}

export function Story({ cast, season }: { cast: Cast; season: Season }) {
  const stage = useLoad(() => stageReached(cast, season), [cast], { every: 1000 }).data ?? 'earn';
  const reached = stage === 'waiting' ? 'pay' : stage;
  const [chosen, choose] = useState<Step>();
  const [hasNoCode, setNoCode] = useState(false);
  useEffect(() => choose(undefined), [reached]);
  const step = chosen ?? reached;
  const [phone, till] = [useRef<HTMLIFrameElement>(null), useRef<HTMLIFrameElement>(null)];
  const isWaiting = step === 'pay' && stage === 'waiting';
  const isScanning = step === 'earn' || (step === 'pay' && !isWaiting);
  // Where the devices are stacked, a swipe scrolls the device's own page and not this one.
  const jump = (device: typeof phone, label: string) => (
    <Button kind="secondary" small onClick={() => device.current?.scrollIntoView({ block: 'end' })}>
      {label}
    </Button>
  );
  return (
    <div class="story">
      <section class="card story-guide" aria-label={story.title}>
        <ol class="story-steps">
          {STEPS.map((each, index) => (
            <li key={each}>
              <button type="button" aria-current={each === step ? 'step' : undefined} onClick={() => choose(each)}>
                <span class="story-number">{index < STEPS.indexOf(reached) ? <Icon name="check" /> : index + 1}</span>
                <span class="story-name">{story[each].name}</span>
              </button>
            </li>
          ))}
        </ol>
        <p aria-live="polite">{isWaiting ? story.waiting : story[step].text}</p>
        {hasNoCode && isScanning && <Notice tone="warning">{story.noCode}</Notice>}
        <div class="story-actions">
          {jump(till, story.toTill)}
          {isScanning && (
            <Button icon="scan" small onClick={() => setNoCode(!scan(phone.current, till.current))}>
              {story.scan}
            </Button>
          )}
          {step === 'books' && (
            <a class="button button-primary button-small" href={roleUrl(cast.chain, 'shop')} {...NEW_TAB}>
              {story.desk}
            </a>
          )}
          {jump(phone, story.toPhone)}
        </div>
      </section>
      {(['till', 'customer'] as const).map((role) => (
        <section key={role} class="story-device">
          <h2>{story[role]}</h2>
          {/* A page reads the chosen language when it loads. */}
          <iframe
            key={language()}
            ref={role === 'till' ? till : phone}
            name={role}
            title={story[role]}
            src={roleUrl(cast.chain, role)}
          />
        </section>
      ))}
    </div>
  );
}
