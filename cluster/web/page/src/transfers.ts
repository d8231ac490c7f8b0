// Deposits and withdrawals: what the wallet signs and sends for them.
import { get, post } from './api';
import type { Transaction } from './contract';
import { exchange } from './exchange';
import { chainIdOf, isOn, prepareWallet } from './network';
import { toHex, type Wallet } from './wallet';

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1_000));

async function succeeded(wallet: Wallet, hash: unknown): Promise<boolean> {
  for (;;) {
    // The transaction is sent. A failed look must not be reported as a failed transaction.
    const receipt = (await wallet
      .request({ method: 'eth_getTransactionReceipt', params: [hash] })
      .catch(() => null)) as { status: string } | null;
    if (receipt) return Number(receipt.status) === 1;
    await pause();
  }
}

/**
 * Has the wallet send what the server prepares, one transaction after the other, each once the one before is in a
 * block. `confirmed` is called when the wallet has nothing more to ask.
 */
export async function send(wallet: Wallet, path: string, body: object, confirmed?: () => void): Promise<void> {
  const prepared = await post<{ chain_id: number; transactions: Transaction[] }>(path, body);
  const [from, chainId] = [exchange.session!.address!, chainIdOf(prepared.chain_id)];
  for (const [index, { to, data }] of prepared.transactions.entries()) {
    await prepareWallet(wallet, from, prepared.chain_id);
    const hash = await wallet.request({ method: 'eth_sendTransaction', params: [{ from, to, data, chainId }] });
    if (index === prepared.transactions.length - 1) confirmed?.();
    if (!(await succeeded(wallet, hash))) {
      throw new Error('The network refused the transaction. Your money is still in your wallet.');
    }
  }
}

/** Where a deposit is. */
export enum Step {
  Wallet = 1,
  Network,
  Exchange,
}

/** Deposits `amount`, and returns once it is in the cash. The first deposit opens the account. */
export async function deposit(wallet: Wallet, amount: string, reached: (step: Step) => void): Promise<void> {
  reached(Step.Wallet);
  const arrived = exchange.session?.account ? exchange.next('deposited') : undefined;
  await send(wallet, '/v1/deposits/prepare', { amount }, () => reached(Step.Network));
  reached(Step.Exchange);
  if (arrived) await arrived;
  else while (!(await exchange.loadSession()).account) await pause();
}

const BALANCE_OF = '0x70a08231';

/** What a wallet holds, in USDC; undefined while it is on another network. */
export async function usdcOf(wallet: Wallet, owner: string): Promise<number | undefined> {
  const { chain_id: chain, usdc } = exchange.status!.vault!;
  if (!(await isOn(wallet, chain))) return undefined;
  if (!usdc) throw new Error('The address of USDC is not known.');
  const data = BALANCE_OF + owner.slice(2).toLowerCase().padStart(64, '0');
  const word = await wallet.request({ method: 'eth_call', params: [{ to: usdc, data }, 'latest'] });
  return Number(BigInt(word as string)) / 1e6;
}

// Withdrawals are signed by a key that never leaves the browser: the server cannot withdraw.
const withStore = <T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open('quorumbook', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('keys');
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const request = use(opening.result.transaction('keys', mode).objectStore('keys'));
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    };
  });

/** Returns the key of this browser for withdrawals of `owner`, registered by the wallet. */
async function withdrawalKey(wallet: Wallet, owner: string): Promise<{ key: CryptoKey; publicKey: string }> {
  if (!globalThis.crypto.subtle) throw new Error('Withdrawals need a page that was opened with https.');
  let pair = await withStore<CryptoKeyPair | undefined>('readonly', (store) => store.get(owner));
  if (!pair) {
    pair = (await crypto.subtle.generateKey({ name: 'Ed25519' }, false, ['sign', 'verify'])) as CryptoKeyPair;
    const made = pair;
    await withStore('readwrite', (store) => store.put(made, owner));
  }
  const publicKey = toHex(new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)));
  const { data } = await get<{ data: { public_key: string; expires_at: number | null }[] }>('/v1/withdrawal-keys');
  const usable = data.some((key) => key.public_key === publicKey && (key.expires_at ?? Infinity) > Date.now());
  if (!usable) {
    await prepareWallet(wallet, owner, exchange.status!.vault!.chain_id);
    const prepared = await post<{ registration: string; typed_data: object }>('/v1/withdrawal-keys/prepare', {
      public_key: publicKey,
    });
    const typed = JSON.stringify(prepared.typed_data);
    const signature = await wallet.request({ method: 'eth_signTypedData_v4', params: [owner, typed] });
    await post('/v1/withdrawal-keys', { registration: prepared.registration, signature });
  }
  return { key: pair.privateKey, publicKey };
}

/** Asks the exchange to pay `amount` to the wallet. */
export async function withdraw(wallet: Wallet, owner: string, amount: string): Promise<void> {
  const { key, publicKey } = await withdrawalKey(wallet, owner);
  const { id, challenge } = await post<{ id: string; challenge: string }>('/v1/withdrawals/prepare', {
    amount,
    public_key: publicKey,
  });
  const bytes = Uint8Array.from(challenge.match(/../g) ?? [], (pair) => parseInt(pair, 16));
  const signature = toHex(new Uint8Array(await crypto.subtle.sign('Ed25519', key, bytes)));
  await post('/v1/withdrawals', { id, signature });
}
