// What the ticket's button and note say before an order is sent.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { isBlocked, NEEDS_TERMS } from '../frame/access';
import type { NewOrder, Preview } from '../state/contract';
import { exchange } from '../state/exchange';
import { betName, isOver, sideName } from '../text/market-words';
import { dollars, playCurrency, shares, shortTime, dollarsDown } from '../text/numbers';
import { odds } from '../text/odds';
import { type Draft } from './order-draft';
import { oppositeShares } from './own-shares';
import { delayOf, isShort, sentence } from './order-words';
import { mayJoin } from '../play/play';
import { refusalWords, REJECTIONS } from '../text/rejections';
import { ABOVE_LIMIT, needsApproval, UNAPPROVED } from './ticket-preview';
import { testWalletOnOffer } from '../wallet/wallet';
import { approvals, budgetFor, DAY_MS, pageApproval } from '../wallet/approvals';
import type { MatchResult } from '../event/match';
import { waitWords } from '../money/deposit-terms';
import { now } from '../state/clock';

export interface Ticket extends Draft {
  /** The order, or what it lacks. */
  order: NewOrder | string;
  preview: Preview | undefined;
  sending: string;
  isDetailed: boolean;
  /** Of a match. */
  results?: MatchResult[];
  isInSlip: boolean;
}

/** Whether the user must deposit before this order. */
export const needsDeposit = ({ side, preview }: Ticket): boolean =>
  side === 'buy' &&
  Boolean(exchange.status?.vault && exchange.session?.address) &&
  (!exchange.session!.account || preview?.code === 'insufficient_funds');

/** The account's shares that its open orders hold. */
export const lockedShares = ({ market, outcome }: Pick<Draft, 'market' | 'outcome'>): number =>
  Number(exchange.position(market.id)?.[`${outcome}_locked`] ?? 0);

/** What the button does. */
export function offerOf(ticket: Ticket, total: number): string {
  const { market, outcome, side, kind, order, preview } = ticket;
  const name = betName(market, outcome);
  if (exchange.hasLostLogin) return msg('Log in to trade');
  if (preview?.code === NEEDS_TERMS) return msg('Read the terms to trade');
  if (needsApproval(preview))
    return UNAPPROVED.includes(preview!.code) ? msg('Set a limit to trade') : msg('Raise your limit');
  if (testWalletOnOffer() || mayJoin()) return msg(str`Buy ${name} with play money`);
  if (!exchange.session?.address) return msg('Connect a wallet to trade');
  if (!exchange.session.account || needsDeposit(ticket)) return msg('Deposit cash to trade');
  if (kind === 'market' && typeof order !== 'string' && preview) {
    // More may be on offer by the time the order runs.
    const isOpenEnded = isShort(order, preview);
    if (side === 'buy' && (isOpenEnded || !order.spend))
      return msg(str`Buy ${name} for up to ${dollars(budgetFor(market, order))}`);
    if (isOpenEnded) return msg(str`Sell up to ${shares(order.shares!)} ${name}`);
  }
  if (side === 'sell' && kind === 'market') return msg(str`Sell ${name} for about ${dollarsDown(total)}`);
  return side === 'buy'
    ? msg(str`Buy ${name} for ${dollars(total)}`)
    : msg(str`Sell ${name} for ${dollarsDown(total)}`);
}

/** Why the order cannot be sent now, in the few words that a button has room for. */
export function obstacleOf({ market, outcome, side, kind, held, order, preview }: Ticket): string {
  const { state } = market;
  if (exchange.stream.state !== 'live') return msg('Waiting for live prices');
  if (isOver(market)) return msg('Trading is over');
  if (market.stage === 'signed') return msg('A result is being confirmed');
  if (state === 'halted') return msg('Trading is paused');
  if (state === 'created' || state === 'uncrossing') return msg('Trading has not begun');
  if (
    side === 'sell' &&
    lockedShares({ market, outcome }) &&
    (typeof order === 'string' ? !held : Number(order.shares) > held)
  )
    return msg('An open order holds your shares');
  if (typeof order === 'string')
    return order === msg('Set a price') && kind === 'market'
      ? side === 'buy'
        ? msg('Nobody sells now')
        : msg('Nobody buys now')
      : order;
  if (!exchange.session || !exchange.status) return msg('One moment…');
  if (exchange.hasLostLogin) return '';
  if (!exchange.session.account && side === 'sell') return msg('You hold no shares');
  if (side === 'sell' && Number(order.shares) > held)
    return msg(str`You hold ${shares(held)} ${sideName(market, outcome)}`);
  if (!preview) return msg('One moment…');
  if (!exchange.session.account) return '';
  if (preview.code === 'insufficient_funds') return exchange.status.vault ? '' : msg('Not enough cash');
  if (needsApproval(preview)) return '';
  if (isBlocked(preview.code)) return msg('You can only sell');
  if (preview.code !== 'ok') return msg('Not possible now');
  return Number(preview.filled) || Number(preview.rests) ? '' : msg('Nothing at this price');
}

