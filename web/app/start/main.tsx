// The start page of a test network, served at /start. In a role's profile, it signs that role in.
import { useLoad } from '../shared/hooks.ts';
import { mount } from '../shared/mount.tsx';
import { profile } from '../shared/profile.ts';
import { ErrorNotice, Loaded, Loading, Notice, Page } from '../shared/ui/index.ts';
import { ensureAccounts } from './accounts.ts';
import { type Cast, loadCast, ROLE_NAMES } from './cast.ts';
import { ensureMarket } from './market.ts';
import { More } from './more.tsx';
import { ensureOffers } from './offers.ts';
import { currentSeason, ensureSeason, type Season } from './season.ts';
import { signIn } from './sign-in.ts';
import { Story } from './story.tsx';
import { ensureTariff } from './tariff.ts';
import { t } from './words.ts';
import './start.css';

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

/** The market begins with its newest offer, which is to be the story's voucher. */
async function fillMarket(cast: Cast, season: Season): Promise<void> {
  try {
    await ensureMarket(cast, season);
    if (cast.partner) await ensureOffers(cast, season, 'bookshop');
  } finally {
    await ensureOffers(cast, season, 'shop');
  }
}

/** The story begins while the market is being filled, because its first step does not need it. */
function Stage({ cast, season }: { cast: Cast; season: Season }) {
  const market = useLoad(() => fillMarket(cast, season), [cast]);
  return (
    <div class="stack" aria-busy={market.loading}>
      {market.error !== undefined && <Notice tone="warning">{t.noMarket}</Notice>}
      <ErrorNotice error={market.error} onRetry={market.reload} />
      <Story cast={cast} season={season} />
      <More cast={cast} season={season} />
    </div>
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
              <Stage cast={cast} season={season} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

mount(App, () => t.title);
