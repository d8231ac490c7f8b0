// What the server sends and takes, as its OpenAPI document describes it. Decimals are strings: "0.62".
export type Decimal = string;
export type Outcome = 'yes' | 'no';
export type Side = 'buy' | 'sell';

export interface List<T> {
  data: T[];
  next_cursor: string | null;
}

export interface PlayTerms {
  grant: Decimal;
  invitation_only: boolean;
  seasons: { id: number; name: string; began_at: number; ended_at: number | null }[];
}

export interface Status {
  accepts_orders: boolean;
  history: boolean;
  test_wallet: boolean;
  passkeys: boolean;
  play: { currency: string } | null;
  vault: {
    chain_id: number;
    address: string;
    usdc: string | null;
    rpc: string | null;
    claimed_from: Decimal | null;
    withdrawal_seconds: number | null;
    deposit_seconds: number;
    relays: boolean;
  } | null;
}

export interface Session {
  account: number | null;
  address: string | null;
  scopes: string[];
  csrf_token: string;
}

/** The part of a market that changes all the time. Prices are those of YES. */
export interface Ticker {
  market: number;
  state: 'created' | 'open' | 'halted' | 'closed' | 'resolved' | 'voided' | 'auction' | 'uncrossing';
  bid: Decimal | null;
  ask: Decimal | null;
  last_price: Decimal | null;
  volume: Decimal;
}

export interface Described {
  category: string;
  description: string;
  rules: string;
  source: string;
  source_url: string;
  picture: string | null;
  text_changes: TextChange[];
  series: { name: string; starts_at: number; ends_at: number } | null;
}

export interface TextChange {
  field: 'title' | 'description' | 'rules' | 'source' | 'source_url';
  before: string;
  changed_at: number;
}

export interface Market extends Omit<Ticker, 'market'>, Described {
  id: number;
  event: number;
  event_name: string;
  event_kind: Event['kind'];
  name: string;
  tick: Decimal;
  least_shares: Decimal;
  change_24h: Decimal | null;
  opens_at: number | null;
  closes_at: number | null;
  starts_at: number | null;
  result: Decimal | null;
  open_interest: Decimal;
  proposal: { price: Decimal; final_at: number | null; disputed: boolean } | null;
  challenge_seconds: number | null;
  rules_changed: boolean;
  price_to_beat: Decimal | null;
  up_or_down: boolean;
  evidence: { hash: string; text: string } | null;
  fee: { shape: string; taker_bps: number; maker_bps: number };
}

export interface Event extends Described {
  id: number;
  slug: string;
  name: string;
  kind: 'independent' | 'exclusive' | 'augmented';
  volume: Decimal;
  closes_at: number | null;
  markets: Market[];
}

/** What a card shows of a market. */
export type CardMarket = Pick<
  Market,
  | keyof Omit<Ticker, 'market'>
  | 'id'
  | 'name'
  | 'change_24h'
  | 'starts_at'
  | 'result'
  | 'picture'
  | 'series'
  | 'price_to_beat'
  | 'up_or_down'
>;

/** The short form of an event, with its likeliest markets. A whole event can stand for it. */
export interface Card extends Pick<
  Event,
  'id' | 'slug' | 'name' | 'category' | 'picture' | 'volume' | 'closes_at' | 'series'
> {
  market_count?: number;
  markets: CardMarket[];
}

export interface PastPeriod {
  event: number;
  slug: string;
  ends_at: number;
  results: (Decimal | null)[];
}

export interface Series {
  name: string;
  current: Event;
  past: PastPeriod[];
}

/** The newest value of a series' source. */
export interface LivePrice {
  series: string;
  value: Decimal;
  time: number;
}

export interface Leader {
  rank: number;
  name: string;
  profit: Decimal;
  volume: Decimal;
}

export interface Profit {
  realized: Decimal;
  data: [time: number, sum: Decimal][];
}

export type Level = [price: Decimal, shares: Decimal];
export type Candle = [time: number, open: Decimal, high: Decimal, low: Decimal, close: Decimal, volume: Decimal];
export interface Trade {
  id: string;
  price: Decimal;
  shares: Decimal;
  side: Side;
  time: number;
}

export interface Balances {
  cash: Decimal;
  locked: Decimal;
  withdrawing: Decimal;
}

export interface Position {
  market: number;
  yes: Decimal;
  yes_locked: Decimal;
  no: Decimal;
  no_locked: Decimal;
  average_price: Decimal | null;
  value: Decimal | null;
  profit: Decimal | null;
}

export interface OpenOrder {
  order_id: string;
  market: number;
  side: Side;
  outcome: Outcome;
  price: Decimal;
  shares: Decimal;
  filled: Decimal;
  remaining: Decimal;
}

export interface NewOrder {
  market: number;
  side: Side;
  outcome: Outcome;
  price: Decimal;
  shares?: Decimal;
  spend?: Decimal;
  time_in_force: 'gtc' | 'ioc';
}

interface Cost {
  average_price: Decimal | null;
  cost: Decimal | null;
  fee: Decimal | null;
  total: Decimal | null;
  filled: Decimal;
}
export interface PlacedOrder extends Cost {
  order_id: string;
  log_index: number;
}
export interface Preview extends Cost {
  code: string;
  message: string;
  rests: Decimal;
}

export interface Activity {
  time: number;
  kind: string;
  market: number | null;
  side: Side | null;
  outcome: Outcome | null;
  price: Decimal | null;
  shares: Decimal | null;
  amount: Decimal;
}

export interface Withdrawal {
  id: string;
  amount: Decimal;
  state: 'requested' | 'batched' | 'queued' | 'payable';
  payable_at: number | null;
  automatic: boolean;
}
export interface PaidWithdrawal {
  id: string;
  amount: Decimal;
  transaction: string;
}
export interface Transaction {
  to: string;
  data: string;
  what?: string;
}

/** How the exchange was during the last second; for the operator. */
export interface Overview {
  is_up: boolean;
  commands_per_second: number;
  p50_ms: number | null;
  p99_ms: number | null;
  /** What these two cover; null for the leader's whole run. */
  latency_seconds: number | null;
  open_orders: number;
  nodes: {
    address: string;
    node: number | null;
    role: string | null;
    behind: number | null;
    sync_ms: number | null;
    disk_free: number | null;
  }[];
  batches: { number: number; time: number; signatures: number; state: 'sealed' | 'posted' | 'safe' }[];
  pauses: Pause[];
  /** Null if the server knows no Prometheus. */
  alerts: { name: string; severity: string; summary: string }[] | null;
  /** What the server sees by itself, or cannot see. */
  findings: NonNullable<Overview['alerts']>;
  /** 0 if the operator decides alone; null if the exchange does not answer. */
  challenge_seconds: number | null;
}

/** What does not trade as usual, and the command that ends it. */
export interface Pause {
  what: 'exchange' | 'event' | 'market' | 'account' | 'key';
  name: string;
  event_name: string;
  level: 'post_only' | 'cancel_only' | 'halted' | 'stopped';
  command: string;
}