/** The sentence above the button. */
export function noteOf({ market, kind, order, preview, sending, isDetailed }: Ticket): TemplateResult | string {
  if (exchange.stream.state !== 'live') return msg('The connection broke. Your open orders stay as they are.');
  if (exchange.hasLostLogin) return REJECTIONS.login_required!;
  // A preview would count the money that the waiting order has locked.
  if (sending && market.taker_delay_ms && kind === 'market')
    return msg('Orders wait briefly here, so that speed gives nobody an advantage.');
  if (sending || isOver(market)) return '';
  if (typeof order === 'string')
    return order === msg('Set a price') && kind === 'market'
      ? isDetailed
        ? msg('Wait for an offer, or choose Limit and set your own price.')
        : msg('Wait for an offer, or set your own price under More options.')
      : '';
  if (!preview) return '';
  if (mayJoin() && ['ok', 'insufficient_funds', 'account_missing'].includes(preview.code)) return joinNote();
  if (preview.code === 'insufficient_funds' && exchange.session?.address)
    return playCurrency
      ? msg('Buy less, or sell some shares.')
      : `${msg('Deposit first, or buy less.')} ${exchange.status?.vault ? waitWords() : ''}`;
  if (preview.code === NEEDS_TERMS) return msg('Accept the exchange’s terms before you buy.');
  if (UNAPPROVED.includes(preview.code)) return msg('Your wallet signs once. After that, orders need no signature.');
  if (ABOVE_LIMIT.includes(preview.code))
    return order.side === 'sell'
      ? msg('Sales also count towards your daily limit. One signature raises it.')
      : msg('This order and your open ones are above your trading limit.');
  if (preview.code !== 'ok') return sentence(refusalWords(preview.code, preview.message));
  if (testWalletOnOffer())
    return msg(str`You get a test wallet with ${dollars(1000)} of play money, and this order is placed.`);
  if (market.state === 'auction') return msg('Orders are collected now, and fill together when trading begins.');
  const [filled, rests] = [Number(preview.filled), Number(preview.rests)];
  const end = approvals()?.required && pageApproval()?.expires_at;
  const ending =
    end && end < now() + DAY_MS ? ` ${msg(str`It is cancelled when your trading limit ends: ${shortTime(end)}.`)}` : '';
  if (filled && market.taker_delay_ms) {
    const rest = rests ? ` ${msg('The rest waits in the book.')}${ending}` : '';
    return `${msg(str`Fills after ${delayOf(market)} if still on offer. You cannot cancel meanwhile.`)}${rest}`;
  }
  if (rests)
    return (
      (filled
        ? msg(
            str`${shares(filled)} fill now. The rest waits in the book until it fills. You can cancel it at any time.`,
          )
        : msg('Waits in the book until it fills. You can cancel it at any time.')) + ending
    );
  if (!isDetailed)
    return filled && order.side === 'buy' && !oppositeShares(market.id, order)
      ? msg('If you are wrong, you lose this amount. You can also sell before the result.')
      : '';
  const [best, last] = [preview.fills[0]?.price, preview.fills.at(-1)?.price];
  if (best && last && best !== last) return msg(str`Fills now, at prices from ${odds(best)} to ${odds(last)}.`);
  return filled ? msg('Fills now, from the best price on.') : '';
}

function joinNote(): TemplateResult {
  const logIn = ({ target }: Event): boolean => target!.dispatchEvent(new Event('connect', { bubbles: true }));
  return html`${msg(str`You join with free ${playCurrency}, and this order is placed.`)}
    <button type="button" class="plain link" @click=${logIn}>${msg('I have an account')}</button>`;
}
