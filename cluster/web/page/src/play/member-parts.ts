// Where the page shows what belongs to a member's account. Everybody downloads this file.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { isStopped } from '../frame/access';
import { exchange } from '../state/exchange';
import { showLinkCodes } from '../state/link-codes';
import { isModerator, role } from '../moderator/moderator-parts';
import { playCurrency } from '../text/numbers';
import { lazyView } from '../parts/on-demand';
import { joining, mayJoin } from './play';
import { stored } from '../state/storage';

const join = ({ target }: Event): boolean => target!.dispatchEvent(new Event('connect', { bubbles: true }));
const logIn = (): void =>
  void joining().then(
    ({ openDialog }) => openDialog('', true),
    () => undefined,
  );

/** In the header, for a visitor of an exchange with play money. */
export const visitorButtons = (): TemplateResult =>
  html`<span class="visitor"
    ><button class="plain link" @click=${logIn}>${msg('Log in')}</button
    ><button class="main" @click=${join}>${msg('Join')}</button></span
  >`;

/** Whether an invitation-only exchange shows this visitor no questions and no prices. */
export const isShutOut = (): boolean => Boolean(exchange.status?.play?.members_only) && (mayJoin() || isStopped());

/** Whether that holds for a page. A link to log in still works, and a banned member sees their own account. */
export const isStranger = (page: string): boolean =>
  isShutOut() && !['login', 'operator', ...(isStopped() ? ['account', 'portfolio'] : [])].includes(page);

/** In place of every page, for a stranger. */
export const membersOnlyView = (): TemplateResult =>
  html`<h1>${msg('For members only')}</h1>
    ${
      isStopped()
        ? ''
        : html`<p>
              ${stored.invitation ? msg('You are invited. Join to see the questions and bet.') : msg('Join with an invitation, or log in, to see the questions and bet.')}
            </p>
            <p>${visitorButtons()}</p>`
    }`;

/** At the top of every page. */
export function memberNotice(): string {
  showLinkCodes(exchange.session);
  return '';
}

/** Below the result of an order that was placed. */
export const afterBet = (): TemplateResult | string =>
  playCurrency &&
  lazyView(
    'name',
    () => import('../account/name-form'),
    () => html`<name-form></name-form>`,
  );

/** Pages by the first part of their path. */
export const memberPages: Record<string, () => TemplateResult | string> = {
  account: () =>
    exchange.session && exchange.status
      ? lazyView(
          'account',
          () => import('../account/account-page'),
          () => html`<account-page></account-page>`,
        )
      : '',
  login: () =>
    playCurrency && exchange.status
      ? lazyView(
          'login',
          () => import('../account/login-page'),
          () => html`<login-page></login-page>`,
        )
      : memberPages.account!(),
  members: () =>
    isModerator()
      ? lazyView(
          'members',
          () => import('../moderator/members-page'),
          () => html`<members-page .isFounder=${role() === 'founder'}></members-page>`,
        )
      : html`<h1>${msg('Members')}</h1>
          <p>${msg('Only moderators see this page.')}</p>`,
};
