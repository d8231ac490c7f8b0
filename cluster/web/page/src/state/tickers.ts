// The newest prices of the markets on the screen. All tickers of a large exchange would be megabytes.
import { now } from './clock';
import type { Channels, Ticker } from './contract';
import { chanceOf } from '../text/market-words';
import type { Stream } from './stream';
import { redraw } from '../parts/view';

const MOST_WATCHED = 400; // a connection has 500 channels
const SWEEP_MS = 10_000;
const TRAIL_POINTS = 2_000;

export type Point = [time: number, value: number];

interface Watched {
  isUsed: boolean;
  leave?: () => void;
  ticker?: Ticker;
  trail: Point[];
}

export class Tickers {
  readonly #watched = new Map<number, Watched>();
  #leaveAll?: () => void;

  constructor(private readonly stream: Stream) {
    setInterval(() => this.#sweep(), SWEEP_MS);
  }

  /** A market's ticker, once it has come. It stays current for as long as something that is rendered asks for it. */
  of(market: number): Ticker | undefined {
    const watched = this.#watched.get(market) ?? this.#watch(market);
    watched.isUsed = true;
    return watched.ticker;
  }

  /** The chances that a market has had since the page began to watch it. */
  trail(market: number): Point[] {
    return this.#watched.get(market)?.trail ?? [];
  }

  #watch(market: number): Watched {
    const watched: Watched = { isUsed: true, trail: [] };
    this.#watched.set(market, watched);
    if (this.#watched.size <= MOST_WATCHED) watched.leave = this.stream.subscribe('tickers', market, this.#take);
    else this.#leaveAll ??= this.stream.subscribe('tickers', undefined, this.#take);
    return watched;
  }

  readonly #take = ({ data }: Channels['tickers']): void => {
    for (const ticker of data) {
      const watched = this.#watched.get(ticker.market);
      if (!watched) continue;
      watched.ticker = ticker;
      const [chance, { trail }] = [chanceOf(ticker), watched];
      if (chance && ticker.state === 'open' && Number(chance) !== trail.at(-1)?.[1]) {
        while (trail.length && trail.at(-1)![0] > now()) trail.pop(); // the clock was corrected
        trail.push([now(), Number(chance)]);
        if (trail.length > TRAIL_POINTS) watched.trail = trail.filter((_, index) => index % 2 === 0);
      }
      redraw();
    }
  };

  #sweep(): void {
    for (const [market, watched] of this.#watched) {
      if (!watched.isUsed) {
        watched.leave?.();
        this.#watched.delete(market);
      }
      watched.isUsed = false;
    }
    if ([...this.#watched.values()].every(({ leave }) => leave)) {
      this.#leaveAll?.();
      this.#leaveAll = undefined;
    }
    redraw(); // what is still on the screen asks again
  }
}
