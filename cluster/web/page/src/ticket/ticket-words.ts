// What the ticket's button and note say before an order is sent.
import { html, type TemplateResult } from 'lit';
import { isBlocked, NEEDS_TERMS } from '../frame/access';
import type { NewOrder, Preview } from '../state/contract';
import { exchange } from '../state/exchange';
import { isOver, sideName } from '../text/market-words';
import { cents, dollars, playCurrency, shares } from '../text/numbers';
import type { Draft } from './order-draft';
import { delayOf, isShort, sentence } from './order-words';
import { mayJoin } from '../play/play';
import { REJECTIONS } from '../text/rejections';
import { ABOVE_LIMIT, needsApproval, UNAPPROVED } from './ticket-preview';
import { testWalletOnOffer } from '../wallet/wallet';

export interface Ticket extends Draft {
  /** The order, or what it lacks. */
  order: NewOrder | string;
  preview: Preview | undefined;

  held: number;
  sending: string;
  isDetailed: boolean;
}

/** What the button does. */
export function offerOf({ market, outcome, preview }: Ticket, order: string): string {
  if (exchange.hasLostLogin) return 'Log in to trade';
  if (preview?.code === NEEDS_TERMS) return 'Read the terms to trade';
  if (needsApproval(preview)) return UNAPPROVED.includes(preview!.code) ? 'Set a limit to trade' : 'Raise your limit';
  if (testWalletOnOffer() || mayJoin()) return `Buy ${sideName(market, outcome)} with play money`;
  if (!exchange.session?.address) return 'Connect a wallet to trade';
  return exchange.session.account ? order : 'Deposit cash to trade';
}

/** Why the order cannot be sent now, in the few words that a button has room for. */
export function obstacleOf({ market, outcome, side, kind, held, order, preview }: Ticket): string {
  const { state } = market;
  if (exchange.stream.state !== 'live') return 'Waiting for live prices';
  if (isOver(market)) return 'Trading is over';
  if (state === 'halted') return 'Trading is paused';
  if (state === 'created' || state === 'uncrossing') return 'Trading has not begun';
  if (typeof order === 'string')
    return order === 'Set a price' && kind === 'market' ? `Nobody ${side === 'buy' ? 'sells' : 'buys'} now` : order;
  if (!exchange.session || !exchange.status) return 'One moment…';
  if (exchange.hasLostLogin) return '';
  if (!exchange.session.account && side === 'sell') return 'You hold no shares';
  if (side === 'sell' && Number(order.shares) > held) return `You hold ${shares(held)} ${sideName(market, outcome)}`;
  if (!preview) return 'One moment…';
  if (!exchange.session.account) return '';
  if (preview.code === 'insufficient_funds') return 'Not enough cash';
  if (needsApproval(preview)) return '';
  if (isBlocked(preview.code)) return 'You can only sell';
  if (preview.code !== 'ok') return 'Not possible now';
  return Number(preview.filled) || Number(preview.rests) ? '' : 'Nothing at this price';
}

/** The sentence above the button. */
export function noteOf({
  market,
  kind,
  price,
  order,
  preview,

  sending,
  isDetailed,
}: Ticket): TemplateResult | string {
  if (exchange.stream.state !== 'live') return 'The connection broke. Your open orders stay as they are.';
  if (exchange.hasLostLogin) return REJECTIONS.login_required!;
  // A preview would count the money that the waiting order has locked.
  if (sending.startsWith('Waiting')) return 'Orders wait briefly here, so that speed gives nobody an advantage.';
  if (sending) return '';
  if (typeof order === 'string')
    return order === 'Set a price' && kind === 'market'
      ? `Wait for an offer, or ${isDetailed ? 'choose Limit and set your own price' : 'set your own price under More options'}.`
      : '';
  if (!preview) return '';
  if (mayJoin() && ['ok', 'insufficient_funds', 'account_missing'].includes(preview.code)) return joinNote();
  if (preview.code === 'insufficient_funds' && exchange.session?.address)
    return playCurrency ? 'Buy less, or sell some shares.' : html`<a href="/portfolio">Deposit</a> first, or buy less.`;
  if (preview.code === NEEDS_TERMS) return 'Accept the exchange’s terms before you buy.';
  if (UNAPPROVED.includes(preview.code)) return 'Your wallet signs once. After that, orders need no signature.';
  if (ABOVE_LIMIT.includes(preview.code)) return 'This order and your open ones are above your trading limit.';
  if (preview.code !== 'ok') return REJECTIONS[preview.code] ?? sentence(preview.message);
  if (testWalletOnOffer())
    return `You get a test wallet with ${dollars(1000)} of play money, and this order is placed.`;
  if (market.state === 'auction') return 'Orders are collected now, and fill together when trading begins.';
  const [filled, rests] = [Number(preview.filled), Number(preview.rests)];
  const short = isShort(order, preview);
  if (filled && market.taker_delay_ms) {
    const rest = rests ? ' The rest waits in the book.' : short ? ' The rest is dropped.' : '';
    return `Fills after ${delayOf(market)} if still on offer. You cannot cancel meanwhile.${rest}`;
  }
  if (rests)
    return `${filled ? `${shares(filled)} fill now. The rest waits` : 'Waits'} in the book until it fills. You can cancel it at any time.`;
  if (short) return `Only this much fills at ${price} or better. The rest is dropped.`;
  if (!isDetailed)
    return filled && order.side === 'buy'
      ? 'If you are wrong, you lose this amount. You can also sell before the result.'
      : '';
  const [best, last] = [preview.fills[0]?.price, preview.fills.at(-1)?.price];
  if (best && last && best !== last) return `Fills now, at prices from ${cents(best)} to ${cents(last)}.`;
  return filled ? 'Fills now, from the best price on.' : '';
}

function joinNote(): TemplateResult {
  const logIn = ({ target }: Event): boolean => target!.dispatchEvent(new Event('connect', { bubbles: true }));
  return html`You join with free ${playCurrency}, and this order is placed.
    <button type="button" class="plain link" @click=${logIn}>I have an account</button>`;
}
