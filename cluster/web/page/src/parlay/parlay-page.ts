import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { entitle } from '../frame/routes';
import { grouped } from '../parts/grouped';
import { bars } from '../parts/loading';
import { View } from '../parts/view';
import type { Outcome } from '../state/contract';
import { shortTime } from '../text/numbers';
import { currentOffer, type Leg, type Offer, termsOf } from './offer';
import './parlay-slip';
import { dismiss, isSending } from './requests';
import { addLeg, isChosen, removeLegs } from './slip';
import { learnMarkets, marketOf, oddsOf, pickName } from './words';

type Match = Offer['data'];
const MATCHES_AT_ONCE = 12;

/** The matches that parlays can have, and the slip. */
@customElement('parlay-page')
export class ParlayPage extends View {
  @state() private shown = MATCHES_AT_ONCE;

  protected override render(): TemplateResult {
    entitle(msg('Parlay'));
    const offer = currentOffer(true);
    return html`<div class="split">
      <div>
        <section>
          <h1>${msg('Build a parlay')}</h1>
          <p class="soft">
            ${msg('Pick a result in two or more matches. The odds multiply, and every pick must win.')}
          </p>
        </section>
        ${offer.show((found) => this.#matches(found))}
      </div>
      ${offer.value ? html`<parlay-slip .offer=${offer.value}></parlay-slip>` : ''}
    </div>`;
  }

  #matches(offer: Offer): TemplateResult {
    const matches = grouped(offer.data, ({ match }) => match);
    if (!matches.length) return html`<p class="empty panel">${msg('No matches are on offer at the moment.')}</p>`;
    const first = matches.slice(0, this.shown).flat();
    learnMarkets(first);
    // The house counts events with a common team as one match.
    const events = grouped(first, (row) => marketOf(row)?.event ?? -row.match);
    return html`<ul class="parlays">
        ${repeat(
          events,
          ([row]) => row!.market,
          (match) => html`<li class="panel">${matchView(offer, match)}</li>`,
        )}
      </ul>
      ${matches.length > this.shown ? html`<button @click=${() => (this.shown += MATCHES_AT_ONCE)}>${msg('Show more')}</button>` : ''}`;
  }
}

function matchView(offer: Offer, match: Match): TemplateResult {
  const [market, start] = [marketOf(match[0]!), match[0]!.starts_at];
  if (!market) return bars(2);
  // A match has one market with a team on each side, or a market for each result.
  const outcomes: Outcome[] = match.length === 1 ? ['yes', 'no'] : ['yes'];
  const legs = match.flatMap((row) => outcomes.map((outcome) => ({ market: row.market, outcome })));
  const pick = (leg: Leg, place: number): TemplateResult => {
    const terms = termsOf(offer, leg);
    const toggle = (): void => {
      dismiss('bet');
      if (isChosen(leg)) removeLegs([leg]);
      else addLeg(offer, leg);
    };
    return html`<button
      class="button ${match.length === 1 ? leg.outcome : `answer-${place + 1}`}"
      aria-pressed=${isChosen(leg)}
      ?disabled=${!terms || isSending('bet')}
      @click=${toggle}
    >
      <span>${pickName(leg)}</span> <b>${terms ? oddsOf(terms.price) : '–'}</b>
    </button>`;
  };
  return html`<header>
      <h2><a href="/events/${market.event}">${market.event_name}</a></h2>
      <small>${start ? shortTime(start) : ''}</small>
    </header>
    <div class="picks">${legs.map(pick)}</div>`;
}
