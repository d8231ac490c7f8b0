// What members can check about moderators: who they are, a question's history, gifts and bans. Only play money loads this file.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { get, getShared } from '../state/api';
import type { Event, Schemas } from '../state/contract';
import { sideName } from '../text/market-words';
import { closing, count, dollars, shares, shortTime, timeSpan } from '../text/numbers';
import { personName } from '../text/people';
import { PagedList } from '../parts/paged-list';
import { View } from '../parts/view';
import { isInUse } from '../state/attention';
import { withMarkup } from '../text/language';
import { Loading } from '../parts/loading';
import type { AnswerTo } from '../state/answers';

type Action = Schemas['QuestionAction'];
const RELOAD_MS = 10_000;
const FIELDS = {
  title: msg('Question'),
  answer: msg('Answer'),
  description: msg('Details'),
  category: msg('Category'),
  picture: msg('Picture'),
  closes_at: msg('End of betting'),
};
const VERBS: Record<string, string> = {
  ask: msg('asked this question'),
  edit: msg('edited it'),
  close: msg('closed betting'),
  resolve: msg('resolved it'),
  correct: msg('corrected the result'),
  cancel: msg('cancelled it'),
  suspend: msg('dismissed a moderator, which stopped their result'),
};

/** One field of an edit, before and after. `answer` is the place of an edited answer, from 1. */
export function editView({ field, before, after }: Schemas['EditedField'], answer = 0): TemplateResult {
  const write = (text: string | null, alt: string): TemplateResult | string => {
    if (!text) return text === null ? msg('(hidden)') : msg('(none)');
    if (field === 'picture') return html`<img class="picture" src="/v1/pictures/${text}" alt=${alt} />`;
    return field === 'closes_at' ? closing(Number(text)) : text;
  };
  return html`<p class="edit">
    ${FIELDS[field]}${answer ? ` ${answer}` : ''}: <del>${write(before, msg('Before'))}</del> →
    <ins>${write(after, msg('After'))}</ins>
  </p>`;
}

@customElement('question-history')
export class QuestionHistory extends View {
  @property({ attribute: false }) about!: Event;
  readonly #actions = new PagedList<Action>((query) =>
    getShared(`/v1/play/questions/${this.about.id}/history?${query}`, 2),
  );
  #timer?: ReturnType<typeof setInterval>;
  #version = '';

  override connectedCallback(): void {
    super.connectedCallback();
    this.#timer = setInterval(() => isInUse() && this.#actions.load(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  protected override willUpdate(): void {
    const version = JSON.stringify(this.about.markets.map((one) => [one.id, one.name, one.state, one.proposal]));
    if (version !== this.#version) this.#actions.load([]);
    this.#version = version;
  }

  protected override render(): TemplateResult | string {
    if (this.#actions.isEmpty) return '';
    return html`<section id="history">
      <h2>${msg('History')}</h2>
      ${this.#actions.show((one) => this.#entry(one))}
    </section>`;
  }

  #entry(entry: Action): TemplateResult {
    const { time, by, action, market, winner, changes, hides_earlier: hides, held, returned, kept, terms } = entry;
    const { markets, kind } = this.about;
    const find = (id: number | null) => markets.find((one) => one.id === id);
    const of = (id: number | null): string => (markets.length > 1 && id ? ` ${msg(str`of ${find(id)?.name}`)}` : '');
    const answer =
      kind === 'independent' ? sideName(find(market) ?? markets[0], winner ? 'yes' : 'no') : find(winner)?.name;
    const stake = held?.map(
      (one) => `${shares(one.shares)} ${sideName(find(one.market), one.outcome)}${of(one.market)}`,
    );
    return html`<li>
      <p>
        <b><bdi>${personName(by)}</bdi></b>
        ${VERBS[action] ?? action}${market ? ` (${find(market)?.name})` : ''}${winner === null || action === 'suspend' ? '' : html`: <b>${answer}</b>`}${hides ? msg(', and hid its earlier texts') : ''}
      </p>
      ${changes.map((one) => editView(one, markets.findIndex(({ id }) => id === one.market) + 1))}
      ${stake?.length ? html`<p class="stake">${msg(str`Held ${stake.join(` ${msg('and')} `)} at that time`)}</p>` : ''}
      ${returned ? html`<p class="stake">${msg(str`Got a loss of ${dollars(returned)} back`)}</p>` : ''}
      ${kept ? html`<p class="stake">${msg(str`Winners kept ${dollars(kept)} that they had spent`)}</p>` : ''}
      ${terms ? html`<small>${kind === 'independent' ? `${msg(str`Starting chance ${terms.chance}%`)} · ` : ''}${msg(str`Liquidity ${count(terms.liquidity)} · Time to correct ${timeSpan(terms.challenge_seconds)}`)}</small>` : ''}
      <small
        >${shortTime(time)}${entry.is_complete ? '' : ` · ${msg('not completed')}`}${stake?.length === 0 ? ` · ${msg('held no shares')}` : ''}</small
      >
    </li>`;
  }
}

@customElement('gift-list')
export class GiftList extends View {
  readonly #gifts = new PagedList<Schemas['Gift']>((query) => get(`/v1/play/gifts?${query}`));
  readonly #bans = new PagedList<AnswerTo<'get', '/v1/play/bans'>['data'][number]>((query) =>
    get(`/v1/play/bans?${query}`),
  );
  readonly #moderators = new Loading(() => get('/v1/play/moderators'));

  protected override firstUpdated(): void {
    this.#gifts.load();
    this.#bans.load();
    void this.#moderators.start();
  }

  protected override render(): TemplateResult {
    return html`${this.#moderatorList()}${this.#giftList()}${this.#banList()}`;
  }

  #moderatorList(): TemplateResult | string {
    if (this.#moderators.value?.data.length === 0) return '';
    return html`<section>
      <h2>${msg('Moderators')}</h2>
      ${this.#moderators.show(
        ({ data }) =>
          html`<ul class="record">
            ${data.map(
              ({ account, name, role }) =>
                html`<li>
                  <p>
                    <bdi>${name ?? personName(`account ${account}`)}</bdi
                    >${role === 'founder' ? ` · ${msg('the founder')}` : ''}
                  </p>
                </li>`,
            )}
          </ul>`,
        1,
      )}
    </section>`;
  }

  #banList(): TemplateResult | string {
    if (this.#bans.isEmpty) return '';
    return html`<section>
      <h2>${msg('Bans')}</h2>
      ${this.#bans.show(({ time, by, member, action }) => {
        const [who, whom] = [by, member].map((one) => html`<bdi>${personName(one)}</bdi>`);
        return html`<li>
          <p>${withMarkup(action === 'ban' ? str`${who} banned ${whom}` : str`${who} lifted the ban of ${whom}`)}</p>
          <small>${shortTime(time)}</small>
        </li>`;
      })}
    </section>`;
  }

  #giftList(): TemplateResult | string {
    if (this.#gifts.isEmpty) return '';
    return html`<section>
      <h2>${msg('Gifts from moderators')}</h2>
      ${this.#gifts.show(
        ({ time, by, to, amount, taken_back: back }) =>
          html`<li>
            <p>
              ${withMarkup(str`${html`<bdi>${personName(by)}</bdi>`} gave ${html`<b>${dollars(amount)}</b>`} to ${html`<bdi>${personName(to)}</bdi>`}`)}
            </p>
            <small>${shortTime(time)}${Number(back) ? ` · ${msg(str`${dollars(back)} taken back`)}` : ''}</small>
          </li>`,
      )}
    </section>`;
  }
}
