import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get, getShared, post, put, reason, remove } from '../state/api';
import type { Leader, Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { isStopped } from '../frame/access';
import { askFirst } from '../parts/confirmation';
import { Loading } from '../parts/loading';
import { giftList } from '../moderator/moderator-parts';
import { bare, date, gain, playCurrency } from '../text/numbers';
import { sentence } from '../ticket/order-words';
import { entitle } from '../frame/routes';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';
import { isInUse } from '../state/attention';
import { withMarkup } from '../text/language';

const ORDERS = { profit: msg('Profit'), volume: msg('Money traded') };
const SHOWN = 100;
const RELOAD_MS = 10_000;
const OWN = '/v1/leaderboard/me';

/** The traders who have chosen to appear, and the form to join or leave them. */
@customElement('leaderboard-page')
export class LeaderboardPage extends View {
  @state() private sort: keyof typeof ORDERS = 'profit';
  @state() private trouble = '';
  #hasChanged = false; // who has joined or left must see that at once
  #account?: number | null;
  #timer?: ReturnType<typeof setInterval>;
  #seasons: Schemas['SeasonView'][] = [];
  #season?: number; // 0 is all time
  readonly #leaders = new Loading(async () => {
    if (playCurrency) this.#seasons = (await getShared('/v1/play/seasons', 5)).data;
    const season = (this.#season ??= this.#seasons.find(({ ended_at: end }) => !end)?.id);
    const query = `sort=${this.sort}&limit=${SHOWN}${season ? `&season=${season}` : ''}`;
    return getShared(`/v1/leaderboard?${query}`, this.#hasChanged && isInUse() ? 0 : 5);
  });
  readonly #own = new Loading(() => get(OWN));

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#leaders.start();
    this.#timer = setInterval(() => document.hidden || this.#leaders.start(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  protected override willUpdate(): void {
    const account = exchange.session?.account;
    if (account === this.#account) return;
    this.#account = account;
    this.#own.value = undefined;
    if (account) void this.#own.start();
  }

  protected override render(): TemplateResult {
    entitle(msg('Leaderboard'));
    return html`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>${msg('Leaderboard')}</h1>
            ${choice('sort', msg('Rank by'), ORDERS, this.sort, (sort) => {
              this.sort = sort;
              void this.#leaders.start();
            })}
          </div>
          ${this.#seasons.length ? this.#seasonChoice() : ''}
          <p class="soft">
            ${msg('Profit counts when shares are sold or paid out, after fees. It includes a trader’s agents.')}
            ${playCurrency && msg(str`Amounts are in ${playCurrency}.`)}
          </p>
          ${this.trouble && !this.#account ? html`<p class="failure" role="alert">${this.trouble}</p>` : ''}
          ${this.#leaders.show(({ data }) => this.#table(data))}
        </section>
        ${this.#account ? giftList() : ''}
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">${msg('Your place')}</h2>
        ${this.#account ? this.#own.show(({ name }) => this.#form(name), 2) : html`<p>${withMarkup(str`Only traders who choose to appear are listed. ${html`<a href="/portfolio">${playCurrency ? msg('Get your play money') : msg('Make a first deposit')}</a>`} to join them.`)}</p>`}
      </section>
    </div>`;
  }

  #seasonChoice(): TemplateResult {
    const choose = ({ target }: Event): void => {
      this.#season = Number((target as HTMLSelectElement).value);
      this.#leaders.value = undefined; // the old rows must not stand under the new name
      void this.#leaders.start();
      this.requestUpdate();
    };
    return html`<select class="seasons" aria-label=${msg('Season')} @change=${choose}>
      ${this.#seasons.map(
        ({ id, name, began_at: start, ended_at: end }) =>
          html`<option value=${id} .selected=${id === this.#season}>
            ${name}, ${end ? msg(str`${date(start)} to ${date(end)}`) : msg(str`since ${date(start)}`)}
          </option>`,
      )}
      <option value="0" .selected=${!this.#season}>${msg('All time')}</option>
    </select>`;
  }

  #table(leaders: Leader[]): TemplateResult {
    if (!leaders.length) return html`<p class="empty">${msg('Nobody has chosen to appear yet.')}</p>`;
    const isOperator = exchange.session?.scopes.includes('operator');
    return html`<table class="wide leaders">
      <thead>
        <tr>
          <th>${msg('Rank')}</th>
          <th>${msg('Trader')}</th>
          <th>${msg('Profit')}</th>
          <th>${playCurrency ? msg('Traded') : ORDERS.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${leaders.map(({ rank, name, profit, volume }) => {
          const { text, tone } = gain(profit, bare);
          return html`<tr>
            <td>${rank}</td>
            <td>
              <b><bdi>${name}</bdi></b>
              ${name === this.#own.value?.name ? html`<span class="soft">${msg('(you)')}</span>` : ''}
              ${isOperator ? html`<button class="plain link" @click=${() => this.#takeOff(name)}>${msg('Remove')}</button>` : ''}
            </td>
            <td class=${tone}>${text}</td>
            <td>${bare(volume)}</td>
          </tr>`;
        })}
      </tbody>
    </table>`;
  }

  async #takeOff(name: string): Promise<void> {
    const question = {
      title: msg(str`Remove ${name}?`),
      effect: msg('The name is deleted. Its trader keeps the account, and can choose a name again.'),
      action: msg('Remove the name'),
    };
    if (await askFirst(question)) await this.#change(post('/v1/operator/leaderboard/remove', { name }));
  }

  #form(name: string | null): TemplateResult {
    if (playCurrency && isStopped()) return html`<p>${msg('You do not appear while you are banned.')}</p>`;
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      void this.#change(put(OWN, { name: this.querySelector<HTMLInputElement>('#name')!.value }));
    };
    return html`<p>
        ${
          name
            ? html`${msg('You appear as')} <b><bdi>${name}</bdi></b
                >.`
            : msg('You do not appear.')
        }
        ${msg('Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.')}
      </p>
      <form @submit=${submit}>
        <label for="name"><b>${msg('Public name')}</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${name ?? ''} />
        <button class="main">${name ? msg('Change the name') : msg('Join the leaderboard')}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${name ? html`<button @click=${() => this.#change(remove(OWN))}>${msg('Leave the leaderboard')}</button>` : ''}`;
  }

  async #change(request: Promise<unknown>): Promise<void> {
    this.trouble = '';
    await request.catch((error) => (this.trouble = sentence(reason(error))));
    this.#hasChanged = true;
    await Promise.all([this.#leaders.start(), this.#account && this.#own.start()]);
  }
}
