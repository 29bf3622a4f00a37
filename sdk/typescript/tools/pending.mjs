// Routes and fields that the node serves but docs/reference/openapi.json does not describe yet.

const text = { type: 'string' };
const integer = { type: 'integer' };
const ref = (name) => ({ $ref: `#/components/schemas/${name}` });
const list = (items) => ({ type: 'array', items });
const object = (required, optional = {}) => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
});

export function addPending({ paths, components: { schemas } }) {
  if (paths['/v1/redemptions']) return;
  const extend = (name, required, optional) => {
    Object.assign(schemas[name].properties, required, optional);
    schemas[name].required.push(...Object.keys(required));
  };
  const parameters = (place, required, all) =>
    Object.entries(all).map(([name, schema]) => ({ name, in: place, required, schema }));
  const route = (path, name, model, required, optional = {}) => {
    schemas[name] = model;
    const own = parameters(path.includes('{') ? 'path' : 'query', true, required);
    const responses = { 200: { description: 'OK', content: { 'application/json': { schema: ref(name) } } } };
    paths[path] = { get: { parameters: [...own, ...parameters('query', false, optional)], responses } };
  };
  const shops = list(object({ account: text }, { label: text }));
  extend('Voucher', { shops });
  extend('ShownVoucher', { shops, name: text, decimals: integer }, { spend: text });
  extend('Status', {}, { credential: object({ role: text, scope: text }) });
  extend('Gift', { is_paused: { type: 'boolean' } });
  extend('ClaimedShare', {}, { label: text });
  extend(
    'Event',
    {},
    { kinds: list(text), accounts: list(text), bookings: list(ref('Booking')), refusal: ref('Refusal') },
  );
  schemas.RefusalCode.enum.push('campaign_paused', 'campaign_not_paused');
  const texts = (names) => Object.fromEntries(names.split(' ').map((name) => [name, text]));
  const status = { type: 'string', enum: ['redeemed', 'reversed'] };
  const redemption = object(
    { status, ...texts('code asset name currency holder merchant spend paid at reversible_until') },
    { sale: text },
  );
  route(
    '/v1/redemptions',
    'RedemptionPage',
    object({ redemptions: list(redemption) }, { next: text }),
    { account: text },
    { ...texts('sale asset from before'), limit: integer },
  );
  const reservation = object({ name: text, until: text, release: ref('Instruction') });
  route(
    '/v1/reservations',
    'ReservationPage',
    object({ reservations: list(reservation) }, { next: text }),
    { account: text },
    { after: text },
  );
  const grant = object(texts('key asset_prefix until'));
  route('/v1/campaigns', 'Campaigns', object({ paused: list(text), accounts_sponsored: integer }, { grant }), {
    account: text,
  });
  route('/v1/wallets/{key}', 'Wallet', object({ accounts: list(text) }), { key: text });
  const holder = object(texts('account balance'), { label: text });
  route(
    '/v1/assets/{asset}/holders',
    'AssetHolders',
    object({ holders: list(holder), count: text }),
    { asset: text },
    { limit: integer },
  );
  paths['/v1/accounts'].get.parameters.push(...parameters('query', false, { label: text }));
  paths['/v1/events'].get.parameters.push(...parameters('query', false, { details: { type: 'boolean' } }));
}
