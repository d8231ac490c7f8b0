// The list of members, invitations and seasons. Only moderators download this file.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { askFirst } from '../parts/confirmation';
import '../account/name-form';
import './invitation-panel';
import { get } from '../state/api';
import type { List } from '../state/contract';
import { Loading } from '../parts/loading';
import { type Member, MemberDialog, nameOf, partnerView, sendOnce } from './member-dialog';
import { bare, gain } from '../text/numbers';
import { entitle } from '../frame/routes';
import { View } from '../parts/view';

const MOSTLY = 50; // percent
const TYPING_MS = 300;
const RELOAD_MS = 5_000;
const LABELS = { founder: 'Founder', moderator: 'Moderator', member: '' };

@customElement('members-page')
export class MembersPage extends View {
  @property({ attribute: false }) isFounder = false;
  @state() private news = '';
  #search = '';
  #cursors: string[] = []; // of the pages up to this one
  #typing?: ReturnType<typeof setTimeout>;
  #timer?: ReturnType<typeof setInterval>;
  readonly #partners = new Loading(() => get(`/v1/moderation/partners?${this.#query}`));
  readonly #members = new Loading(() => get(`/v1/moderation/members?${this.#query}`));

  get #query(): string {
    return `search=${encodeURIComponent(this.#search)}${this.#cursors.length ? `&cursor=${this.#cursors.at(-1)}` : ''}`;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#members.start();
    void this.#partners.start();
    this.#timer = setInterval(() => document.hidden || !this.#members.isKnown || this.#members.start(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  protected override render(): TemplateResult {
    entitle('Members');
    const search = ({ target }: Event): void => {
      this.#search = (target as HTMLInputElement).value;
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.#turnTo([]), TYPING_MS);
    };
    return html`<section class="stack narrow">
      <div class="bar">
        <h1>Members</h1>
        <a href="/moderate">Run questions</a>
      </div>
      <name-form .label=${'Your name, which members see beside your actions and on the leaderboard'}></name-form>
      <input
        type="search"
        aria-label="Find a member"
        placeholder="Name or account number"
        maxlength="100"
        @input=${search}
      />
      <p class="success" role="status">${this.news}</p>
      ${this.#members.show((page) => this.#list(page))} ${this.#partners.show(() => html``, 0)}
      <invitation-panel class="panel stack" .isFounder=${this.isFounder}></invitation-panel>
      ${this.isFounder ? html`<season-panel></season-panel>` : ''}
    </section>`;
  }

  #turnTo(cursors: string[]): void {
    this.#cursors = cursors;
    void this.#partners.start();
    void this.#members.start();
  }

  #list({ data, next_cursor: next }: List<Member>): TemplateResult {
    if (!data.length && !this.#cursors.length)
      return html`<p class="empty">${this.#search ? 'No member matches.' : 'Nobody has joined yet.'}</p>`;
    return html`<table class="members">
        <thead>
          <tr>
            <th>Member</th>
            <th>Cash</th>
            <th>Profit</th>
          </tr>
        </thead>
        <tbody>
          ${data.map((member) => this.#row(member))}
        </tbody>
      </table>
      ${this.#cursors.length ? html`<button @click=${() => this.#turnTo(this.#cursors.slice(0, -1))}>Newer members</button>` : ''}
      ${next ? html`<button @click=${() => this.#turnTo([...this.#cursors, next])}>Older members</button>` : ''}`;
  }

  #row(member: Member): TemplateResult {
    const partner = this.#partners.value?.data.find(({ account }) => account === member.account);
    const changed = (news: string): void => {
      this.news = news;
      void this.#members.start();
    };
    const open = (): void =>
      this.append(Object.assign(new MemberDialog(), { member, partner, changed, isFounder: this.isFounder }));
    const { text, tone } = gain(member.profit, bare);
    return html`<tr>
      <td>
        <button class="plain link" @click=${open}><bdi>${nameOf(member.name, member.account)}</bdi></button>
        <small>${member.state === 'banned' ? 'Banned' : LABELS[member.role]}</small>
        ${partner && partner.percent >= MOSTLY ? html`<p class="soft">Trades mostly with ${partnerView(partner)}</p>` : ''}
      </td>
      <td>${bare(member.cash)}</td>
      <td class=${tone}>${text}</td>
    </tr>`;
  }
}

@customElement('season-panel')
export class SeasonPanel extends ActingView {
  @state() private news = '';

  protected override render(): TemplateResult {
    const begin = async (): Promise<void> => {
      const body = { name: this.field('season').value, top_up: this.field('top-up').checked };
      const effect = `The present season ends, and the leaderboard starts from zero. ${body.top_up ? 'Everybody is topped up. ' : ''}You cannot undo this.`;
      if (!(await askFirst({ title: `Begin the season ${body.name}?`, effect, action: 'Confirm' }))) return;
      this.news = '';
      this.news = await sendOnce('/v1/moderation/seasons', body, `The season ${body.name} has begun.`);
      this.querySelector('form')!.reset();
    };
    return html`<form class="panel stack" @submit=${this.act(begin)}>
      <h2>New season</h2>
      <p>The leaderboard starts from zero. Cash and shares stay.</p>
      <label for="season"><b>Name of the season</b></label>
      <input type="text" id="season" required maxlength="40" autocomplete="off" />
      <label class="tick"
        ><input type="checkbox" id="top-up" checked /> Top everybody up to what a new member gets, counting
        shares</label
      >
      <button ?disabled=${this.isBusy}>${this.isBusy ? 'One moment…' : 'Begin the season'}</button>
      <p class="success" role="status">${this.news}</p>
      ${this.alert()}
    </form>`;
  }
}
