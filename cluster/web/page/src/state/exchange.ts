// What the page knows of the exchange. The stream keeps it current, and every change renders the page again.
import { ascending, checkLoginWith, get, getShared, post, proveOriginWith, Failure } from './api';
import { elapsed, sleep } from './clock';
import type {
  AccountEvent,
  Balances,
  CardMarket,
  Channels,
  Decimal,
  Level,
  Market,
  OpenOrder,
  Outcome,
  Position,
  Session,
  Status,
  Trade,
  List,
} from './contract';
import { isOutdated } from '../text/market-words';
import { usePlayCurrency } from '../text/numbers';
import { onWake } from './resuming';
import { Stream } from './stream';
import { Tickers } from './tickers';
import { redraw, redrawNow } from '../parts/view';

export class Book {
  readonly #sides = { bid: new Map<Decimal, Decimal>(), ask: new Map<Decimal, Decimal>() };

  constructor(bids: Level[], asks: Level[]) {
    for (const [price, shares] of bids) this.#sides.bid.set(price, shares);
    for (const [price, shares] of asks) this.#sides.ask.set(price, shares);
  }

  change(side: 'bid' | 'ask', price: Decimal, shares: Decimal): void {
    if (Number(shares)) this.#sides[side].set(price, shares);
    else this.#sides[side].delete(price);
  }

  /** Best first, as prices and shares. Who buys YES at 61 sells NO at 39: there is one book, seen from either side. */
  levels(outcome: Outcome): { bids: [number, number][]; asks: [number, number][] } {
    const read = (side: 'bid' | 'ask'): [number, number][] =>
      [...this.#sides[side]].map(([price, shares]) => [
        outcome === 'yes' ? Number(price) : 1 - Number(price),
        Number(shares),
      ]);
    const [bids, asks] = outcome === 'yes' ? [read('bid'), read('ask')] : [read('ask'), read('bid')];
    return { bids: bids.sort(([a], [b]) => b - a), asks: asks.sort(([a], [b]) => a - b) };
  }
}

const BOOK_KEPT_MS = 1_000;
const SHOWN_TRADES = 50;
const MARKETS_AT_ONCE = 500;
const OWN_MARKETS_AT_ONCE = 100;
export const RECORDED_MS = 2_000; // the history has an event a moment after the stream
export const RELOAD_MS = 3_000;

class Exchange {
  status?: Status;
  session?: Session;
  /** Whether the login has ended without the user's asking. */
  hasLostLogin = false;
  balances?: Balances;
  positions: Position[] = [];
  orders: OpenOrder[] = [];
  readonly markets = new Map<number, Market>();
  /** Markets that were asked for, and that the exchange does not have. */
  readonly unknownMarkets = new Set<number>();
  readonly books = new Map<number, Book>();
  readonly trades = new Map<number, Trade[]>();
  readonly #followedBooks = new Map<number, { users: number; leave: () => void }>();
  readonly #askAgainAt = new Map<number, number>();
  readonly stream = new Stream(redraw, () => void this.checkLogin());
  readonly tickers = new Tickers(this.stream);
  /** Called with each event of the own account. */
  readonly listeners = new Set<(event: AccountEvent) => void>();
  #leaveAccount?: () => void;
  #checking?: Promise<void>;
  /** A closed group shows a banned member only the markets of their own bets. */
  #isBanned = false;

