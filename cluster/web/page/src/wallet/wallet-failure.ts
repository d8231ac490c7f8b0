// How a call to a wallet app fails. Its own words are for programmers, so the page does not show them.
import { msg } from '@lit/localize';
import { sleep } from '../state/clock';
import { ALREADY_ASKED, codeOf, REFUSED_BY_USER } from './network';
import type { Wallet, WalletCall } from './wallet';

const BLOCKED = 'blocked_by_policy';
/** The browser reports a blocked connection a moment after it has failed. */
const REPORT_MS = 100;
const ANSWER_MS = 5_000;
let blockedConnections = 0;

addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
  if (effectiveDirective === 'connect-src') blockedConnections++;
});

function wordsFor(code: unknown, cause: unknown): string {
  if (code === REFUSED_BY_USER) return msg('You refused in your wallet. No money was moved.');
  if (code === ALREADY_ASKED) return msg('Your wallet already waits for your answer. Open it.');
  if (code === BLOCKED)
    return msg(
      'This wallet app reads the network from inside the page, which this page forbids for your safety. Open the same wallet in another wallet app, or on a computer.',
    );
  return /insufficient funds|gas required exceeds/i.test(String((cause as Error | undefined)?.message))
    ? msg('Your wallet has too little ETH for the network’s fee. No money was moved.')
    : msg('Your wallet has reported an error. Look into it before you try again.');
}

class WalletFailure extends Error {
  constructor(
    readonly code: unknown,
    cause: unknown,
  ) {
    super(wordsFor(code, cause), { cause });
  }
}

/** Passes a call on. If it fails, the error has the wallet's code, and words for the user. */
export async function callProvider(provider: Wallet, call: WalletCall): Promise<unknown> {
  const blockedBefore = blockedConnections;
  try {
    return await provider.request(call);
  } catch (error) {
    const code = codeOf(error);
    if (code === REFUSED_BY_USER || code === ALREADY_ASKED) throw new WalletFailure(code, error);
    await sleep(REPORT_MS);
    throw new WalletFailure(blockedConnections > blockedBefore ? BLOCKED : code, error);
  }
}

/**
 * Throws for a wallet that asks its node with `fetch` from inside the page, which the page's policy blocks. Such a wallet
 * would pay for a first transaction, and never tell the page that it has run.
 */
export async function requireChainAccess(wallet: Wallet): Promise<void> {
  await Promise.race([wallet.request({ method: 'eth_blockNumber' }), sleep(ANSWER_MS)]).catch((error) => {
    if (codeOf(error) === BLOCKED) throw error;
  });
}
