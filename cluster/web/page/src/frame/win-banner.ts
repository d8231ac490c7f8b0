import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import '../parts/share';
import { redraw, redrawNow, View } from '../parts/view';
import { exchange } from '../state/exchange';
import { fullNameOf, parlayResult, payoutWords, winWords, winnerOf } from '../text/market-words';
import { legsView } from '../text/result-words';
import { hasUnseenResults, isCancellationShown, noteShown } from './last-visit';
import { meaningOf } from '../text/bet-words';

export interface Payout {
  /** Or the number of a parlay. */
  market: number;
  amount: string;
  isParlay?: boolean;
}

const MOST_SHOWN = 3;
let payouts: (Payout & { isSeen?: boolean })[] = [];
/** A parlay also pays when all its matches are cancelled. */
const wonParlays = new Set<number>();

exchange.listeners.add(
  (event) => event.kind === 'other' && event.parlay_state === 'won' && wonParlays.add(event.parlay!),
);
addEventListener('routed', () => (payouts = payouts.filter(({ isSeen }) => !isSeen)));

/** The header says so meanwhile, because the banner may be above the screen. */
export const hasUnseenPayout = (): boolean => hasUnseenResults() || payouts.some(({ isSeen }) => !isSeen);
addEventListener('scroll', () => hasUnseenPayout() && redraw(), { passive: true });

export function showWin(payout: Payout): void {
  payouts = [payout, ...payouts].slice(0, MOST_SHOWN);
  redrawNow();
}

function payoutView(payout: Payout): TemplateResult {
  const { market: id, amount, isParlay } = payout;
  if (!isParlay) exchange.learn([id]).catch(() => undefined);
  const market = isParlay ? undefined : exchange.markets.get(id);
  const title = isParlay ? wonParlays.has(id) && msg('You won your parlay') : winWords(amount, market);
  const path = market ? `/events/${market.event}?market=${market.id}` : '/portfolio';
  const winner = market && winnerOf(market.result);
  const reason = winner && meaningOf(market, winner);
  const dismiss = (): void => {
    noteShown(id);
    payouts = payouts.filter((other) => other !== payout);
    redrawNow();
  };
  return html`<div class="panel win" ?data-won=${Boolean(title)}>
    <div>
      ${title ? html`<p class="title">${title}</p>` : ''}
      <p><b>${isParlay ? parlayResult(amount) : payoutWords(amount)}</b></p>
      ${isParlay ? legsView(id) : reason && html`<p>${reason}</p>`}
      <p class="links">
        <a href=${path}>${market ? fullNameOf(market) : isParlay ? msg('Your parlays') : msg('Your portfolio')}</a>
        ${title && market ? html`<share-button .name=${fullNameOf(market)} .path=${path} .embedded=${market.line || market.range ? market.id : 0}></share-button>` : ''}
      </p>
    </div>
    <button class="close" aria-label=${msg('Dismiss')} @click=${dismiss}>✕</button>
  </div>`;
}

/** Payouts that have just come. They stand above the page instead of covering it, until they were seen and left. */
@customElement('win-banner')
export class WinBanner extends View {
  protected override updated(): void {
    const top = this.querySelector('.win')?.getBoundingClientRect().top ?? -1;
    if (top < 0 || payouts.every(({ isSeen }) => isSeen) || document.querySelector('.ticket[data-open], dialog[open]'))
      return;
    for (const payout of payouts.filter(({ isSeen }) => !isSeen)) {
      payout.isSeen = true;
      noteShown(payout.market);
    }
    redraw();
  }

  protected override render(): TemplateResult {
    payouts = payouts.filter(({ market }) => !isCancellationShown(market));
    return html`<div role="status">${payouts.map(payoutView)}</div>`;
  }
}
