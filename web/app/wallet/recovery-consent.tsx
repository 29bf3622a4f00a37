// The holder's advance consent that a recovery of the frozen account prevails over an objection.
import { type Api, derivedAccount, parseAccount } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { store } from '../shared/store.ts';
import { Button, ErrorNotice, Loaded, Notice } from '../shared/ui/index.ts';
import { loadRecoveryTerms } from '../shared/ui/recovery-notice.tsx';
import { useWallet, type Wallet } from './context.ts';
import { Screen } from './screen.tsx';

export const consentWords = defineMessages(
  {
    title: 'If your phone is stolen',
    question:
      'Your bank can move your account to a new phone, but a thief with this one can object. Who should decide?',
    bank: 'Let my bank decide',
    bankRule:
      'The bank can freeze the account and hand it over 30 days after an objection, even if the objection is yours. ' +
      'You trust it to check who is asking. Withdrawing this consent takes 90 days.',
    key: 'Let my key decide',
    keyRule: 'An objection always stops the bank. A thief with your key could keep you from your money for good.',
    later: 'Until you choose, your key decides. You can change this under Me.',
    given: 'Your bank decides a disputed recovery.',
    notGiven: 'Your key decides: it can stop any recovery.',
    ending: (time: string) =>
      `You have withdrawn your consent. It still applies to a recovery that starts before ${time}.`,
    withdrawRule: 'Your consent ends after 90 days, so that a thief cannot simply switch it off.',
    notOffered: 'This network does not offer another choice yet.',
  },
  {
    title: '手机被盗时',
    question: '银行可以把账户转到你的新手机，但拿到这部手机的人可以提出异议。届时以谁为准？',
    bank: '以银行为准',
    bankRule:
      '银行可冻结账户，并在异议提出 30 天后移交账户，即使异议是你本人提出的。这意味着你信任银行核实申请人的身份。撤回此授权需要 90 天。',
    key: '以我的密钥为准',
    keyRule: '只要提出异议，找回即告终止。拿到密钥的人可能让你永远无法取回资金。',
    later: '选择之前，以你的密钥为准。之后可在“我的”中更改。',
    given: '找回存在争议时，以银行为准。',
    notGiven: '目前以你的密钥为准，它可以终止任何找回。',
    ending: (time) => `你已撤回授权。${time} 之前发起的找回仍适用该授权。`,
    withdrawRule: '授权将在 90 天后失效，以免盗用者直接将其关闭。',
    notOffered: '本网络暂不支持其他选择。',
  },
);
const t = consentWords;

const CONSENT_PROTOCOL = 5;

async function loadTerms({ client, account }: Wallet) {
  const [terms, { protocol }] = await Promise.all([loadRecoveryTerms(client, account), client.status()]);
  return { ...terms, isOffered: Number(protocol?.in_force) >= CONSENT_PROTOCOL };
}

function reviewConsent({ account, review }: Wallet, isGiven: boolean, next: string): void {
  review({
    id: `recovery-consent:${isGiven}`,
    title: isGiven ? t.bank : t.key,
    details: <p>{isGiven ? t.bankRule : t.withdrawRule}</p>,
    receipt: { result: isGiven ? 'consentGiven' : 'consentWithdrawn', next },
    instructions: [{ type: 'Rights', value: { type: 'Consent', account, isGiven } }],
  });
}

/** Both choices look the same. The one that is in force cannot be chosen again. */
function Choices({ chosen, onChoice }: { chosen?: boolean; onChoice: (isGiven: boolean) => void }): JSX.Element {
  return (
    <>
      <p>{t.question}</p>
      {[true, false].map((isGiven) => (
        <div key={String(isGiven)} class="stack">
          <Button kind="secondary" block disabled={chosen === isGiven} onClick={() => onChoice(isGiven)}>
            {isGiven ? t.bank : t.key}
          </Button>
          <p class="muted small">{isGiven ? t.bankRule : t.keyRule}</p>
        </div>
      ))}
    </>
  );
}

/** Asks once, in a wallet that a gift or a request to the bank has opened for this key. */
export function ConsentOffer(): JSX.Element | null {
  const wallet = useWallet();
  const { account, identity, status } = wallet;
  const mark = `wallet.consent-chosen.${account}`;
  const isDue = useLoad(async () => {
    const isOpenedForKey = account === derivedAccount(parseAccount(account).institution, identity.publicKey);
    if (!isOpenedForKey || (await store.get(mark))) return false;
    const { isOffered, has_consent } = await loadTerms(wallet);
    if (has_consent) await store.set(mark, true);
    return isOffered && !has_consent;
  }, []);
  const decline = useAction(() => store.set(mark, true).then(isDue.reload));
  if (!isDue.data || status !== 'active') return null;
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <Choices onChoice={(isGiven) => (isGiven ? reviewConsent(wallet, true, '') : decline.run())} />
      <p class="small">{t.later}</p>
      <ErrorNotice error={decline.error} />
    </section>
  );
}

function termsText({ has_consent, consent_until }: Api['RecoveryTerms']): string {
  if (consent_until) return t.ending(dateTime(consent_until));
  return has_consent ? t.given : t.notGiven;
}

export function ConsentScreen(): JSX.Element {
  const wallet = useWallet();
  const loaded = useLoad(() => loadTerms(wallet), []);
  return (
    <Screen title={t.title} parent="me">
      <Loaded of={loaded}>
        {(terms) => (
          <>
            <Notice>{termsText(terms)}</Notice>
            {terms.isOffered ? (
              <Choices
                chosen={terms.has_consent && !terms.consent_until}
                onChoice={(isGiven) => reviewConsent(wallet, isGiven, 'recovery-consent')}
              />
            ) : (
              <p class="muted">{t.notOffered}</p>
            )}
          </>
        )}
      </Loaded>
    </Screen>
  );
}
