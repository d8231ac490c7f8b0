// Sends what a moderator asks for, and shows who did what.
import { html, type TemplateResult } from 'lit';
import { Failure, get, newKey, post, reason } from '../state/api';
import type { Schemas } from '../state/contract';
import { shortTime } from '../text/numbers';
import { editView } from '../play/public-record';
import { redrawNow } from '../parts/view';

export type Request = Schemas['ModerationRequest'];
const LOOK_MS = 1_000;
/** Other rejections, such as for an ended login, do not show that an earlier try was lost. */
const USE_UP_THE_KEY = [
  'request_failed',
  'idempotency_key_reused',
  'field_invalid',
  'question_cancelled',
  'changed_meanwhile',
  'not_found',
];
/** For actions that have no summary, or none yet. The member, question or season follows. */
const WORDS: Record<string, string> = {
  ask: 'sent the new question',
  edit: 'asked to edit',
  close: 'asked to close betting on',
  resolve: 'asked to resolve',
  correct: 'asked to correct the result of',
  cancel: 'asked to cancel',
  ban: 'banned',
  unban: 'ended the ban of',
  give: 'gave play money to',
  take_back: 'asked to take a gift back from',
  suspend: 'asked to stop the result of',
  forget: 'deleted',
  appoint: 'appointed',
  dismiss: 'dismissed',
  recover: 'made a recovery link for',
  become_founder: 'became a founder',
  begin_season: 'began the season',
  top_up: 'topped everybody up, and began the season',
  invite: 'made an invitation',
  revoke_invitation: 'revoked an invitation',
  require_invitations: 'admitted only invited people',
  admit_everybody: 'let everybody join',
};

/** The requests of one form. After a lost answer, the next tap repeats the key, so nothing happens twice. */
export class Sender {
  isBusy = false;
  note = '';
  /** A form whose draft outlasts a reload keeps this with it. */
  key = newKey();

  /** Returns the request once the granter has taken it; nothing after a failure, which `note` explains. */
  async send(
    path: '' | `/${number}/${'edit' | 'close' | 'resolve' | 'correct' | 'cancel'}`,
    body: object,
  ): Promise<Request | undefined> {
    if (this.isBusy) return;
    this.#show('', true);
    let request: Request;
    try {
      request = await post(`/v1/moderation/questions${path}`, body, this.key);
    } catch (error) {
      return void this.#fail(error);
    }
    while (request.state === 'waiting' && !request.summary) {
      this.#show('Saved. It happens as soon as the exchange is ready. You need not send it again.', true);
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      request = await get(`/v1/moderation/requests/${request.id}`).catch(() => request);
    }
    this.key = newKey(); // only now, because a reload during the wait restores the draft
    this.#show(request.state === 'failed' ? sentence(request.reason) : '');
    return request.state === 'failed' ? undefined : request;
  }

  #fail(error: unknown): void {
    const { status, code } = error instanceof Failure ? error : { status: 'unknown', code: '' };
    if (USE_UP_THE_KEY.includes(code)) this.key = newKey();
    if (code === 'idempotency_key_reused') this.#show('Your first try has arrived. Check it before you send this.');
    else if (status === 'unknown') this.#show('No answer came. Tap again: it will not happen twice.');
    else this.#show(sentence(reason(error)));
  }

  #show(note: string, isBusy = false): void {
    Object.assign(this, { note, isBusy });
    redrawNow();
  }
}

export const sentence = (text: string): string =>
  text.replace(/^./, (first) => first.toUpperCase()).replace(/\.?$/, '.');

export const requestsOf = async (event: number): Promise<Request[]> =>
  (await get(`/v1/moderation/requests?event=${event}`)).data;

function objectOf({ member, title, subject }: Request): string {
  if (title) return `"${title}"`;
  return member ?? subject.replace(/^event (\d+).*/, 'question $1');
}

export const summaryOf = (request: Request): string =>
  request.summary || `${WORDS[request.action] ?? request.action.replaceAll('_', ' ')} ${objectOf(request)}`.trim();

export function requestView(one: Request, buttons: TemplateResult | string = ''): TemplateResult {
  const what = sentence(summaryOf(one)).slice(0, -1);
  const event = /^event (\d+)/.exec(one.subject)?.[1];
  const state = {
    done: '',
    waiting: `Waiting: ${one.reason || 'it has not run yet'}.`,
    failed: `Failed: ${one.reason}.`,
  };
  return html`<li>
    ${event ? html`<a href="/events/${event}">${what}</a>` : what} ${one.changes.map((change) => editView(change))}
    <small><bdi>${one.asked_by}</bdi> · ${shortTime(one.asked_at)}</small>
    ${state[one.state] && html`<small><b>${state[one.state]}</b></small>`} ${buttons}
  </li>`;
}
