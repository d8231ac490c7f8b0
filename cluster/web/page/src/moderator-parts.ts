// Where the page shows the moderators' tools. Everybody downloads this file, so the tools are loaded on demand.
import { html, type TemplateResult } from 'lit';
import { get } from './api';
import type { Event, Market, Schemas } from './contract';
import { exchange } from './exchange';
import { bars, Loading } from './loading';
import { playCurrency } from './numbers';
import { lazyView } from './on-demand';

type OwnRole = Schemas['OwnRole'];
const loginNow = (): string => (playCurrency && exchange.session?.csrf_token) || '';
const own = new Loading<OwnRole>(async () => (loginNow() ? get('/v1/moderation') : { role: 'member' }));
let askedFor: string | undefined;

/** Asks for the role again, after it may have changed. */
export const reloadRole = (): Promise<void> => own.start();

/** The role of this login. It is `member` until the server has answered. */
export function role(): OwnRole['role'] {
  if (askedFor !== loginNow()) {
    askedFor = loginNow();
    own.value = undefined;
    void own.start();
  }
  return own.value?.role ?? 'member';
}

export const isModerator = (): boolean => role() !== 'member';

const tools = (view: () => TemplateResult) => lazyView('moderator', () => import('./moderator-page'), view);

/** In the header's navigation, where there is room. */
export const moderatorLink = (): TemplateResult | string =>
  isModerator() ? html`<span class="far"><a href="/moderate">Moderate</a></span>` : '';

/** Above the events of the front page. */
export const moderatorBar = (): TemplateResult | string =>
  isModerator()
    ? html`<p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/moderate">Moderate</a>
      </p>`
    : '';

/** Below an event's heading. `reload` reads the event again, past all caches. */
export const moderatorActions = (event: Event, market: Market, reload: () => void): TemplateResult | string =>
  isModerator()
    ? tools(() => html`<question-tools .about=${event} .market=${market} @changed=${reload}></question-tools>`)
    : '';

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