  /** Tries until it works. A reload without a signal would end on the browser's error page. */
  async start(): Promise<void> {
    checkLoginWith(async () => {
      const address = this.session?.address;
      await this.checkLogin();
      return Boolean(address) && address === this.session?.address;
    });
    onWake(() => void this.checkLogin());
    for (;;) {
      await Promise.allSettled([this.session ?? this.loadSession(), this.status ?? this.#loadStatus()]);
      redraw();
      if (this.session && this.status) return;
      await sleep(RELOAD_MS * (0.5 + Math.random()));
    }
  }

  async #loadStatus(): Promise<void> {
    this.status = await getShared('/v1/status', 5);
    usePlayCurrency(this.status.play?.currency);
  }

  /** Learns that the login has ended, or that another tab has changed it. It never fails. */
  checkLogin(): Promise<void> {
    const known = this.session;
    return (this.#checking ??= get('/v1/session')
      .then((session) => {
        if (this.session !== known) return; // the answer is from before a login or logout
        this.hasLostLogin ||= Boolean(known?.address) && !session.address;
        this.enter(session);
      })
      .catch(() => undefined)
      .finally(() => (this.#checking = undefined)));
  }

  async loadSession(): Promise<Session> {
    const session = await get('/v1/session');
    this.hasLostLogin = false; // the caller has changed it, and the stream may have noticed first
    this.enter(session);
    return session;
  }

  /** Shows the page to whom the session belongs. */
  enter(session: Session): void {
    const known = this.session;
    const other = session.account !== (known?.account ?? null);
    this.session = session;
    if (session.address) this.hasLostLogin = false;
    proveOriginWith(session.csrf_token ?? '');
    if (other) {
      this.#leaveAccount?.();
      this.#isBanned = false;
      this.balances = undefined;
      this.positions = [];
      this.orders = [];
      if (session.account)
        this.#leaveAccount = this.stream.subscribe('account', undefined, (message) => this.#account(message));
      if (known) this.stream.restart();
    }
    redrawNow();
  }

  async leave(): Promise<void> {
    await post('/v1/logout', {});
    await this.loadSession();
  }

  /** A market with its newest prices. */
  fresh<T extends CardMarket>(market: T): T {
    const ticker = market.result === null && this.tickers.of(market.id);
    if (!ticker) return market;
    // The price of yesterday stays while the last one moves.
    const before = market.change_24h === null ? null : Number(market.last_price) - Number(market.change_24h);
    const change =
      before === null || ticker.last_price === null ? market.change_24h : String(Number(ticker.last_price) - before);
    // A result that was withdrawn ends with the next ticker that trades, before the market is loaded again.
    const trades = ticker.state === 'open' && market.stage !== 'trading' && { stage: 'trading', proposal: null };
    return { ...market, ...ticker, ...trades, id: market.id, change_24h: change };
  }

  /** Loads the results of those markets that are halted or paid, until they have a final one. */
  learnResults(markets: CardMarket[]): void {
    const waiting = markets.filter(
      ({ state, result }) => result === null && ['halted', 'resolved', 'voided'].includes(state),
    );
    if (waiting.length) this.learn(waiting.map(({ id }) => id)).catch(() => undefined);
  }

  /** Follows a market's order book. Returns what ends it. The book stays a moment longer, for the next screen. */
  followBook(market: number): () => void {
    const followed = this.#followedBooks.get(market) ?? {
      users: 0,
      leave: this.stream.subscribe('book', market, (message) => {
        if (message.type === 'snapshot') this.books.set(market, new Book(message.bids, message.asks));
        else for (const change of message.changes) this.books.get(market)?.change(...change);
        redraw();
      }),
    };
    this.#followedBooks.set(market, followed);
    followed.users++;
    return () =>
      void setTimeout(() => {
        if (--followed.users) return;
        followed.leave();
        this.#followedBooks.delete(market);
        this.books.delete(market);
      }, BOOK_KEPT_MS);
  }

  /** Follows a market's order book and trades. Returns what ends it. */
  follow(market: number): () => void {
    const leave = [
      this.followBook(market),
      this.stream.subscribe('trades', market, (message) => {
        const trades = message.data;
        const known = message.type === 'snapshot' ? trades : [...trades.reverse(), ...(this.trades.get(market) ?? [])];
        this.trades.set(market, known.slice(0, SHOWN_TRADES));
        redraw();
      }),
    ];
    return () => leave.forEach((end) => end());
  }

  /** Loads the markets of these numbers that are unknown or outdated, each at most once in a few seconds. */
  async learn(numbers: Iterable<number>): Promise<void> {
    const wanted = [...new Set(numbers)].filter((id) => {
      const known = this.markets.get(id);
      const isDue = elapsed() >= (this.#askAgainAt.get(id) ?? 0);
      return isDue && (!known || isOutdated(known, this.fresh(known)));
    });
    if (!wanted.length) return;
    for (const id of wanted) this.#askAgainAt.set(id, elapsed() + RELOAD_MS);
    setTimeout(redraw, RELOAD_MS + 1); // pages ask again when they render
    while (wanted.length) {
      const ids = ascending(wanted.splice(0, this.#isBanned ? OWN_MARKETS_AT_ONCE : MARKETS_AT_ONCE));
      const { data } = await (this.#isBanned ? get(`/v1/past-bets/markets?ids=${ids}`) : this.#publicMarkets(ids));
      for (const market of data) this.markets.set(market.id, market);
      for (const id of ids) this.unknownMarkets[this.markets.has(id) ? 'delete' : 'add'](id);
      redraw();
    }
  }

  async #publicMarkets(ids: number[]): Promise<List<Market>> {
    try {
      return await getShared(`/v1/markets?ids=${ids}&limit=${MARKETS_AT_ONCE}`, 1);
    } catch (error) {
      this.#isBanned = error instanceof Failure && error.code === 'members_only' && Boolean(this.session?.account);
      throw error; // pages ask again
    }
  }

  /** Returns the next event of this kind of the own account. */
  next(kind: string): Promise<void> {
    return new Promise((resolve) => {
      const listener = (event: { kind: string }): void => {
        if (event.kind !== kind) return;
        this.listeners.delete(listener);
        resolve();
      };
      this.listeners.add(listener);
    });
  }

  /** Until the stream has sent the account, empty lists of positions and orders mean nothing. */
  get isAccountUnknown(): boolean {
    return !this.session || (Boolean(this.session.account) && !this.balances);
  }

  position(market: number): Position | undefined {
    return this.positions.find((position) => position.market === market);
  }

  #account(message: Channels['account']): void {
    this.balances = message.balances;
    const isPart = 'changes_only' in message && message.changes_only;
    this.positions = isPart ? merged(this.positions, message.positions) : message.positions;
    if (message.type === 'snapshot') this.orders = message.orders;
    for (const event of message.type === 'update' ? message.events : []) {
      this.orders = followed(this.orders, event);
      if ('parlay' in event && this.status) this.status.parlays = true; // they were switched on since the page loaded
      this.listeners.forEach((listener) => listener(event));
    }
    redraw();
  }
}

/** Rows keep their places. A position without shares is gone. */
function merged(positions: Position[], changes: Position[]): Position[] {
  const byMarket = new Map([...positions, ...changes].map((one) => [one.market, one]));
  return [...byMarket.values()].filter(({ yes, no }) => Number(yes) || Number(no));
}

type OrderEvent = Partial<OpenOrder> & { kind: string };

/** The open orders after an event. The snapshot may have had the event in it already. */
function followed(orders: OpenOrder[], event: OrderEvent): OpenOrder[] {
  const isIt = ({ order_id: id }: OpenOrder): boolean => id === event.order_id;
  if (event.kind === 'order_closed' || event.remaining === '0') return orders.filter((order) => !isIt(order));
  if (event.kind === 'order_opened' && !orders.some(isIt)) return [...orders, event as OpenOrder];
  return orders.map((order) => (isIt(order) ? changed(order, event) : order));
}

// A fill has the fill's own price and shares; of the order, only what remains changes.
function changed(order: OpenOrder, event: OrderEvent): OpenOrder {
  const { remaining = order.remaining } = event;
  const next = event.kind === 'order_filled' ? { ...order, remaining } : { ...order, ...event };
  return { ...next, filled: (Number(next.shares) - Number(remaining)).toFixed(2) };
}

export const exchange = new Exchange();

/** Whether the operator is logged in, or somebody with a reader's key. Neither has an account. */
export const seesEverything = (): boolean =>
  Boolean(exchange.session?.scopes.some((scope) => scope === 'operator' || scope === 'reader'));
