// Finds an account's unpaid withdrawals. The vault keeps no list by account, and many wallets' nodes refuse old events.
import { QUEUED_TOPIC, type Vault } from './vault';
import { ask, mapSome } from './wallet';

const PAGE = 8n;
const READ_AT_ONCE = 400n;

export interface Withdrawal {
  number: bigint;
  account: bigint;
  amount: bigint;
  payableAt: bigint;
  /** On Arbitrum, the chain must also have reached this block. */
  payableFrom: bigint;
  /** The guardian has cancelled it, so it can only become cash again. */
  isCancelled: boolean;
}

export class Withdrawals {
  readonly #own = new Set<bigint>();
  /** Those after `#oldest` and up to `#newest` were searched. */
  #newest?: bigint;
  #oldest = 0n;
  /** What older withdrawals of all accounts hold at most. */
  #missing = 0n;

  constructor(
    private readonly vault: Vault,
    private readonly account: bigint,
  ) {}

  /** Otherwise each call of `unpaid` searches further back. */
  get isComplete(): boolean {
    return this.#missing <= 0n || this.#oldest <= 0n;
  }

  /** `listed` are the numbers that a file with proofs names. */
  async unpaid(listed: bigint[] = []): Promise<Withdrawal[]> {
    const count = await this.vault.read('withdrawalCount');
    const [, , pending] = await this.vault.read<[bigint, bigint, bigint]>('totals');
    if (!pending) {
      [this.#newest, this.#missing] = [count, 0n];
      return [];
    }
    if (this.#newest === undefined || count - this.#newest > READ_AT_ONCE)
      [this.#oldest, this.#missing] = [count, (await this.#searchEvents()) ? 0n : pending];
    else await this.#search(this.#newest, count);
    this.#newest = count;
    for (const last = this.#oldest - READ_AT_ONCE; !this.isComplete && this.#oldest > last; this.#oldest -= PAGE)
      this.#missing -= await this.#search(this.#oldest - PAGE, this.#oldest);
    const numbers = [...new Set([...this.#own, ...listed])].sort((one, other) => Number(one - other));
    const found = await mapSome(numbers, (number) => this.#read(number));
    for (const { number, amount } of found) if (!amount) this.#own.delete(number);
    return found.filter(({ account, amount }) => amount && account === this.account);
  }

  /** Returns whether the node has all events. Some leave out old ones silently, so it must show the very first. */
  async #searchEvents(): Promise<boolean> {
    const word = (value: bigint): string => `0x${value.toString(16).padStart(64, '0')}`;
    const events = (...topics: (string | null)[]): Promise<{ topics: string[] }[]> =>
      ask(this.vault.provider, 'eth_getLogs', {
        address: this.vault.place.vault,
        fromBlock: '0x0',
        toBlock: 'latest',
        topics: [QUEUED_TOPIC, ...topics],
      });
    try {
      for (const { topics } of await events(null, word(this.account))) this.#own.add(BigInt(topics[1]!));
      return (await events(word(1n))).length > 0;
    } catch {
      return false;
    }
  }

  /** Reads those after one number and up to another, and returns what they hold together. */
  async #search(after: bigint, last: bigint): Promise<bigint> {
    const numbers = Array.from({ length: Number(last - after) }, (_, at) => last - BigInt(at)).filter((one) => one > 0);
    const found = await mapSome(numbers, (number) => this.#read(number));
    for (const { number, account, amount } of found) if (amount && account === this.account) this.#own.add(number);
    return found.reduce((sum, { amount }) => sum + amount, 0n);
  }

  async #read(number: bigint): Promise<Withdrawal> {
    const [account, held, payableAt, payableFrom] = await this.vault.read<[bigint, bigint, bigint, bigint]>(
      'withdrawals',
      number,
    );
    const isCancelled = held > 0n && (await this.vault.read<boolean>('isCancelled', number));
    // An undo leaves the amount of a void withdrawal, although the root has that money.
    const isVoid = isCancelled && (await this.vault.read<boolean>('isVoid', number));
    return { number, account, amount: isVoid ? 0n : held, payableAt, payableFrom, isCancelled };
  }
}
