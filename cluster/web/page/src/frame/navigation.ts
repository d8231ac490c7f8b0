// The links to the main pages: in the header, and on phones in a bar at the bottom.
import { msg } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { exchange, seesEverything } from '../state/exchange';
import { isModerator } from '../moderator/moderator-parts';
import { playCurrency } from '../text/numbers';

/** The name of each page, the outline of its icon, and the other pages that belong to it. */
const PAGES = {
  events: [msg('Events'), 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z', 'series'],
  sports: [msg('Sports'), 'M7 4h10v5a5 5 0 0 1-10 0zM7 6H4v2a3 3 0 0 0 3 3M17 6h3v2a3 3 0 0 1-3 3M12 14v6M8 20h8'],
  search: [msg('Search'), 'M4 10.5a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M15.5 15.5L20 20'],
  leaderboard: [msg('Leaders'), 'M9 20V5h6v15M3 20v-9h6M15 14h6v6H3'],
  portfolio: [msg('Portfolio'), 'M3 8h18v12H3zM8 8V4h8v4M3 13h18', 'account'],
  operator: [msg('Operator'), 'M3 12h4l3-7 4 14 3-7h4'],
  agents: [msg('Agents'), 'M4 8h16v12H4zM12 8V4M9 13v2M15 13v2'],
  moderate: [msg('Moderate'), 'M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zM9 12l2 2 4-4', 'members'],
};

export function navigationView(current: string): TemplateResult {
  const isOperator = seesEverything();
  const link = (page: keyof typeof PAGES, isMinor = false): TemplateResult => {
    const [name, icon, ...others] = PAGES[page];
    return html`<a
      class=${isMinor ? 'minor' : nothing}
      href="/${page === 'events' ? '' : page}"
      aria-current=${[page, ...others].includes(current) ? 'page' : nothing}
      ><svg viewBox="0 0 24 24" aria-hidden="true"><path d=${icon!} /></svg>${name}</a
    >`;
  };
  return html`<nav aria-label=${msg('Main')}>
    ${link('events')} ${isOperator ? '' : link('sports')} ${link('search')}
    ${exchange.status?.history ? link('leaderboard', !playCurrency) : ''} ${link(isOperator ? 'operator' : 'portfolio')}
    ${isOperator || playCurrency ? '' : link('agents', true)} ${isModerator() ? link('moderate') : ''}
  </nav>`;
}

/** In the footer of narrow screens: the pages for which their bar has no room. With play money, the leaders stay there. */
export const minorLinks = (): TemplateResult | string =>
  playCurrency
    ? ''
    : html`${exchange.status?.history ? html`<a class="minor" href="/leaderboard">${msg('Leaders')}</a>` : ''}
        <a class="minor" href="/agents">${msg('Agents')}</a>`;
