// The parts of the money panel below its form: withdrawals on their way, and the trading limit.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { approvals, DAY_MS, endApproval, pageApproval } from '../wallet/approvals';
import type { PaidWithdrawal, Withdrawal } from '../state/contract';
import { askApproval } from '../wallet/approval-dialog';
import { chainApprovalView, isApprovalOnItsWay } from '../wallet/chain-approvals';
import { currentWallet } from '../wallet/wallet';
import { dollars, hour, shares, shortAddress, shortTime, dollarsDown } from '../text/numbers';
import { exchange } from '../state/exchange';
import { askFirst } from '../parts/confirmation';
import { steps } from './transfers';

const PAID_SHOWN = 3;

/** When and how an amount reaches the wallet. A batch takes up to two minutes on top of the vault's wait. */
export function arrival(amount: number | undefined): string {
  const { claimed_from: least, withdrawal_seconds: wait } = exchange.status!.vault!;
  const minutes = Math.round((wait ?? 600) / 60) + 2;
  const time =
    minutes < 3
      ? msg('a minute')
      : minutes < 120
        ? msg(str`${minutes} minutes`)
        : msg(str`${Math.round(minutes / 60)} hours`);
  const where = msg(str`wallet ${shortAddress(exchange.session!.address!)}`);
  if (least === null) return msg(str`It can be paid to ${where} about ${time} later.`);
  return amount && amount < Number(least)
    ? msg(str`Below ${dollars(least)}, you come back after about ${time} and have it paid to ${where}.`)
    : msg(str`It arrives in ${where} by itself, about ${time} later.`);
}

/** The page's approval, where there is one or orders need one. */
export function limitView(failed: (error: unknown) => void): TemplateResult | string {
  const [approval, required] = [pageApproval(), approvals()?.required];
  if (isApprovalOnItsWay() && !approval)
    return html`<div class="under">
      <h2>${msg('Trading limit')}</h2>
      ${chainApprovalView()}
    </div>`;
  if (!approval && !required) return '';
  const days = ((approval?.period_seconds ?? 0) * 1_000) / DAY_MS;
  const question = {
    title: msg('End your trading limit?'),
    effect: `${required ? msg('Your open orders are cancelled.') : ''} ${msg('Your wallet must sign again to set a new one.')}`,
    action: msg('End the limit'),
  };
  const end = async (): Promise<unknown> => (await askFirst(question)) && endApproval(0).catch(failed);
  return html`<div class="under">
    <h2>${msg('Trading limit')}</h2>
    <p>
      ${approval ? msg(str`${dollars(approval.budget)} ${days === 1 ? msg('a day') : msg(str`in ${shares(days * 24)} hours`)}, until ${shortTime(approval.expires_at)}.`) : msg('None is set. Your first order asks for one.')}
      ${approval && (required ? msg(str`${dollarsDown(approval.remaining)} is left now.`) : msg('This exchange does not enforce it yet.'))}
    </p>
    <button @click=${() => askApproval()}>${approval ? msg('Change or renew') : msg('Set a limit')}</button>
    ${approval && html`<button @click=${end}>${required ? msg('End it and cancel its orders') : msg('End it')}</button>`}
  </div>`;
}

export function openWithdrawals(
  open: Withdrawal[],
  isBusy: boolean,
  claim: (one: Withdrawal) => void,
): TemplateResult | string {
  if (!open.length) return '';
  return html`<div class="under">
    <h2>${msg('On its way to you')}</h2>
    ${open.map((one) => {
      const step = { requested: 0, batched: 0, queued: 1, payable: 2 }[one.state];
      const names = [
        msg('In the next payout'),
        one.payable_at ? msg(str`Safety wait until ${hour(one.payable_at)}`) : msg('Safety wait'),
        msg('Paid to your wallet'),
      ];
      return html`<p><b>${dollarsDown(one.amount)}</b></p>
        ${steps(names, step)}
        ${one.automatic ? html`<small>${msg('It arrives by itself. You can close this page.')}</small>` : ''}
        ${one.state === 'payable' && !one.automatic ? html`<button class="main" ?disabled=${isBusy || !currentWallet()} @click=${() => claim(one)}>${msg(str`Have ${dollarsDown(one.amount)} paid`)}</button>` : ''}`;
    })}
  </div>`;
}

export function paidWithdrawals(paid: PaidWithdrawal[]): TemplateResult | string {
  if (!paid.length) return '';
  return html`<div class="under" aria-live="polite">
    <h2>${msg('Arrived in your wallet')}</h2>
    ${paid.slice(0, PAID_SHOWN).map(
      ({ amount, transaction }) =>
        html`<p>
          <b>${dollarsDown(amount)}</b>
          <small title=${transaction}>${msg(str`Transaction ${shortAddress(transaction)}`)}</small>
        </p>`,
    )}
  </div>`;
}
