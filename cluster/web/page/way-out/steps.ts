// The one thing that an owner should do next, with its date and its transactions.
import { sum } from './fallback';
import { type Holdings, largest, type Position, smallest } from './holdings';
import type { Leaf } from './proofs';
import type { Vault } from './vault';
import type { Withdrawal } from './withdrawals';
import { date, msg, str, usdc } from './words';

const OVERDUE_AFTER = 86_400n;
const EXIT_DELAY = 3n * 86_400n;
/** The limit refills all the time. A payment of less than this part of the least limit is not worth its fee. */
const WORTHWHILE_PART = 100n;

export interface Transaction {
  name: string;
  values: unknown[];
  /** Reads what it changes. A Safe's or a sped-up transaction runs under a hash that the page never learns. */
  watched: (vault: Vault) => Promise<unknown>;
  /** Tells by that value whether somebody else has done it. The vault would take it again, for a fee. */
  isDone?: (value: unknown) => boolean;
}

export interface Step {
  kind: 'exit' | 'claim' | 'return' | 'freeze' | 'proofs' | 'escape' | 'redeem' | 'final' | 'split' | 'done';
  title: string;
  lines: string[];
  /** Without them, there is nothing to send now. */
  transactions?: Transaction[];
  button?: string;
  /** The step is possible, but most owners do not need it. */
  isOptional?: boolean;
}

const from = (seconds: bigint): string => str`You can do this from ${date(seconds)}.`;

const IS_DONE: Record<string, Transaction['isDone']> = {
  loadAccount: (isLoaded) => Boolean(isLoaded),
  loadPool: (market) => Boolean((market as unknown[])[0]),
  settlePrices: (market) => Boolean((market as unknown[])[3]),
  settleEvenly: (market) => Boolean((market as unknown[])[3]),
  redeem: (lots) => !lots,
};

function transaction(name: string, values: unknown[], ...watched: [string, ...unknown[]]): Transaction {
  return { name, values, watched: (vault) => vault.read(...watched), isDone: IS_DONE[name] };
}

const loadLeaf = ({ values, digest }: Leaf): Transaction => transaction('loadAccount', values, 'isLoaded', digest);
const ofWithdrawal = (name: string, { number }: Withdrawal): Transaction =>
  transaction(name, [number], 'withdrawals', number);

/** A step that is possible comes before one that must wait. */
export function nextStep(held: Holdings, revision: number): Step {
  const candidates = held.frozenAt
    ? [
        claim(held),
        giveBack(held),
        escape(held),
        redeem(held),
        makeFinal(held),
        awaitResult(held),
        split(held, revision),
      ]
    : held.freezableAt
      ? [claim(held), freeze(held)]
      : [claim(held), exit(held)];
  const steps = candidates.filter((one) => one !== undefined);
  const possible = steps.find(({ transactions }) => transactions);
  if (possible) return possible;
  if (held.lacksProofs) return { kind: 'proofs', title: msg('Get the proof of your balance'), lines: [] };
  return (
    steps[0] ?? {
      kind: 'done',
      title: msg('Nothing is left in the vault'),
      lines: [
        held.mayLackLeaves
          ? msg(
              'With so many positions, this page cannot check that the file lists all. Confirm it with the command line.',
            )
          : msg('The vault owes this wallet nothing more.'),
      ],
    }
  );
}

/** Applies the daily limit to a step that pays an amount. */
function limited(step: Step, amount: bigint, { available, leastCap, limitEndsAt }: Holdings): Step {
  if (available >= amount) return step;
  const isWorthwhile = available >= largest(1n, leastCap / WORTHWHILE_PART);
  const lines = [
    isWorthwhile
      ? str`The vault’s daily limit allows ${usdc(available)} now. Come back for the rest as it refills.`
      : msg('The vault’s daily limit is used up. It refills over a day, so come back later.'),
    ...(limitEndsAt ? [str`There is no limit from ${date(limitEndsAt)}.`] : []),
  ];
  // A second payment would find the limit used up.
  const payments = step.kind === 'claim' ? step.transactions?.slice(0, 1) : step.transactions;
  return { ...step, lines: [...step.lines, ...lines], transactions: isWorthwhile ? payments : undefined };
}

