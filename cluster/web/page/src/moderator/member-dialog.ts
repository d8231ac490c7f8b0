// What moderators do to one member.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { Failure, newKey, post } from '../state/api';
import type { Schemas } from '../state/contract';
import { draftOf, keepDraft } from '../state/storage';
import { bare, date, decimal, dollars, gain, playCurrency, read } from '../text/numbers';
import '../parts/one-time-link';

export type Member = Schemas['MemberView'];
export type Partner = Schemas['TradingPartner'];
type Action = Schemas['MemberChange']['action'];

/** The button, what it does, and what has happened afterwards. */
const ACTIONS: Record<Action, [string, string, string]> = {
  give: ['Give play money', 'It does not count as profit. All members can see the gift.', 'got'],
  appoint: [
    'Make a moderator',
    'A moderator runs all questions, and can ban members and give them play money.',
    'is a moderator',
  ],
  dismiss: [
    'Dismiss as moderator',
    'Their invitations, waiting actions and unpaid results end. They can still bet.',
    'is no longer a moderator',
  ],
  ban: ['Ban', 'This cancels the member’s orders, refuses new ones and hides the name. You can lift it.', 'is banned'],
  unban: ['Lift the ban', 'The member can bet again, and the name returns.', 'may bet again'],
  forget: [
    'Forget',
    'This permanently deletes the name and ends all logins. The exchange’s log keeps the address and the trades.',
    'is forgotten',
  ],
};

export const nameOf = (name: string | null, account: number): string => name ?? `Account ${account}`;

export const partnerView = ({ name, partner, percent }: Partner): TemplateResult =>
  html`<bdi>${nameOf(name, partner)}</bdi> (${percent}%)`;

/**
 * Sends a request for the granter. Returns `done`, or that it waits. The tab keeps the key of a request without a clear
 * answer. Another tap repeats it, also after a reload, so that nothing runs twice.
 */
export async function sendOnce(
  path: `/v1/moderation/members/${number}` | '/v1/moderation/seasons' | `/v1/moderation/requests/${string}/take-back`,
  body: object,
  done: string,
): Promise<string> {
  const request = `request ${path} ${JSON.stringify(body)}`;
  const key = draftOf<{ key: string }>(request)?.key ?? newKey();
  keepDraft(request, { key });
  const answer = await post(path, body, key).catch((error) => {
    if (error instanceof Failure && error.code === 'request_failed') keepDraft(request);
    throw error;
  });
  keepDraft(request);
  return answer.state === 'done' ? done : 'This is saved, and will finish by itself. Do not repeat it.';
}

@customElement('member-dialog')
export class MemberDialog extends ActingView {
  member!: Member;
  partner?: Partner;
  isFounder = false;
  changed: (news: string) => void = () => undefined;
  @state() private action?: Action;
  @state() private link?: Schemas['NewLink'];

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
  }

  protected override updated(changes: Map<PropertyKey, unknown>): void {
    if (changes.has('action') || changes.has('link'))
      (this.querySelector<HTMLElement>('#gift') ?? this.querySelector('button'))!.focus();
  }

  protected override render(): TemplateResult {
    return html`<dialog class="panel" aria-labelledby="member" @close=${() => this.remove()}>
      <div class="stack">
        <div class="bar">
          <h2 id="member"><bdi>${nameOf(this.member.name, this.member.account)}</bdi></h2>
          <button class="close" aria-label="Close" @click=${this.#close}>✕</button>
        </div>
        ${this.link ? this.#recovery() : this.action ? this.#confirmation(this.action) : this.#overview()}
        ${this.alert()}
      </div>
    </dialog>`;
  }

  readonly #close = (): void => this.querySelector('dialog')!.close();

  #actions(): Action[] {
    const { role, state } = this.member;
    const ban = state === 'banned' ? 'unban' : 'ban';
    if (!this.isFounder) return role === 'member' ? ['give', ban] : [];
    if (role === 'founder') return ['give'];
    return state === 'banned' ? [ban, 'forget'] : ['give', role === 'member' ? 'appoint' : 'dismiss', ban, 'forget'];
  }

  #overview(): TemplateResult {
    const { account, invitation, joined_at: joined, cash, profit } = this.member;
    const recover = async (): Promise<void> => {
      this.link = await post(`/v1/moderation/members/${account}/recovery`, {});
    };
    return html`<p>
        Account ${account}, joined ${date(joined)}.<br />
        Cash ${bare(cash)}, profit ${gain(profit, bare).text}.
        ${invitation ? html`<br />Invitation: <bdi>${invitation}</bdi>` : ''}
      </p>
      ${this.partner ? html`<p>Among members, trades mostly with ${partnerView(this.partner)}. <small>This counts the shares in the 20 largest trades of the last 30 days. A large part can mean that one person has both accounts.</small></p>` : ''}
      ${this.isFounder ? this.button('Recover a lost account', recover) : ''}
      ${this.#actions().map((action) => this.button(ACTIONS[action][0], async () => (this.action = action)))}`;
  }

  #recovery(): TemplateResult {
    return html`<p>
        Send this link only to the member. <b>Whoever opens it gets the account,</b> and all its other devices lose
        their access.
      </p>
      <one-time-link .link=${this.link}></one-time-link>`;
  }

  #confirmation(action: Action): TemplateResult {
    const [title, effect] = ACTIONS[action];
    return html`<form class="stack" @submit=${this.act(() => this.#send(action))}>
      <p><b>${title}?</b> ${effect}</p>
      ${
        action === 'give'
          ? html`<label for="gift"><b>Amount in ${playCurrency}</b></label
              ><input type="text" id="gift" inputmode="decimal" autocomplete="off" required />`
          : ''
      }
      <button class="main read-first" ?disabled=${this.isBusy}>${this.isBusy ? 'One moment…' : 'Confirm'}</button>
      ${this.button('Back', async () => (this.action = undefined))}
    </form>`;
  }

  async #send(action: Action): Promise<void> {
    const { name, account } = this.member;
    const amount = action === 'give' ? (read(this.field('gift').value) ?? 0) : 0;
    if (action === 'give' && !(amount > 0)) throw new Error('Enter an amount above 0, such as 100.');
    const done = `${nameOf(name, account)} ${ACTIONS[action][2]}${amount ? ` ${dollars(amount)}` : ''}.`;
    this.changed(await sendOnce(`/v1/moderation/members/${account}`, { action, amount: decimal(amount) }, done));
    this.#close();
  }
}
