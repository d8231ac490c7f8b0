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
const WORDS: Record<string, string> = {
  ask: 'new question',
  ban: 'banned',
  unban: 'ended the ban of',
  give: 'gave play money to',
  take_back: 'takes a gift back from',
  suspend: 'stops the result of',
  forget: 'deleted',
  appoint: 'appointed',
  dismiss: 'dismissed',
  recover: 'made a recovery link for',
  become_founder: 'became a founder:',
  begin_season: 'began a season',
  top_up: 'topped everybody up',
  invite: 'made an invitation',
};

/** The requests of one form. After a lost answer, the next tap repeats the key, so nothing happens twice. */
export class Sender {
  isBusy = false;
  note = '';
  #key = newKey();

  /** Returns the request once the granter has taken it; nothing after a failure, which `note` explains. */
  async send(path: string, body: object): Promise<Request | undefined> {
    if (this.isBusy) return;
    this.#show('', true);
    let request: Request;
    try {
      request = await post<Request>(`/v1/moderation/questions${path}`, body, this.#key);
    } catch (error) {
      return void this.#fail(error);
    }
    this.#key = newKey();
    while (request.state === 'waiting' && !request.summary) {
      this.#show('Saved. It happens as soon as the exchange is ready. You need not send it again.', true);
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      request = await get<Request>(`/v1/moderation/requests/${request.id}`).catch(() => request);
    }
    this.#show(request.state === 'failed' ? sentence(request.reason) : '');
    return request.state === 'failed' ? undefined : request;
  }

  #fail(error: unknown): void {
    const { status, code } = error instanceof Failure ? error : { status: 'unknown', code: '' };
    if (USE_UP_THE_KEY.includes(code)) this.#key = newKey();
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
  (await get<Schemas['ModerationRequests']>(`/v1/moderation/requests?event=${event}`)).data;

export const summaryOf = (one: Request): string =>
  one.summary || `${WORDS[one.action] ?? one.action} ${one.member ?? one.subject.replace(/ texts$/, '')}`.trim();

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