function claim(held: Holdings): Step | undefined {
  const waiting = held.withdrawals.filter(({ isCancelled }) => !isCancelled);
  if (!waiting[0]) return undefined;
  const dueAt = ({ payableAt }: Withdrawal): bigint => (held.frozenAt ? 0n : largest(payableAt, held.pausedUntil));
  const hasBlocks = ({ payableFrom }: Withdrawal): boolean => Boolean(held.frozenAt) || payableFrom <= held.block;
  const due = waiting.filter((withdrawal) => dueAt(withdrawal) <= held.now && hasBlocks(withdrawal));
  const amount = sum((due.length ? due : waiting).map((one) => one.amount));
  const step: Step = {
    kind: 'claim',
    title: str`Claim ${usdc(amount)}`,
    lines: [msg('The vault sends your withdrawal to your wallet.')],
    button: msg('Claim'),
  };
  // The vault keeps a reserve for overdue ones, which `available` leaves out. A trial shows whether it is used up.
  const isReserved = due[0] && due[0].payableAt + OVERDUE_AFTER <= held.now && !held.frozenAt && !held.freezableAt;
  if (isReserved && held.available < amount) return { ...step, transactions: [ofWithdrawal('claim', due[0]!)] };
  if (due.length) return limited({ ...step, transactions: due.map((one) => ofWithdrawal('claim', one)) }, amount, held);
  const pause = held.pausedUntil > held.now ? [msg('The vault’s guardian has paused all payments.')] : [];
  const when =
    dueAt(waiting[0]) > held.now
      ? from(dueAt(waiting[0]))
      : msg('The network has made too few blocks since your withdrawal. Check again in some minutes.');
  return { ...step, lines: [...step.lines, ...pause, when] };
}

/** Only after a freeze. Before it, an exit must not wait for this: the vault refuses it while a theft is undone. */
function giveBack({ withdrawals }: Holdings): Step | undefined {
  const cancelled = withdrawals.filter(({ isCancelled }) => isCancelled);
  if (!cancelled.length) return undefined;
  return {
    kind: 'return',
    title: str`Put ${usdc(sum(cancelled.map(({ amount }) => amount)))} back into your cash`,
    lines: [msg('The vault’s guardian has cancelled your withdrawal. The money is still yours.')],
    transactions: cancelled.map((one) => ofWithdrawal('returnWithdrawal', one)),
    button: msg('Put it back'),
  };
}

function exit({ account, now, hasLeft, withdrawals, areAllFound }: Holdings): Step | undefined {
  // An exit would not speed up a withdrawal that waits for the limit or a pause, and would cancel all orders.
  if (withdrawals.some(({ isCancelled, payableAt }) => !isCancelled && (hasLeft || payableAt <= now))) return undefined;
  const transactions = [transaction('requestExit', [], 'freezableAt', account)];
  const ifUnanswered = msg(
    'If the exchange does not answer within three days, you can freeze the vault and take your money yourself.',
  );
  if (!hasLeft) {
    const effect = msg(
      'An exchange that still works cancels your orders and withdraws all your cash. You then claim it here, and cannot trade until you deposit again.',
    );
    const title = msg('Ask for an exit');
    return { kind: 'exit', title, lines: [effect, ifUnanswered], transactions, button: title };
  }
  const isPaid = areAllFound && !withdrawals.length;
  return {
    kind: 'exit',
    title: isPaid ? msg('Your money has arrived') : msg('The exchange has served your exit'),
    lines: [
      ...(isPaid ? [msg('The exchange has served your exit, and the vault has paid your cash to your wallet.')] : []),
      msg('The payouts of open positions follow as their markets end. Ask again only if one does not come.'),
    ],
    transactions,
    button: msg('Ask again'),
    isOptional: true,
  };
}

function freeze({ account, now, freezableAt, lastBatchAt, areKeysChanging }: Holdings): Step {
  const step: Step = { kind: 'freeze', title: msg('Freeze the vault'), lines: [], button: msg('Freeze the vault') };
  const waits = msg('Your exit waits for the exchange. If it is served, this page shows your withdrawal.');
  if (areKeysChanging)
    return {
      kind: 'freeze',
      title: msg('Wait for the vault’s new signers'),
      lines: [waits, msg('The vault’s signers are being replaced. The three days start again after that.')],
    };
  if (now < freezableAt)
    return {
      kind: 'freeze',
      title: str`Wait until ${date(freezableAt)}`,
      lines: [waits, msg('If it is not served by then, you can freeze the vault here.')],
    };
  const effect =
    now < lastBatchAt + EXIT_DELAY
      ? str`The exchange has settled recently, so this only blocks settlements that ignore your exit. Repeat it from ${date(lastBatchAt + EXIT_DELAY)}.`
      : msg('A freeze ends the exchange for everybody, permanently. All owners can then take out their money.');
  const watched = async (vault: Vault): Promise<unknown> => [
    await vault.read('frozenAt'),
    await vault.read('freezableAt', account),
  ];
  return {
    ...step,
    lines: [msg('The exchange has not served your exit in time.'), effect],
    transactions: [{ name: 'freeze', values: [account], watched }],
  };
}

