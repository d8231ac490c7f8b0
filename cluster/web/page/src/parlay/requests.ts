// A bet or a cash-out, from the tap until its result has been read. Only a tap sends one. A lost answer is looked up.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { askTerms, NEEDS_TERMS } from '../frame/access';
import { moreNotices } from '../frame/notices';
import { parts } from '../frame/routes';
import { shieldLastTap } from '../parts/double-tap';
import { redrawNow } from '../parts/view';
import { linkReferrer } from '../portfolio/rewards';
import { Failure, get, newKey, post, SETTLED_MS } from '../state/api';
import { elapsed, now, sleep } from '../state/clock';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { withJitter } from '../state/overload';
import { listIn, storedInTab } from '../state/storage';
import { dollars, dollarsDown } from '../text/numbers';
import { translatable } from '../text/translatable';
import { LOOK_EVERY_MS, NOT_FOUND, notPlaced, REMEMBERED_MS, type Report, UNKNOWN } from '../ticket/sent-orders';
import { ABOVE_LIMIT, UNAPPROVED } from '../ticket/ticket-preview';
import { askApproval, obtainApproval } from '../wallet/approval-dialog';
import { loadApprovals } from '../wallet/approvals';
import type { Need } from '../wallet/limit-proposal';
import type { Leg } from './offer';
import { removeLegs } from './slip';
import { forgetMarkets, refusalOf } from './words';

type Trade = Schemas['ParlayTrade'];
type Kind = 'bet' | 'sale';

interface Sent {
  kind: Kind;
  legs: Leg[];
  account: number;
  key: string;
  sentAt: number;
  isDone?: boolean;
  report?: Report;
  /** Whether its own page has shown the result. */
  isShown?: boolean;
}

let requests: Sent[] = listIn<Sent>(storedInTab.sentParlays).map((one) => ({ ...one, report: UNKNOWN }));
requests.forEach(lookUp);

/** The account's request whose result has not been dismissed. */
export const requestOf = (kind: Kind): Sent | undefined =>
  requests.find((one) => one.kind === kind && one.account === exchange.session?.account);

export const isSending = (kind: Kind): boolean => Boolean(requestOf(kind) && !requestOf(kind)!.isDone);

function note(sent: Sent, report: Report | undefined, isDone = true): void {
  Object.assign(sent, { report, isDone });
  if (report) shieldLastTap();
  storedInTab.sentParlays = JSON.stringify(requests.filter((one) => !one.isDone));
  redrawNow();
}

export function dismiss(kind: Kind): void {
  requests = requests.filter((one) => one.kind !== kind || !one.isDone);
  redrawNow();
}

function noteTrade(sent: Sent, { total, payout }: Trade): void {
  if (sent.kind === 'sale')
    return note(sent, { title: `✓ ${msg('Cashed out')}`, text: msg(str`${dollarsDown(total)} is in your cash.`) });
  removeLegs(sent.legs);
  const text = msg(str`${dollars(total)} pays ${dollars(payout)} if all your picks win.`);
  note(sent, { title: `✓ ${msg('Parlay placed')}`, text, next: msg('New parlay') });
}

const noteFailure = (sent: Sent, why: string): void =>
  note(
    sent,
    sent.kind === 'bet'
      ? notPlaced(why, msg('Back to your bet'))
      : { title: `✕ ${msg('Not cashed out')}`, text: notPlaced(why).text },
  );

/** Asks for the terms, or for a trading limit with room for `need`. A new tap then sends the request. */
export async function askPermission(code: string, need: Need): Promise<void> {
  if (code === NEEDS_TERMS) return void (await askTerms());
  await loadApprovals();
  await (UNAPPROVED.includes(code) ? obtainApproval : askApproval)(need);
}

/** `need` is what the trading limit needs room for. */
export async function send(
  kind: Kind,
  path: '/v1/parlays' | `/v1/parlays/${number}/cash-out`,
  body: object,
  legs: Leg[],
  need: Need,
): Promise<void> {
  if (isSending(kind)) return;
  dismiss(kind);
  const sent: Sent = { kind, legs, account: exchange.session!.account!, key: newKey(), sentAt: now() };
  const tappedAt = elapsed();
  requests.push(sent);
  note(sent, undefined, false);
  try {
    await linkReferrer(); // after the first trade, it is too late
    noteTrade(sent, await post(path, body, sent.key, tappedAt));
  } catch (error) {
    if (!(error instanceof Failure) || error.status === 'unknown') {
      note(sent, UNKNOWN, false);
      return void lookUp(sent);
    }
    noteFailure(sent, refusalOf(error, legs));
    if (error.code === 'texts_changed') forgetMarkets();
    if (![NEEDS_TERMS, ...UNAPPROVED, ...ABOVE_LIMIT].includes(error.code)) return;
    await askPermission(error.code, need);
    dismiss(kind);
  }
}

/** One miss is not enough: a request that has waited for a new leader runs a moment after the election. */
async function lookUp(sent: Sent): Promise<void> {
  const isOwn = (): boolean => sent.account === exchange.session?.account;
  for (let misses = 0; !sent.isDone;) {
    await sleep(withJitter(LOOK_EVERY_MS));
    if (!isOwn()) continue;
    const age = now() - sent.sentAt;
    try {
      noteTrade(sent, await get(`/v1/placed-parlay?idempotency_key=${sent.key}&from=${Math.floor(sent.sentAt)}`));
    } catch (error) {
      const code = error instanceof Failure ? error.code : '';
      if (code.startsWith('parlay_')) return noteFailure(sent, refusalOf(error as Failure, sent.legs));
      misses = ['not_found', 'history_unavailable'].includes(code) ? misses + 1 : 0;
      if (misses < 2 || age < (code === 'not_found' ? SETTLED_MS : REMEMBERED_MS)) continue;
      await exchange.checkLogin(); // another tab may have changed the account
      if (isOwn() && age >= REMEMBERED_MS) note(sent, NOT_FOUND);
      else if (isOwn()) noteFailure(sent, msg('The connection broke.'));
    }
  }
}

/** The result of the last request. Until that is known, it cannot be dismissed. */
export function answerView(kind: Kind, level: number): TemplateResult | string {
  const { report, isDone } = requestOf(kind) ?? {};
  if (!report) return '';
  requestOf(kind)!.isShown = isDone;
  return html`<div class="answer" role="alert">
    <h3 aria-level=${level}>${translatable(report.title)}</h3>
    <p>${translatable(report.text)}</p>
    ${isDone ? html`<button type="button" class="main" @click=${() => dismiss(kind)}>${report.next ?? msg('Close')}</button>` : ''}
    ${kind === 'bet' && report.title.startsWith('✓') ? html`<a class="button" href="/portfolio" @click=${() => dismiss(kind)}>${msg('Your parlays')}</a>` : ''}
  </div>`;
}

/** The same for a user who has left that page before the result came. */
function noticeOf(kind: Kind, page: string): TemplateResult | string {
  const { report, isDone, isShown } = requestOf(kind) ?? {};
  if (!report || isShown || parts()[0] === page) return '';
  return html`<div class="panel">
    <p><b>${report.title}</b> ${report.text} <a href="/${page}">${msg('Your parlay')}</a></p>
    ${isDone ? html`<button class="close" aria-label=${msg('Dismiss')} @click=${() => dismiss(kind)}>✕</button>` : ''}
  </div>`;
}

moreNotices.push(() => [noticeOf('bet', 'sports'), noticeOf('sale', 'portfolio')]);
