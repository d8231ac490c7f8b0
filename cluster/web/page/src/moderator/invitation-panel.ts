// Who may join, and the invitations that still work.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { askFirst } from '../parts/confirmation';
import { Loading } from '../parts/loading';
import '../parts/one-time-link';
import { PagedList } from '../parts/paged-list';
import { get, post, put } from '../state/api';
import type { Schemas } from '../state/contract';
import { count, shortTime } from '../text/numbers';

type Invitation = Schemas['InvitationView'];

const PATH = '/v1/moderation/invitations';
const PAGE = 10;
const TO_INVITATIONS = {
  title: 'Admit only invited people?',
  effect: 'New members then need an invitation, and strangers see no questions. Present members stay.',
  action: 'Admit only invited people',
};
const TO_EVERYBODY = {
  title: 'Let everybody join?',
  effect: 'Anybody can then see all questions and the leaderboard, and join more than once.',
  action: 'Let everybody join',
};

@customElement('invitation-panel')
export class InvitationPanel extends ActingView {
  @property({ attribute: false }) isFounder = false;
  @state() private link?: Schemas['NewLink'];
  readonly #terms = new Loading(() => get('/v1/play'));
  readonly #invitations = new PagedList<Invitation>((query) => get(`${PATH}?limit=${PAGE}&${query}`));

  protected override firstUpdated(): void {
    void this.#terms.start();
    this.#invitations.load();
  }

  protected override render(): TemplateResult {
    return html`<h2>Who may join</h2>
      ${this.#terms.show(({ invitation_only: isClosed }) => (isClosed ? this.#whileClosed() : this.#whileOpen()), 2)}
      ${this.alert()}
      ${
        this.#invitations.isEmpty
          ? ''
          : html`<h3>${this.isFounder ? 'Invitations' : 'Your invitations'} that still work</h3>
              ${this.#invitations.show((invitation) => this.#row(invitation))}`
      }`;
  }

  #whileOpen(): TemplateResult {
    return html`<p>
        <b>Everybody can join,</b> without an invitation. Send people this site’s address.
        ${this.isFounder ? '' : 'Only the founder can change that.'}
      </p>
      ${this.isFounder ? this.button('Require invitations', () => this.#admit(true)) : ''}`;
  }

  #whileClosed(): TemplateResult {
    return html`<p><b>Only invited people can join,</b> and only members see the questions.</p>
      ${this.isFounder ? this.button('Open to everybody', () => this.#admit(false)) : ''}
      <form class="stack" @submit=${this.act(() => this.#invite())}>
        <label for="invited"><b>Whom the invitation is for (optional)</b></label>
        <input type="text" id="invited" maxlength="60" autocomplete="off" />
        <button ?disabled=${this.isBusy}>${this.link ? 'Invite another person' : 'Invite one person'}</button>
      </form>
      ${this.link ? html`<one-time-link .link=${this.link}></one-time-link>` : ''}`;
  }

  #row(invitation: Invitation): TemplateResult {
    const { code, label, places, used, expires_at: end } = invitation;
    return html`<li class="with-button">
      <p>
        <b><bdi>${label || 'No label'}</bdi></b> <code>${code}</code><br />
        <small>
          ${places === 1 ? 'For one person' : `${count(used)} of ${count(places)} places are used`} ·
          ${end ? `until ${shortTime(end)}` : 'never expires'}
        </small>
      </p>
      ${this.button('Revoke', () => this.#revoke(invitation))}
    </li>`;
  }

  async #admit(isClosed: boolean): Promise<void> {
    if (!(await askFirst(isClosed ? TO_INVITATIONS : TO_EVERYBODY))) return;
    await put('/v1/moderation/joining', { invitation_only: isClosed }).finally(() => this.#terms.start());
  }

  async #invite(): Promise<void> {
    const field = this.field('invited');
    try {
      this.link = await post(`${PATH}?label=${encodeURIComponent(field.value)}`, {});
      field.value = '';
    } finally {
      this.#invitations.load([]); // after a lost answer, the invitation may exist
    }
  }

  async #revoke({ code }: Invitation): Promise<void> {
    const effect = 'Nobody can join with it any more. Those who have used it stay.';
    if (!(await askFirst({ title: `Revoke ${code}?`, effect, action: 'Revoke the invitation' }))) return;
    await post(`${PATH}/revoke`, { invitation: code }).finally(() => this.#invitations.load());
    if (this.link?.path.endsWith(code)) this.link = undefined;
  }
}
