/** The types of the HTTP API's routes, and the URLs of requests. */

import { invalid } from './codec.js';
import type { components, paths } from './generated/http.js';

/** The models of the HTTP API by name, such as `Api['Gift']`. */
export type Api = components['schemas'];

interface Json<T> {
  content: { 'application/json': T };
}

type PathsWith<Method extends string> = {
  [Path in keyof paths]: paths[Path] extends Record<Method, { responses: { 200: Json<unknown> } }> ? Path : never;
}[keyof paths];

type Result<Operation> = Operation extends { responses: { 200: Json<infer T> } } ? T : never;

export type GetPath = PathsWith<'get'>;
export type GetResult<Path extends GetPath> = Result<paths[Path]['get']>;

/** Submission is missing on purpose: `Client.submit` does it safely. */
export type PostPath = Exclude<PathsWith<'post'>, '/v1/transactions' | '/v1/transactions/batch'>;
export type PostResult<Path extends PostPath> = Result<paths[Path]['post']>;
export type PostBody<Path extends PostPath> = paths[Path]['post'] extends { requestBody: Json<infer T> } ? T : never;
export type PostOptions<Path extends PostPath> = {
  signal?: AbortSignal | undefined;
} & (paths[Path]['post'] extends { parameters: { path: infer T } } ? { path: T } : unknown);

/** The same properties, where an optional one can also be given as `undefined`. */
type Loose<T> = { [Key in keyof T]: undefined extends T[Key] ? T[Key] | undefined : T[Key] };
type Parameters<Path extends GetPath> = Omit<paths[Path]['get']['parameters'], 'header' | 'cookie'>;

export type GetOptions<Path extends GetPath> = {
  [Key in keyof Parameters<Path>]: Loose<Parameters<Path>[Key]>;
} & { signal?: AbortSignal | undefined };

/** The options can be left out if the route has no required parameter. */
export type GetArguments<Path extends GetPath> =
  object extends GetOptions<Path> ? [options?: GetOptions<Path>] : [options: GetOptions<Path>];

/** The properties of a response that are lists. */
export type ListName<Path extends GetPath> = {
  [Key in keyof GetResult<Path>]-?: NonNullable<GetResult<Path>[Key]> extends readonly unknown[] ? Key : never;
}[keyof GetResult<Path>];

export type ListItem<Path extends GetPath, Name extends keyof GetResult<Path>> =
  NonNullable<GetResult<Path>[Name]> extends readonly (infer Item)[] ? Item : never;

export type Values = Record<string, string | number | boolean | undefined>;

/** Fills in a path template and appends the query. The result needs no further escaping by `fetch`. */
export function routeOf(template: string, path: Values = {}, query: Values = {}): string {
  const filled = template.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = String(path[name] ?? '');
    // These would select another route, even if they were escaped.
    if (/^\.{0,2}$/.test(value)) invalid(`the path parameter ${name} is empty or invalid`);
    return encodeURIComponent(value);
  });
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${encodeURIComponent(value).replace(/'/g, '%27')}`,
  );
  return pairs.length === 0 ? filled : `${filled}?${pairs.join('&')}`;
}
