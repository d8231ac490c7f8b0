// The links to the main pages: in the header, and on phones in a bar at the bottom.
import { msg } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { exchange } from '../state/exchange';
import { isModerator } from '../moderator/moderator-parts';
import { playCurrency } from '../text/numbers';

/** The name of each page, the outline of its icon, and the other pages that belong to it. */
const PAGES = {
  events: [msg('Events'), 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z', 'series'],
  parlay: [msg('Parlay'), 'M5 3h14v18l-3.5-2-3.5 2-3.5-2L5 21zM9 8h6M9 12h6'],
  leaderboard: [msg('Leaders'), 'M9 20V5h6v15M3 20v-9h6M15 14h6v6H3'],
  portfolio: [msg('Portfolio'), 'M3 8h18v12H3zM8 8V4h8v4M3 13h18', 'account'],
  operator: [msg('Operator'), 'M3 12h4l3-7 4 14 3-7h4'],
  agents: [msg('Agents'), 'M4 8h16v12H4zM12 8V4M9 13v2M15 13v2'],
  moderate: [msg('Moderate'), 'M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zM9 12l2 2 4-4', 'members'],
};

export function navigationView(current: string): TemplateResult {
  const isOperator = exchange.session?.scopes.includes('operator');
  const link = (page: keyof typeof PAGES): TemplateResult => {
    const [name, icon, ...others] = PAGES[page];
    return html`<a
      href="/${page === 'events' ? '' : page}"
      aria-current=${[page, ...others].includes(current) ? 'page' : nothing}
      ><svg viewBox="0 0 24 24" aria-hidden="true"><path d=${icon!} /></svg>${name}</a
    >`;
  };
  return html`<nav aria-label=${msg('Main')}>
    ${link('events')} ${exchange.status?.parlays && !isOperator ? link('parlay') : ''}
    ${exchange.status?.history ? link('leaderboard') : ''} ${link(isOperator ? 'operator' : 'portfolio')}
    ${isOperator || playCurrency ? '' : link('agents')} ${isModerator() ? link('moderate') : ''}
  </nav>`;
}
