// The start page of a test network, served at /start. In a role's profile, it signs that role in.
import { useLoad } from '../shared/hooks.ts';
import { mount } from '../shared/mount.tsx';
import { profile, roleUrl } from '../shared/profile.ts';
import { ErrorNotice, Icon, Loaded, Loading, Notice, Page } from '../shared/ui/index.ts';
import { ensureAccounts } from './accounts.ts';
import { type Cast, loadCast, type Role, ROLE_NAMES, ROLES } from './cast.ts';
import { bookVoucher, ensureMarket } from './market.ts';
import { CAFE_POINTS, currentSeason, ensureSeason, type Season } from './season.ts';
import { signIn } from './sign-in.ts';
import { ensureTariff } from './tariff.ts';
import { roleDetails, roleNames, t } from './words.ts';
import './start.css';

const ICONS = { wallet: 'wallet', merchant: 'shop', cashier: 'scan', treasury: 'users', console: 'bank' } as const;
const NEW_TAB = { target: '_blank', rel: 'noopener' };
const entering = ROLE_NAMES.find((role) => role === profile?.role);

async function prepare() {
  const cast = await loadCast();
  await ensureAccounts(cast);
  const season = await currentSeason();
  // An experiment such as freezing the shop can stop this, and the officers must still be able to undo that.
  const error = await ensureSeason(cast, season)
    .then(() => ensureTariff(cast))
    .catch((thrown: unknown) => thrown);
  if (entering && profile && cast.chain.startsWith(profile.network)) {
    if (entering === 'bookshop') await ensureMarket(cast, season);
    await signIn(cast, entering);
  }
  return { cast, season, error };
}

function FirstSteps({ cast: { chain }, season }: { cast: Cast; season: Season }) {
  const forward = roleUrl(chain, 'customer', `wallet#/give/${season.voucher}`);
  return (
    <section class="card stack">
      <h2>{t.first}</h2>
      <ol class="start-steps">
        <li>
          <p>{t.forward}</p>
          <a class="button button-primary" href={forward} {...NEW_TAB}>
            {t.forwardLink}
          </a>
        </li>
        <li>
          <p>{t.claim}</p>
        </li>
        <li>
          <p>{t.redeem}</p>
          <a class="button button-secondary" href={roleUrl(chain, 'till')} {...NEW_TAB}>
            {t.redeemLink}
          </a>
        </li>
      </ol>
    </section>
  );
}

/** The page does not wait for the bookshop, which only these steps need. */
function MarketSteps({ cast, season }: { cast: Cast; season: Season }) {
  const market = useLoad(() => ensureMarket(cast, season), [cast]);
  const link = (label: string, role: Role, target?: string) => (
    <a class="button button-secondary" href={roleUrl(cast.chain, role, target)} {...NEW_TAB}>
      {label}
    </a>
  );
  return (
    <section class="card stack" aria-busy={market.loading}>
      <h2>{t.market}</h2>
      {market.error !== undefined && <Notice tone="warning">{t.noMarket}</Notice>}
      <ErrorNotice error={market.error} onRetry={market.reload} />
      <ol class="start-steps">
        <li>
          <p>{t.earn}</p>
          {link(t.earnLink, 'customer', 'wallet#/payment-code')} {link(t.tillLink, 'till')}
        </li>
        <li>
          <p>{t.convert}</p>
          {link(t.convertLink, 'customer', `wallet#/points/${CAFE_POINTS}`)}
        </li>
        <li>
          <p>{t.auction}</p>
          {link(t.auctionLink, 'bookshop', `merchant#/campaign/${bookVoucher(season)}`)}
        </li>
        <li>
          <p>{t.bid}</p>
          {link(t.bidLink, 'customer', 'wallet#/market/auctions')}
        </li>
        {cast.protocol >= 6 && (
          <li>
            <p>{t.pay}</p>
            {link(t.payLink, 'bookshop', 'merchant#/links')}
          </li>
        )}
      </ol>
    </section>
  );
}

function Roles({ cast }: { cast: Cast }) {
  return (
    <section class="stack">
      <div>
        <h2>{t.roles}</h2>
        <p class="muted small">{t.rolesHint}</p>
      </div>
      <div class="start-roles">
        {ROLE_NAMES.filter((role) => role !== 'bookshop' || cast.partner).map((role) => (
          <a key={role} class="card" href={roleUrl(cast.chain, role)} {...NEW_TAB}>
            <span class="list-icon">
              <Icon name={ICONS[ROLES[role].page]} />
            </span>
            <span class="list-text">
              <strong>{roleNames[role]}</strong>
              <span class="muted small">{roleDetails[role]}</span>
            </span>
          </a>
        ))}
      </div>
    </section>
  );
}

function Suggestions({ cast }: { cast: Cast }) {
  return (
    <section class="card stack">
      <h2>{t.more}</h2>
      <ul class="start-ideas">
        {cast.protocol >= 5 && <li>{t.card}</li>}
        <li>{t.fees}</li>
        <li>{t.topUp}</li>
        <li>{t.salary(cast.accountOf('customer'))}</li>
        <li>
          <a href="/">{t.explorer}</a>
        </li>
      </ul>
    </section>
  );
}

function App() {
  const prepared = useLoad(prepare, []);
  return (
    <Page title={t.title} subtitle={t.subtitle} wide>
      <Loaded of={prepared}>
        {({ cast, season, error }) =>
          entering ? (
            <Loading />
          ) : (
            <>
              {error !== undefined && <Notice tone="warning">{t.incomplete}</Notice>}
              <ErrorNotice error={error} onRetry={prepared.reload} />
              <FirstSteps cast={cast} season={season} />
              <Roles cast={cast} />
              {cast.partner && <MarketSteps cast={cast} season={season} />}
              <Suggestions cast={cast} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

mount(App, () => t.title);
