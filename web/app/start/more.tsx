// The other roles, and what else can be tried with them.
import { roleUrl } from '../shared/profile.ts';
import { Icon } from '../shared/ui/index.ts';
import { type Cast, type Role, ROLE_NAMES, ROLES } from './cast.ts';
import { bookVoucher } from './market.ts';
import { CAFE_POINTS, type Season } from './season.ts';
import { roleDetails, roleNames, t } from './words.ts';

const ICONS = { wallet: 'wallet', merchant: 'shop', cashier: 'scan', treasury: 'users', console: 'bank' } as const;
export const NEW_TAB = { target: '_blank', rel: 'noopener' };

function Roles({ cast }: { cast: Cast }) {
  return (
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
  );
}

function Ideas({ cast, season }: { cast: Cast; season: Season }) {
  const idea = ([label, text]: string[], role: Role, target?: string) => (
    <li>
      <a href={roleUrl(cast.chain, role, target)} {...NEW_TAB}>
        {label}
      </a>
      {text}
    </li>
  );
  return (
    <ul class="start-ideas">
      {idea(t.forward, 'customer', `wallet#/give/${season.voucher}`)}
      {cast.partner && idea(t.convert, 'customer', `wallet#/points/${CAFE_POINTS}`)}
      {cast.partner && idea(t.auction, 'bookshop', `merchant#/campaign/${bookVoucher(season)}`)}
      {cast.partner && cast.protocol >= 6 && idea(t.pay, 'bookshop', 'merchant#/links')}
      {cast.protocol >= 5 && <li>{t.card}</li>}
      <li>{t.fees}</li>
      <li>{t.topUp}</li>
      <li>{t.salary(cast.accountOf('customer'))}</li>
      <li>
        <a href="/">{t.explorer}</a>
      </li>
    </ul>
  );
}

export function More({ cast, season }: { cast: Cast; season: Season }) {
  return (
    <details class="start-more">
      <summary>{t.more}</summary>
      <div class="stack">
        <p class="muted small">{t.rolesHint}</p>
        <Roles cast={cast} />
        <section class="card stack">
          <h2>{t.ideas}</h2>
          <Ideas cast={cast} season={season} />
        </section>
      </div>
    </details>
  );
}
