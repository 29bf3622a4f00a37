import { cached } from './cache.ts';

const LIFETIME = 30_000;

export const accountLabel = cached(LIFETIME, async (client, account) => {
  const found = await client.find('/v1/accounts/{account}', { path: { account } });
  return found?.label;
});

const institutions = cached(LIFETIME, async (client) => (await client.get('/v1/institutions')).institutions);

export const institutionName = cached(LIFETIME, async (client, code) => {
  return (await institutions(client, '')).find((institution) => institution.code === code)?.name;
});
