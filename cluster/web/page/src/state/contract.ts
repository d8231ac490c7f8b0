// Short names for the types that the TypeScript client generates from the server's OpenAPI document.
import type { Schemas } from '../../../typescript/src/types';

export type { AccountEvent, Channels, Schemas } from '../../../typescript/src/types';

/** An exact number: "0.62". */
export type Decimal = string;
export type List<T> = Omit<Schemas['Page_Trade_'], 'data'> & { data: T[] };

export type Activity = Schemas['Activity'];
export type Balances = Schemas['Balances'];
export type Candle = Schemas['Candles']['data'][number];
export type CardMarket = Schemas['CardMarket'];
export type Described = Pick<Event, 'description' | 'rules' | 'source' | 'source_url' | 'text_changes'>;
export type Event = Schemas['EventView'];
export type Leader = Schemas['Leader'];
export type Level = Schemas['Book']['bids'][number];
export type LivePrice = Schemas['LivePriceView'];
export type Market = Schemas['MarketView'];
export type NewOrder = Schemas['OrderRequest'];
export type OpenOrder = Schemas['OpenOrder'];
export type Outcome = Schemas['Outcome'];
export type Overview = Schemas['Overview'];
export type PaidWithdrawal = Schemas['PaidWithdrawal'];
export type PastPeriod = Schemas['PastPeriod'];
export type Pause = Schemas['PauseView'];
export type PlacedOrder = Schemas['Placed'];
export type PlayTerms = Schemas['PlayTerms'];
export type Position = Schemas['Position'];
export type Preview = Pick<Schemas['Previewed'], 'code' | 'message' | 'filled' | 'rests' | 'cost' | 'fee' | 'total'> & {
  fills: { price: Decimal }[];
};
export type Profit = Schemas['Profit'];
export type Score = Schemas['Score'];
export type Series = Schemas['SeriesView'];
export type Session = Schemas['Session'];
export type Side = Schemas['Side'];
export type Status = Schemas['Status'];
export type TextChange = Schemas['TextChange'];
export type Trade = Schemas['Trade'];
export type Transaction = Schemas['Transaction'];
export type Withdrawal = Schemas['Withdrawal'];

/** The part of a market that changes all the time. Prices are those of YES. */
export type Ticker = Pick<Schemas['TickerView'], 'market' | 'state' | 'bid' | 'ask' | 'last_price' | 'volume'>;

/** The short form of an event, with its likeliest markets. A whole event can stand for it. */
export type Card = Omit<Schemas['Card'], 'market_count' | 'match_markets' | 'last_edit'> & Partial<Schemas['Card']>;
