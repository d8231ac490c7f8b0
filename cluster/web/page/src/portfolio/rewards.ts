// What the user has earned with resting orders and referrals, and the referral link that a visitor came by.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { Failure, get, put } from '../state/api';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { Loading } from '../parts/loading';
import { bare, cents, count, dollars, shares } from '../text/numbers';
import { marketLink } from './open-orders';
import { stored } from '../state/storage';
import { View } from '../parts/view';
import { isInUse } from '../state/attention';

type Terms = Schemas['RewardTerms'];
type Own = Schemas['OwnRewards'];

const EVERY_MS = 60_000;
const LINK_AGAIN_MS = 2_000;
const SHOWN_DAYS = 7;
const SHOWN_POOLS = 10;

let linking: Promise<void> | undefined;

/** Names the referrer as soon as there is an account. It never fails, so an order can wait for it. */
export function linkReferrer(): Promise<void> {
  if (!stored.referrer || !exchange.session?.account) return Promise.resolve();
  return (linking ??= put('/v1/rewards/referrer', { code: stored.referrer }).then(
    () => void delete stored.referrer,
    (error) => {
      if (error instanceof Failure && error.status === 'rejected') delete stored.referrer;
      else setTimeout(() => (linking = undefined), LINK_AGAIN_MS);
    },
  ));
}

const percent = (bps: number): string => `${bps / 100}%`;

/** Shows nothing on an exchange without rewards. */
@customElement('rewards-panel')
export class RewardsPanel extends View {
  @state() private isCopied = false;
  #timer?: ReturnType<typeof setInterval>;
  readonly #rewards = new Loading(async () => {
    await linkReferrer();
    return Promise.all([get('/v1/rewards'), get('/v1/rewards/me')]);
  });

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#rewards.start();
    this.#timer = setInterval(() => isInUse() && this.#rewards.start(), EVERY_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  protected override render(): TemplateResult | typeof nothing {
    const rewards = this.#rewards.current();
    if (!rewards) return nothing;
    const [{ pools, referrals }, own] = rewards;
    if (!pools.length && !referrals && !Number(own.earned)) return nothing;
    const open = own.days
      .filter((day) => !day.is_final)
      .reduce((sum, day) => sum + Number(day.liquidity) + Number(day.referral) + Number(day.refund), 0);
    const total = (name: string, value: string | number): TemplateResult =>
      html`<div>
        <dt>${name}</dt>
        <dd>${bare(value)}</dd>
      </div>`;
    return html`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">${msg('Rewards')}</h2>
      <dl class="totals">
        ${total(msg('Today so far'), open)}
        ${total(msg('To be paid'), Math.max(0, Number(own.earned) - Number(own.paid)))}
        ${total(msg('Paid to you'), own.paid)}
      </dl>
      <small>${msg(str`Rewards are added to your cash after midnight UTC, once they reach ${dollars(1)}.`)}</small>
      ${own.days.length ? daysView(own) : ''} ${referrals && own.referral_link ? this.#linkView(referrals, own) : ''}
      ${pools.length ? poolsView(pools) : ''}
    </section>`;
  }

  #linkView(terms: NonNullable<Terms['referrals']>, own: Own): TemplateResult {
    const refund = msg(str`${percent(terms.refund_bps)} back for ${terms.refund_days} days`);
    return html`<h3>${msg('Invite friends')}</h3>
      <p>
        ${msg(str`You get ${percent(terms.share_bps)} of a friend’s fees for ${terms.share_days} days${terms.refund_bps ? msg(str`, and they get ${refund}`) : ''}. Trades among you and your friends do not count.`)}
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label=${msg('Your referral link')} .value=${own.referral_link!} />
        <button @click=${this.#copy}>${this.isCopied ? `✓ ${msg('Copied')}` : msg('Copy')}</button>
      </div>
      <small
        >${msg(str`Friends who have joined: ${count(own.friends)}.`)}${own.is_referred ? ` ${msg('A friend has invited you.')}` : ''}</small
      >`;
  }

  /** Without HTTPS there is no clipboard, so the link is selected for the user to copy. */
  readonly #copy = async (): Promise<void> => {
    const field = this.querySelector('input')!;
    try {
      await navigator.clipboard.writeText(field.value);
      this.isCopied = true;
    } catch {
      field.select();
    }
  };
}

function daysView({ days }: Own): TemplateResult {
  return html`<table class="wide">
    <thead>
      <tr>
        <th>${msg('Day (UTC)')}</th>
        <th>${msg('Orders')}</th>
        <th>${msg('Friends')}</th>
        <th>${msg('Fees back')}</th>
      </tr>
    </thead>
    <tbody>
      ${days.slice(0, SHOWN_DAYS).map(
        (one) =>
          html`<tr>
            <td>${one.day}${one.is_final ? '' : html`<small>${msg('so far')}</small>`}</td>
            ${[one.liquidity, one.referral, one.refund].map((sum) => html`<td>${Number(sum) ? bare(sum) : '–'}</td>`)}
          </tr>`,
      )}
    </tbody>
  </table>`;
}

function poolsView(all: Terms['pools']): TemplateResult {
  const pools = all
    .slice()
    .sort((a, b) => Number(b.daily) - Number(a.daily))
    .slice(0, SHOWN_POOLS);
  void exchange.learn(pools.map(({ market }) => market)).catch(() => undefined);
  return html`<h3>${msg('Markets that pay for open orders')}</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>${msg('Market')}</th>
          <th>${msg('Shared each day')}</th>
        </tr>
      </thead>
      <tbody>
        ${pools.map(
          (one) =>
            html`<tr>
              <td>
                ${marketLink(exchange.markets.get(one.market))}
                <small
                  >${msg(str`${shares(one.min_shares)} shares or more, within ${cents(one.max_spread)} of the middle`)}</small
                >
              </td>
              <td>${bare(one.daily)}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
}