function escape(held: Holdings): Step | undefined {
  const { account, cash, cashLeaf } = held;
  if (!cash) return undefined;
  const step: Step = {
    kind: 'escape',
    title: str`Take out ${usdc(cash)}`,
    lines: [msg('The vault sends your cash to your wallet.')],
    transactions: [...(cashLeaf ? [loadLeaf(cashLeaf)] : []), transaction('escape', [account], 'cashOf', account)],
    button: msg('Take it out'),
  };
  return limited(step, cash, held);
}

/** The transactions that turn positions into cash. Each leaf and each pool is proven, and split, only once. */
function redeeming({ account }: Holdings, positions: Position[]): Transaction[] {
  const seen = new Set<object>();
  const isFirst = (one: object): boolean => !seen.has(one) && Boolean(seen.add(one));
  return positions.flatMap(({ market, pool, isPoolLoaded, leaf, splitAt }) => {
    const transactions = leaf && isFirst(leaf) ? [loadLeaf(leaf)] : [];
    if (isFirst(pool)) {
      if (!isPoolLoaded) transactions.push(transaction('loadPool', pool.values, 'markets', market));
      if (splitAt) transactions.push(transaction('settleEvenly', [pool.markets[0], pool.markets], 'markets', market));
    }
    return [...transactions, transaction('redeem', [account, market], 'positionOf', account, market)];
  });
}

/** It comes before any fallback price. A list settles only the markets whose pools are loaded by then. */
function makeFinal({ results, positions }: Holdings): Step | undefined {
  if (!results.length) return undefined;
  const isNamed = (market: bigint): boolean => results.some(({ proposal }) => proposal.prices.has(market));
  const pools = new Set(
    positions.filter(({ isPoolLoaded, pool }) => !isPoolLoaded && pool.markets.some(isNamed)).map(({ pool }) => pool),
  );
  return {
    kind: 'final',
    title: msg('Make signed results final'),
    lines: [msg('The vault’s signers have given results for your markets. They count once somebody makes them final.')],
    transactions: [
      ...[...pools].map((pool) => transaction('loadPool', pool.values, 'markets', pool.markets[0])),
      ...results.map(({ proposal, market }) => transaction('settlePrices', proposal.values, 'markets', market)),
    ],
    button: msg('Make them final'),
  };
}

function redeem(held: Holdings): Step | undefined {
  const settled = held.positions.filter(({ splitAt, signed, payout }) => !splitAt && !signed && payout);
  if (!settled.length) return undefined;
  return {
    kind: 'redeem',
    title: str`Redeem positions for ${usdc(sum(settled.map(({ payout }) => payout)))}`,
    lines: [msg('Their markets have results. The payout becomes your cash in the vault, which you take out next.')],
    transactions: redeeming(held, settled),
    button: msg('Redeem'),
  };
}

function awaitResult({ positions, now }: Holdings): Step | undefined {
  const waiting = positions.filter(({ signed, payout }) => signed && signed.readyAt > now && payout);
  if (!waiting.length) return undefined;
  return {
    kind: 'redeem',
    title: str`Redeem positions for ${usdc(sum(waiting.map(({ payout }) => payout)))}`,
    lines: [
      msg('The vault’s signers have proposed their results. The guardian has three days to refuse them.'),
      from(smallest(...waiting.map(({ signed }) => signed!.readyAt))),
    ],
    button: msg('Redeem'),
  };
}

function split(held: Holdings, revision: number): Step | undefined {
  const open = held.positions
    .filter(({ splitAt }) => splitAt)
    .sort((one, other) => Number(one.splitAt! - other.splitAt!));
  if (!open[0]) return undefined;
  const due = open.filter(({ splitAt, payout }) => splitAt! <= held.now && payout);
  const step: Step = {
    kind: 'split',
    title: str`Redeem open positions for ${usdc(sum((due.length ? due : open).map(({ payout }) => payout)))}`,
    lines: [
      held.hasFallbackPrices
        ? msg(
            'Their markets have no result in the vault. Its signers can still give one. Otherwise you can have them paid at their fallback prices, which follow what they were traded for. That is final for all holders.',
          )
        : msg(
            'Their markets have no result in the vault. Its signers can still give one. Otherwise you can have all outcomes paid equally, whatever they cost and whoever has won. That is final for all holders.',
          ),
      ...(held.mayLackResults
        ? [
            msg(
              'This older vault may have a signed result that this page cannot use. It expires within 14 days, so redeem with the command line now.',
            ),
          ]
        : []),
    ],
    button: held.hasFallbackPrices ? msg('Redeem at these prices') : msg('Split evenly and redeem'),
  };
  if (!due.length) return { ...step, lines: [...step.lines, from(open[0].splitAt!)] };
  if (revision > 1) return { ...step, transactions: redeeming(held, due) };
  const advice = msg('This older vault would let that overrule a result that waits. Use the command line for it.');
  return { ...step, lines: [...step.lines, advice] };
}
