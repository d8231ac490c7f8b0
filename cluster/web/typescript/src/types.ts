// What each operation takes and answers. The trading page uses this too, so it imports nothing but the schema.
import type { components, paths } from './schema.js';

/** The types of the OpenAPI document by their names, such as `Schemas['OpenOrder']`. */
export type Schemas = components['schemas'];

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

/** The paths that have a method. */
export type Path<M extends Method> = { [P in keyof paths]: paths[P][M] extends object ? P : never }[keyof paths];

type Json<T> = { content: { 'application/json': T } };

export type Answer<M extends Method, P extends Path<M>> = paths[P][M] extends { responses: { 200: Json<infer T> } }
  ? T
  : never;

// Answers have IDs as texts, because they can be above 2^53.
type PathInput<Parameters> = Parameters extends { path: infer Names }
  ? { path: Record<keyof Names, string | number> }
  : { path?: never };

/** `path` fills the braces in the path, `query` follows it, and `body` is sent as JSON. */
export type Input<M extends Method, P extends Path<M>> = paths[P][M] extends { parameters: infer Parameters }
  ? Omit<Parameters, 'header' | 'cookie' | 'path'> &
      PathInput<Parameters> &
      (paths[P][M] extends { requestBody: Json<infer Body> } ? { body: Body } : { body?: never })
  : never;

/** The paths whose answers are lists with a cursor. */
export type ListPath = {
  [P in Path<'get'>]: Answer<'get', P> extends { data: unknown[]; next_cursor: string | null } ? P : never;
}[Path<'get'>];

export type Item<P extends ListPath> = Answer<'get', P> extends { data: (infer T)[] } ? T : never;

/** The messages of each channel of the stream. */
export interface Channels {
  tickers: Schemas['TickersMessage'];
  book: Schemas['BookSnapshot'] | Schemas['BookUpdate'];
  trades: Schemas['TradesMessage'];
  live_prices: Schemas['LivePricesMessage'];
  scores: Schemas['ScoresMessage'];
  account: Schemas['AccountSnapshot'] | Schemas['AccountUpdate'];
}

export type AccountEvent = Schemas['AccountUpdate']['events'][number];
