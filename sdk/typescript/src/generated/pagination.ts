// Generated from docs/reference/openapi.json by `npm run generate`. Do not edit.

/** The query parameter that takes the `next` of a page, where it is not `after`. */
export const CURSOR_PARAMETERS: Partial<Record<string, string>> = {
  '/v1/accounts/{account}/history': 'before',
  '/v1/accounts/{account}/orders': 'before',
  '/v1/blocks': 'before',
  '/v1/blocks/{height}': 'from',
  '/v1/epochs': 'before',
  '/v1/proposals': 'before',
  '/v1/redemptions': 'before',
};
