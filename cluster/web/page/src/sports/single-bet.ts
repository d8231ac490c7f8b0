// A single bet in the slip. It has the same ticket as the match's own page, with all that this checks and explains.
import { html, type LitElement, type ReactiveController, type TemplateResult } from 'lit';
import { resultsOf } from '../event/match';
import { lastEditOf } from '../event/text-changes';
import type { Leg } from '../parlay/offer';
import { chosenAmount, setAmount } from '../parlay/slip';
import { marketOf } from '../parlay/words';
import { bars, Loading } from '../parts/loading';
import { getShared } from '../state/api';
import { exchange } from '../state/exchange';

interface Listeners {
  sent: (leg: Leg) => void;
  left: () => void;
  /** Another result was chosen in the ticket. */
  pick: (leg: Leg) => void;
}

export class SingleBet implements ReactiveController {
  #market?: number;
  #eventId?: number;
  #hasEdit = false;
  #leave?: () => void;
  readonly #event = new Loading(() => getShared(`/v1/events/${this.#eventId}`, this.#hasEdit ? 0 : 2));
  readonly #reload = (): void => {
    this.#hasEdit = true;
    if (this.#eventId) void this.#event.start();
  };

  constructor(
    host: LitElement,
    private readonly listeners: Listeners,
  ) {
    host.addController(this);
  }

  hostConnected(): void {
    addEventListener('texts-changed', this.#reload);
  }

  hostDisconnected(): void {
    removeEventListener('texts-changed', this.#reload);
    this.follow(undefined);
  }

  /** Keeps the order book and the event of a pick at hand. */
  follow(leg: Leg | undefined): void {
    if (leg?.market !== this.#market) {
      this.#leave?.();
      [this.#market, this.#leave] = [leg?.market, leg && exchange.followBook(leg.market)];
    }
    const event = leg && (this.#isInEvent(leg) ? this.#event.value!.id : marketOf(leg)?.event);
    if (event === this.#eventId) return;
    [this.#eventId, this.#event.value] = [event, undefined];
    if (event) void this.#event.start();
  }

  #isInEvent({ market }: Leg): boolean {
    return Boolean(this.#event.value?.markets.some(({ id }) => id === market));
  }

  waitingView(): TemplateResult {
    return this.#event.show(() => bars(3), 3);
  }

  /** Nothing until the match has loaded. */
  view(leg: Leg): TemplateResult | undefined {
    const event = this.#event.current();
    if (!event || !this.#isInEvent(leg)) return undefined;
    const markets = event.markets.map((market) => exchange.fresh(market));
    const { sent, left, pick } = this.listeners;
    return html`<order-ticket
      .market=${markets.find(({ id }) => id === leg.market)!}
      .outcome=${leg.outcome}
      .lastEdit=${lastEditOf(event)}
      .results=${resultsOf(event.name, markets)}
      .slip=${{ amount: chosenAmount(), enter: setAmount, sent: () => sent(leg), left }}
      @pick=${({ detail }: CustomEvent<Leg>) => pick(detail)}
    ></order-ticket>`;
  }
}
