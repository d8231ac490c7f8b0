// Withdrawals at an exchange whose rules have no approvals: a key that never leaves the browser signs them.
import { msg } from '@lit/localize';
import { get, newKey, post } from '../state/api';
import { elapsed, now } from '../state/clock';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { prepareWallet } from '../wallet/network';
import { fromHex, toHex, type Wallet } from '../wallet/wallet';

const DATABASE = 'quorumbook';

/** Deletes the keys of this browser. Such a key may also trade, without a budget. */
export function forgetWithdrawalKeys(): void {
  try {
    indexedDB.deleteDatabase(DATABASE);
  } catch {
    // Storage is blocked, so there are none.
  }
}

const withStore = <T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('keys');
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      opening.result.onversionchange = () => opening.result.close();
      const request = use(opening.result.transaction('keys', mode).objectStore('keys'));
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    };
  });

/** Returns the key of this browser for withdrawals of `owner`, registered by the wallet. */
async function withdrawalKey(
  wallet: Wallet,
  owner: string,
): Promise<{ key: CryptoKey; publicKey: string; isNew: boolean }> {
  if (!globalThis.crypto.subtle) throw new Error(msg('Withdrawals need a page that was opened with https.'));
  let pair = await withStore<CryptoKeyPair | undefined>('readonly', (store) => store.get(owner));
  if (!pair) {
    pair = (await crypto.subtle.generateKey({ name: 'Ed25519' }, false, ['sign', 'verify'])) as CryptoKeyPair;
    const made = pair;
    await withStore('readwrite', (store) => store.put(made, owner));
  }
  const publicKey = toHex(new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)));
  const { data } = await get<Schemas['WithdrawalKeys']>('/v1/withdrawal-keys');
  const usable = data.some((key) => key.public_key === publicKey && (key.expires_at ?? Infinity) > now());
  if (!usable) {
    await prepareWallet(wallet, owner, exchange.status!.vault!.chain_id);
    const prepared = await post<Schemas['PreparedKey']>('/v1/withdrawal-keys/prepare', {
      public_key: publicKey,
    });
    const typed = JSON.stringify(prepared.typed_data);
    const signature = await wallet.request({ method: 'eth_signTypedData_v4', params: [owner, typed] });
    await post('/v1/withdrawal-keys', { registration: prepared.registration, signature });
  }
  return { key: pair.privateKey, publicKey, isNew: !usable };
}

/** Asks the exchange to pay `amount` to the wallet. */
export async function withdrawWithKey(
  wallet: Wallet,
  owner: string,
  amount: string,
  tappedAt = elapsed(),
): Promise<void> {
  const { key, publicKey, isNew } = await withdrawalKey(wallet, owner);
  const confirmedAt = isNew ? elapsed() : tappedAt;
  const { id, challenge } = await post<Schemas['PreparedWithdrawal']>('/v1/withdrawals/prepare', {
    amount,
    public_key: publicKey,
  });
  const bytes = fromHex(challenge);
  const signature = toHex(new Uint8Array(await crypto.subtle.sign('Ed25519', key, bytes)));
  await post('/v1/withdrawals', { id, signature }, newKey(), confirmedAt);
}
