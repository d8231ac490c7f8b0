// Approvals of wallets whose signatures the nodes cannot check. Such a wallet sends a transaction, and the approval can
// be submitted once that is final. The browser keeps it until then, because a phone reloads the page by itself.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { Abandoned, Unconfirmed } from '../money/receipts';
import { transact } from '../money/transfers';
import { redrawNow } from '../parts/view';
import { Failure, post } from '../state/api';
import { now, sleep } from '../state/clock';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { listIn, stored } from '../state/storage';
import { translatable } from '../text/translatable';
import { signsByCode, type Wallet } from './wallet';

type Approval = Schemas['Approval'];

interface Kept {
  approval: string;
  since: number;
  /** Otherwise the page was closed, or the user stopped waiting, while the wallet still asked. */
  isSent: boolean;
}

/** A Safe's other owners may need days to confirm. */
const KEPT_MS = { sent: 7 * 86_400_000, unsure: 2 * 3_600_000 };
const OVERDUE_MS = 5 * 60_000;
const LOGIN_ENDED = ['login_required', 'csrf_token_invalid'];
const followed = new Map<string, Promise<Approval>>();

const owner = (): string => exchange.session?.address ?? '';
const keptOf = (whose: string): Kept[] => listIn(stored[`approvals ${whose}`]);
const waitMs = (): number => (exchange.status?.vault?.deposit_seconds ?? 0) * 1_000;

function change(whose: string, changed: (all: Kept[]) => Kept[]): void {
  stored[`approvals ${whose}`] = JSON.stringify(changed(keptOf(whose)));
  redrawNow();
}

const forget = (whose: string, approval: string): void =>
  change(whose, (all) => all.filter((one) => one.approval !== approval));

/** Whether a transaction is on its way. A second one would cost a fee, and begin the wait again. */
export const isApprovalOnItsWay = (): boolean =>
  keptOf(owner()).some(({ isSent, since }) => isSent && now() < since + waitMs() + OVERDUE_MS);

async function submitWhenFinal(whose: string, approval: string): Promise<Approval> {
  for (;;) {
    const kept = keptOf(whose).find((one) => one.approval === approval);
    if (whose !== owner()) throw new Error(msg('Your approval is on its way. Log in again to see it.'));
    try {
      const done = await post('/v1/approvals', { approval }); // it counts once, however often it is sent
      // Each transaction replaces what earlier ones have bound.
      change(whose, (all) => all.filter(({ since }) => since > (kept?.since ?? 0)));
      return done;
    } catch (error) {
      const isRejected = error instanceof Failure && error.status === 'rejected' && !LOGIN_ENDED.includes(error.code);
      if (!kept || isRejected || now() > kept.since + KEPT_MS[kept.isSent ? 'sent' : 'unsure']) {
        forget(whose, approval);
        throw error;
      }
      const isOverdue = now() > kept.since + waitMs() + OVERDUE_MS;
      await sleep(isOverdue ? 60_000 : Math.min(15_000, 1_000 + waitMs() / 60));
    }
  }
}

function follow(whose: string, approval: string): Promise<Approval> {
  if (!followed.has(approval))
    followed.set(
      approval,
      submitWhenFinal(whose, approval).finally(() => followed.delete(approval)),
    );
  return followed.get(approval)!;
}

let asking = ''; // the approval for which the wallet has not answered yet

/** Goes on with the approvals of an earlier visit. `done` is called for each that the exchange accepts. */
export function resumeApprovals(done: () => Promise<unknown>): void {
  for (const { approval } of keptOf(owner()))
    if (approval !== asking && !followed.has(approval))
      void follow(owner(), approval)
        .then(done)
        .catch(() => undefined);
}

/** `sent` is called when the wallet has nothing more to ask. */
export function approveByTransaction(
  wallet: Wallet,
  { approval, chain_id: chain, transaction }: Schemas['PreparedApproval'],
  sent?: () => void,
): Promise<Approval> {
  // The nodes know only the last transaction, so it would silently replace one that was paid for.
  if (isApprovalOnItsWay()) return Promise.reject(new Error(msg('Your approval is on its way.')));
  const whose = owner();
  asking = approval;
  change(whose, (all) => [...all, { approval, since: now(), isSent: false }]);
  return new Promise((resolve, reject) => {
    // The exchange says when it has run, so a Safe's hash, which has no receipt, delays nothing.
    const confirmed = (): void => {
      change(whose, (all) =>
        all.map((one) => (one.approval === approval ? { approval, since: now(), isSent: true } : one)),
      );
      asking = '';
      sent?.();
      follow(whose, approval).then(resolve, reject);
    };
    transact(wallet, chain!, [transaction!], confirmed).catch((error) => {
      if (asking === approval) asking = '';
      if (error instanceof Abandoned) follow(whose, approval).catch(() => undefined);
      else if (error instanceof Unconfirmed)
        return; // it may have run under another hash
      else forget(whose, approval);
      reject(error);
    });
  });
}

function timeWords(): string {
  const minutes = Math.round(waitMs() / 60_000);
  return minutes > 1 ? msg(str`It takes about ${minutes} minutes.`) : msg('It takes up to a minute.');
}

/** What an approval costs this wallet, or that one is on its way. Nothing for a wallet that only signs. */
export function chainApprovalView(): TemplateResult | string {
  if (!signsByCode() || !exchange.status?.vault) return '';
  const words = isApprovalOnItsWay()
    ? [msg('Your approval is on its way.'), timeWords(), msg('You can close this page, and come back in this browser.')]
    : [msg('Your wallet approves with a transaction, which costs a small network fee in ETH.'), timeWords()];
  return html`<p role="status"><b>${translatable(words.join(' '))}</b></p>`;
}
