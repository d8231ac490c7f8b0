// Where the page shows what belongs to a member's account. Everybody downloads this file.
import { html, type TemplateResult } from 'lit';

const join = ({ target }: Event): boolean => target!.dispatchEvent(new Event('connect', { bubbles: true }));

/** In the header, for a visitor of an exchange with play money. */
export const visitorButtons = (): TemplateResult => html`<button class="main" @click=${join}>Join</button>`;

/** At the top of every page. */
export const memberNotice = (): TemplateResult | string => '';

/** Below the result of an order that was placed. */
export const afterBet = (): TemplateResult | string => '';

/** Pages by the first part of their path. */
export const memberPages: Record<string, () => TemplateResult | string> = {};
