// Keeps an embed current. All viewers ask for the same address, so caches answer most of them.
import { msg } from '@lit/localize';
import { html, render } from 'lit';
import { site } from '../frame/site';
import { sleep } from '../state/clock';
import type { Schemas } from '../state/contract';
import { usePlayCurrency } from '../text/numbers';
import { visible } from '../text/visible-text';
import { embedView } from './embed-view';

const AGE_SECONDS = 5;
const LONGEST_PAUSE_MS = 60_000;
const PATIENCE_MS = 10_000;
/** The exchange is closed to the viewer, or has no such event. */
const REFUSALS = [403, 404];

const [, form, page, name] = location.pathname.split('/');
const parameters = new URLSearchParams(location.search);
const market = parameters.get('market');
const isOverlay = form === 'overlay';
const root = document.documentElement;
const main = document.querySelector('main')!;

function chooseLook(): void {
  const theme = isOverlay ? 'dark' : parameters.get('theme');
  if (theme === 'dark' || theme === 'light') root.dataset.theme = theme;
  root.classList.toggle('overlay', isOverlay);
  if (isOverlay) root.style.colorScheme = 'normal'; // otherwise, browsers paint a dark ground behind the page
  document.title = site.name;
}

/** Where the event is traded, with the sharer's referral. */
function tradingLink(): string {
  const [link, referral] = [new URL(`/${page}/${name}`, location.origin), parameters.get('ref')];
  if (market) link.searchParams.set('market', market);
  if (referral) link.searchParams.set('ref', referral);
  return link.href;
}

async function load(): Promise<Schemas['Embed'] | 'refused' | 'failed'> {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), PATIENCE_MS);
  try {
    // Without the cookie, a member of a closed exchange cannot show it on a stream by mistake.
    const options = { credentials: 'omit', signal: controller.signal } as const;
    const query = new URLSearchParams({ ...(market && { market }), max_age: String(AGE_SECONDS) });
    const answer = await fetch(`/v1/embeds/${page}/${name}?${query}`, options);
    if (answer.ok) return JSON.parse(await answer.text(), visible);
    return REFUSALS.includes(answer.status) ? 'refused' : 'failed';
  } catch {
    return 'failed';
  }
}

const whileHidden = (): Promise<unknown> | undefined =>
  document.hidden
    ? new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }))
    : undefined;

async function follow(): Promise<never> {
  let embed: Schemas['Embed'] | undefined;
  for (let misses = 0; ;) {
    const answer = await load();
    misses = typeof answer === 'string' ? misses + 1 : 0;
    if (answer !== 'failed') embed = answer === 'refused' ? undefined : answer;
    usePlayCurrency(embed?.play_currency);
    const trouble = answer === 'refused' ? msg('This market cannot be shown here.') : msg('No connection');
    const view = embed
      ? embedView(embed, { link: tradingLink(), isOverlay, trouble: misses > 1 ? trouble : '' })
      : html`<p class="embed nothing" role="status">${trouble}</p>`;
    render(view, main);
    // The chance keeps a crowd from coming back in the same moment after an outage.
    await sleep(Math.min(LONGEST_PAUSE_MS, 1_000 * AGE_SECONDS * 2 ** misses) * (0.75 + Math.random() / 2));
    await whileHidden();
  }
}

chooseLook();
void follow();
