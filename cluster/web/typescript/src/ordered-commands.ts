// The operations of the web API that go over the ordered connection, and the command that stands for each.
import { ApiError } from './errors.js';
import { EVERYTHING, type Json, type Kind, type Scope } from './ordered-call.js';

export interface Ordered {
  kind: Kind;
  command: Json;
  /** Of a cancel, what it covers. Of any other call, the cancels that end it. */
  scopes: Scope[];
  /** The event whose markets a cancel covers. */
  event?: string;
}

/** `name` is the order or the group in the path. */
type Maker = (request: { name: string; query: Json; body: Json }) => Ordered;
type Route = [method: string, path: RegExp, queries: string[], make: Maker];

const ORDER = /^\/v1\/orders\/(\d+)$/;
const GROUP = /^\/v1\/order-groups\/(\d+)$/;

const ROUTES: Route[] = [
  ['POST', /^\/v1\/orders$/, [], ({ body }) => placing({ op: 'place', order: body }, [body])],
  ['POST', /^\/v1\/quotes$/, [], ({ body }) => placing({ op: 'quote', quote: body }, body.orders)],
  [
    'PATCH',
    ORDER,
    [],
    ({ name, body }) => change({ op: 'amend', order_id: name, ...only(body, ['price', 'shares']) }, [EVERYTHING]),
  ],
  [
    'DELETE',
    ORDER,
    ['even_if_waiting'],
    ({ name, query }) => ({
      kind: 'cancel_one',
      command: { op: 'cancel', order_id: name, even_if_waiting: true, ...query },
      scopes: [],
    }),
  ],
  [
    'DELETE',
    /^\/v1\/orders\/by-client-id\/([^/]+)$/,
    ['even_if_waiting'],
    // A later order may have the same ID.
    ({ name, query }) =>
      cancelOf({ op: 'cancel', client_order_id: name, even_if_waiting: true, ...query }, clientScope(name)),
  ],
  [
    'DELETE',
    /^\/v1\/orders$/,
    ['market', 'event'],
    ({ query }) => {
      const cancel = cancelOf(
        { op: 'cancel_all', ...query },
        'market' in query ? `market ${query.market}` : EVERYTHING,
      );
      return 'event' in query && !('market' in query) ? { ...cancel, event: String(query.event) } : cancel;
    },
  ],
  ['PUT', GROUP, [], ({ name, body }) => change({ op: 'limit_group', group: Number(name), ...only(body, ['shares']) })],
  ['DELETE', GROUP, [], ({ name }) => change({ op: 'delete_group', group: Number(name) })],
  [
    'POST',
    /^\/v1\/order-groups\/(\d+)\/reset$/,
    [],
    ({ name }) => change({ op: 'reset_group', group: Number(name) }, [`group ${Number(name)}`]),
  ],
  [
    'POST',
    /^\/v1\/order-groups\/(\d+)\/trigger$/,
    [],
    ({ name }) => cancelOf({ op: 'trigger_group', group: Number(name) }, `group ${Number(name)}`),
  ],
];

/** Returns what a request is as an ordered command, or nothing if it goes over HTTP. Throws an ApiError. */
export function orderedOf(method: string, url: URL, body: unknown): Ordered | undefined {
  for (const [wanted, path, queries, make] of ROUTES) {
    const found = method === wanted && path.exec(url.pathname);
    if (!found) continue;
    const query = Object.fromEntries([...url.searchParams].map(([name, text]) => [name, valueOf(text)]));
    return make({ name: decodeURIComponent(found[1] ?? ''), query: only(query, queries), body: (body ?? {}) as Json });
  }
  return undefined;
}

const change = (command: Json, scopes: Scope[] = []): Ordered => ({ kind: 'change', command, scopes });
const cancelOf = (command: Json, scope: Scope): Ordered => ({ kind: 'cancel_many', command, scopes: [scope] });
const clientScope = (name: unknown): Scope => `client ${String(name).toLowerCase().replace(/^0+/, '')}`;

function placing(command: Json, orders: unknown): Ordered {
  const scopes = (Array.isArray(orders) ? (orders as (Json | null)[]) : []).flatMap((order) => [
    `market ${order?.market}`,
    ...(order?.group ? [`group ${order.group}`] : []),
    ...(order?.client_order_id ? [clientScope(order.client_order_id)] : []),
  ]);
  return { kind: 'order', command, scopes: [EVERYTHING, ...scopes] };
}

/** Anything else stays a text, which the server rejects. */
function valueOf(text: string): unknown {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  return text === 'true' || (text === 'false' ? false : text);
}

/** A misspelt `market` must not cancel all orders, and no field may replace one of the command's own. */
function only(fields: Json, known: string[]): Json {
  const field = Object.keys(fields).find((name) => !known.includes(name));
  if (field === undefined) return fields;
  throw new ApiError({ status: 'rejected', code: 'field_invalid', field, message: 'there is no such field' });
}
