import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import './frame/access';
import { elapsed } from './state/clock';
import './wallet/connect-dialog';
import type { ConnectDialog } from './wallet/connect-dialog';
import './front/event-list';
import './event/event-page';
import { exchange, seesEverything } from './state/exchange';
import './frame/last-visit';
import { isShutOut, isStranger, memberNotice, memberPages, membersOnlyView, visitorButtons } from './play/member-parts';
import { moderatorPages } from './moderator/moderator-parts';
import { minorLinks, navigationView } from './frame/navigation';
import { historyNotice, logOut } from './frame/notices';
import { playCurrency, shortAddress, bareDown } from './text/numbers';
import { lazyView, onDemand } from './parts/on-demand';
import { joining, playNotice } from './play/play';
import './portfolio/portfolio-page';
import { linkReferrer } from './portfolio/rewards';
import { entitle, follow, go, parts } from './frame/routes';
import { footerView, isDark, logoView, site } from './frame/site';
import { stored } from './state/storage';
import { redraw, redrawNow, View } from './parts/view';
import { replaceAddress } from './frame/history';
import { isFrozen, vaultNotice } from './frame/way-out';
import { hasUnseenPayout } from './frame/win-banner';
import './money/deposit-button';

const SHORT_NAME = 7; // a longer name of play money would cover the exchange's name on a phone
const root = document.documentElement;
if (stored.theme) root.dataset.theme = stored.theme;

// Only `quorumbook demo` sets this tag. Its link ends with the token that allows killing the leader.
const demo = document.querySelector<HTMLMetaElement>('meta[name=demo]')?.content;
function takeDemoToken(): void {
  if (!location.hash.startsWith('#demo=')) return;
  stored.demoToken = location.hash.slice('#demo='.length);
  replaceAddress(location.pathname + location.search);
}
if (demo) {
  takeDemoToken();
  addEventListener('hashchange', takeDemoToken);
  onDemand(import('./frame/demo-strip')).catch(() => undefined);
}

function changeTheme(): void {
  root.dataset.theme = stored.theme = isDark() ? 'light' : 'dark';
  redrawNow(); // charts read their colours
}

matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);

/** The frame of every page: its top bar, and the page that the address names. */
@customElement('quorumbook-page')
export class Page extends View {
  override connectedCallback(): void {
    this.replaceChildren();
    super.connectedCallback();
    this.addEventListener('click', follow);
    this.addEventListener('connect', () => {
      if (playCurrency)
        void joining().then(
          ({ openDialog }) => openDialog(),
          () => undefined,
        );
      else this.querySelector<ConnectDialog>('connect-dialog')?.open();
    });
    void exchange.start();
  }

  protected override render(): TemplateResult {
    if (parts().join() === 'parlay') replaceAddress(`/sports${location.search}`); // its address until version 0.7
    const [page = 'events'] = parts();
    const theme = html`<button class="theme" aria-label=${msg('Change theme')} @click=${changeTheme}></button>`;
    void linkReferrer();
    return html` <a class="skip" href="#main">${msg('Skip to the content')}</a>
      <header class="top">
        <a class="brand" href="/" aria-label=${msg(str`${site.name}, all events`)}
          >${logoView()}<span>${site.name}</span></a
        >
        ${navigationView(page)} ${this.#connection()} ${this.#account()} ${theme}
      </header>
      ${demo ? html`<demo-strip .address=${demo}></demo-strip>` : ''}
      <main id="main" tabindex="-1">
        ${vaultNotice()}${historyNotice()}${playNotice()}${memberNotice()}<access-notice></access-notice
        ><last-visit></last-visit><win-banner></win-banner>${this.#page(page)}
      </main>
      ${footerView([minorLinks(), theme])}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`;
  }

  #connection(): TemplateResult {
    const { state, heard } = exchange.stream;
    if (state === 'live' || isShutOut()) delete root.dataset.connection;
    else root.dataset.connection = state;
    if (isShutOut()) return html`<span class="connection"></span>`; // no prices are shown
    const age = Math.round((elapsed() - heard) / 1000);
    const text = { live: msg('Live'), reconnecting: msg('Reconnecting'), stale: msg(str`Prices ${age} s old`) }[state];
    return html`<span class="connection" role="status">${text}</span>`;
  }

  #account(): TemplateResult | string {
    const { session, balances } = exchange;
    if (!session) return '';
    if (seesEverything()) return html`<button class="plain link" @click=${logOut}>${msg('Log out')}</button>`;
    if (playCurrency && !session.account) return visitorButtons();
    if (!session.address)
      return html`<button
        class="main"
        aria-label=${msg('Connect wallet')}
        @click=${() => this.dispatchEvent(new Event('connect'))}
      >
        <span class="far">${msg('Connect wallet')}</span><span class="near">${msg('Connect')}</span>
      </button>`;
    const name = playCurrency && playCurrency.length <= SHORT_NAME ? playCurrency : msg('Cash');
    return html`<a class="cash" ?data-paid=${hasUnseenPayout()} href="/portfolio"
        >${balances ? html`${name} <b>${bareDown(balances.cash)}</b>` : shortAddress(session.address)}</a
      >${exchange.status?.vault && !isFrozen() ? html`<deposit-button></deposit-button>` : ''}`;
  }

  #page(page: string): TemplateResult | string {
    const [, slug] = parts();
    if (isStranger(page)) return membersOnlyView();
    if (page === 'events' && slug) return html`<event-page .slug=${slug}></event-page>`;
    if (page === 'series' && slug) return html`<event-page follows .slug=${slug}></event-page>`;
    if (page === 'leaderboard')
      return lazyView(
        page,
        () => import('./account/leaderboard-page'),
        () => html`<leaderboard-page></leaderboard-page>`,
      );
    if (page === 'portfolio') return html`<portfolio-page></portfolio-page>`;
    if (page === 'sports')
      return lazyView(
        page,
        () => import('./sports/sports-page'),
        () => html`<sports-page></sports-page>`,
      );
    if (page === 'agents')
      return lazyView(
        page,
        () => import('./agents/agents-page'),
        () => html`<agents-page></agents-page>`,
      );
    if (page === 'operator')
      return lazyView(
        'operator',
        () => import('./operator/operator-page'),
        () => html`<operator-page></operator-page>`,
      );
    if (page === 'events') return html`<event-list></event-list>`;
    if (page === 'search') return html`<event-list isSearch></event-list>`;
    const others = { ...memberPages, ...moderatorPages };
    if (Object.hasOwn(others, page)) return others[page]!();
    entitle(msg('Not found'));
    return html`<h1>${msg('There is no such page')}</h1>
      <p><button @click=${() => go('/')}>${msg('All events')}</button></p>`;
  }
}
