// Where the page shows the moderators' tools. Everybody downloads this file, so the tools are loaded on demand.
import { html, type TemplateResult } from 'lit';
import { get } from '../state/api';
import { elapsed } from '../state/clock';
import type { Event, Market, Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { bars, Loading } from '../parts/loading';
import { playCurrency } from '../text/numbers';
import { lazyView } from '../parts/on-demand';
import { isInUse } from '../state/attention';

type OwnRole = Schemas['OwnRole'];
const loginNow = (): string => (playCurrency && exchange.session?.csrf_token) || '';
const own = new Loading<OwnRole>(async () => (loginNow() ? get('/v1/moderation') : { role: 'member' }));
let askedFor: string | undefined;
let askedAt = { time: 0, path: '' };
const ROLE_KEPT_MS = 20_000;

/** Asks for the role again, after it may have changed. */
export const reloadRole = (): Promise<void> => own.start();

/** The role of this login. It is `member` until the server has answered. */
export function role(): OwnRole['role'] {
  if (askedFor !== loginNow()) {
    askedFor = loginNow();
    own.value = undefined;
    askedAt.path = '';
  }
  // An appointment or a dismissal shows without a reload.
  if (askedAt.path !== location.pathname || (askedFor && isInUse() && elapsed() - askedAt.time > ROLE_KEPT_MS)) {
    askedAt = { time: elapsed(), path: location.pathname };
    void own.start();
  }
  return own.value?.role ?? 'member';
}

export const isModerator = (): boolean => role() !== 'member';

const tools = (view: () => TemplateResult) => lazyView('moderator', () => import('./moderator-page'), view);

const record = (view: () => TemplateResult) =>
  playCurrency && lazyView('record', () => import('../play/public-record'), view);

/** On an event's page, for everybody. */
export const questionHistory = (event: Event): TemplateResult | string =>
  record(() => html`<question-history .about=${event}></question-history>`);

/** Below the leaderboard, for members. */
export const giftList = (): TemplateResult | string => record(() => html`<gift-list></gift-list>`);

/** Above the events of the front page. */
export const moderatorBar = (): TemplateResult | string =>
  isModerator()
    ? html`<p class="tools">
        <a class="button main" href="/moderate/new">New question</a>
      </p>`
    : '';

/** Below an event's heading. `reload` reads the event again, past all caches. */
export function moderatorActions(event: Event, market: Market, reload: () => void): TemplateResult | string {
  if (!isModerator()) return '';
  // The lines of a match are an event of their own.
  const about: Event =
    market.event === event.id
      ? event
      : { ...event, id: market.event, kind: 'independent', markets: event.lines, lines: [] };
  return tools(() => html`<question-tools .about=${about} .market=${market} @changed=${reload}></question-tools>`);
}

/** Pages by the first part of their path. */
export const moderatorPages: Record<string, () => TemplateResult | string> = {
  moderate: () => {
    if (isModerator()) return tools(() => html`<moderator-page></moderator-page>`);
    if (!exchange.session) return bars(1);
    return own.show(
      () =>
        html`<h1>Only for moderators</h1>
          <p>
            ${playCurrency ? 'Log in, or ask the founder to appoint you.' : 'Only an exchange with play money has them.'}
          </p>`,
    );
  },
};
