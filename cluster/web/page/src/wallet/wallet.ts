// Wallets in the browser (EIP-1193, found by EIP-6963), passkeys, the test wallet of development chains, and logging in.
import { msg } from '@lit/localize';
import { Failure, post, reason } from '../state/api';
import type { Session } from '../state/contract';
import { exchange } from '../state/exchange';
import { ABANDONED, codeOf, isOn, useNetwork } from './network';
import { askWallet } from './prompts';
import { onDemand } from '../parts/on-demand';
import { canStore, stored } from '../state/storage';
import { redraw } from '../parts/view';
import { playCurrency } from '../text/numbers';

export interface WalletCall {
  method: string;
  params?: unknown[];
}

export interface Wallet {
  id: string;
  name: string;
  request(call: WalletCall): Promise<unknown>;
}

const found = new Map<string, Wallet>();

addEventListener('eip6963:announceProvider', (event) => {
  const { info, provider } = (event as CustomEvent<{ info: { rdns: string; name: string }; provider: Wallet }>).detail;
  found.set(info.rdns, { id: info.rdns, name: info.name, request: (call) => askWallet(provider, call) });
  redraw();
});
dispatchEvent(new Event('eip6963:requestProvider'));

const TEST = 'quorumbook.test';
const testWallet: Wallet = {
  id: TEST,
  name: msg('Test wallet'),
  async request({ method, params = [] }) {
    const wallet = (stored.testWallet ??= Array.from(crypto.getRandomValues(new Uint8Array(16)), hexadecimal).join(''));
    return (await post('/v1/test-wallet', { wallet, method, params })).result;
  },
};

/** Logs in with a passkey that exists. Its libraries are loaded when it is first used. */
export const passkeyWallet: Wallet = {
  id: 'quorumbook.passkey',
  name: msg('Passkey'),
  request: async (call) => (await onDemand(import('./passkey'))).request(call),
};

/** Makes a new passkey, and returns its wallet for `logIn`, which then needs no second touch. */
export async function newPasskeyWallet(): Promise<Wallet> {
  await (await onDemand(import('./passkey'))).createPasskey();
  return passkeyWallet;
}

/** A key that this browser keeps in the clear, for play money only. It is made when it is first used. */
export const storedWallet: Wallet = {
  id: 'quorumbook.stored',
  name: msg('This browser'),
  async request(call) {
    if (!stored.storedSecret && !canStore())
      throw new Error(
        msg('This browser blocks site data, so it would lose your account. Allow cookies, or use another browser.'),
      );
    const secret = (stored.storedSecret ??= toHex(crypto.getRandomValues(new Uint8Array(32))));
    return (await onDemand(import('./key-wallet'))).answerWithSecret(call, fromHex(secret));
  },
};

const IP_ADDRESS = /^[\d.]+$|^\[/;

/** Whether the exchange offers passkeys, and this browser has them for this address. */
export const hasPasskeys = (): boolean =>
  Boolean(exchange.status?.passkeys) && 'PublicKeyCredential' in window && !IP_ADDRESS.test(location.hostname);

/** Whether this browser has used a passkey here. A second one would be another wallet. */
export const knowsPasskey = (): boolean => Boolean(stored.passkey);

/** The wallets that can be used here without a passkey, the test wallet last. */
export function wallets(): Wallet[] {
  const { ethereum } = window as unknown as { ethereum?: Wallet };
  const older =
    !found.size && ethereum
      ? [{ id: 'injected', name: msg('Browser wallet'), request: (call: WalletCall) => askWallet(ethereum, call) }]
      : [];
  return [...found.values(), ...older, ...(exchange.status?.test_wallet ? [testWallet] : [])];
}

/** The wallet that logged in last. */
export const currentWallet = (): Wallet | undefined =>
  [...wallets(), passkeyWallet, storedWallet].find(({ id }) => id === stored.wallet);

/** The test wallet, for a visitor who has not logged in, and has never used another wallet here. */
export const testWalletOnOffer = (): Wallet | undefined =>
  exchange.status?.test_wallet && exchange.session && !exchange.session.address && (stored.wallet ?? TEST) === TEST
    ? testWallet
    : undefined;

/** With real money, the page proposes no amount. */
export const hasRealMoney = (): boolean => !playCurrency && !exchange.status?.test_wallet;

export const isTestWallet = ({ id }: Wallet): boolean => id === TEST;

function hexadecimal(byte: number): string {
  return byte.toString(16).padStart(2, '0');
}
export const toHex = (bytes: Uint8Array): string => Array.from(bytes, hexadecimal).join('');

export const fromHex = (hex: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** Has the wallet sign that it wants to log in here. `link` is the token of a link that works once. */
export async function logIn(wallet: Wallet, link?: string): Promise<void> {
  const [address] = (await wallet.request({ method: 'eth_requestAccounts' })) as string[];
  if (!address) throw new Error(msg('Your wallet shows no account. Unlock it, then try again.'));
  const session = await signIn(wallet, address, link).catch(async (error) => {
    if (error instanceof Failure && error.code === 'wallet_ended') forget(wallet);
    // A contract wallet's signature is valid on one network only. Other wallets log in on any.
    const chain = exchange.status?.vault?.chain_id;
    const isInvalid = error instanceof Failure && error.code === 'signature_invalid';
    if (!isInvalid || !chain || (await isOn(wallet, chain))) throw error;
    await useNetwork(wallet, chain);
    return signIn(wallet, address);
  });
  stored.wallet = wallet.id;
  exchange.enter(session);
}

/** Lets this browser sign up anew, after its key has ended. */
function forget(wallet: Wallet): void {
  delete stored.wallet;
  if (wallet === storedWallet) delete stored.storedSecret;
  if (wallet === passkeyWallet) delete stored.passkey;
}

async function signIn(wallet: Wallet, address: string, link?: string): Promise<Session> {
  const { message } = await post('/v1/login/challenge', { address });
  const text = `0x${toHex(new TextEncoder().encode(message))}`;
  const signature = await wallet.request({ method: 'personal_sign', params: [text, address] });
  const { signed_by_code: isByCode, ...session } = await post('/v1/login', {
    message,
    signature,
    link,
  });
  stored.contractWallet = isByCode ? session.address! : '';
  return session;
}

/**
 * Whether the wallet signs in a way that only its own code can check. The address's code does not tell: an account with
 * delegated code (EIP-7702) may sign either way, and a contract wallet may not be deployed yet.
 */
export const signsByCode = (): boolean =>
  Boolean(stored.contractWallet) && stored.contractWallet === exchange.session?.address;

/** Whether an address has code, or will have. The exchange pays no gas for such a wallet. */
export const hasCode = async (wallet: Wallet, address: string): Promise<boolean> =>
  signsByCode() || (await wallet.request({ method: 'eth_getCode', params: [address, 'latest'] })) !== '0x';

/** What went wrong in a wallet, in one sentence. */
export function walletTrouble(error: unknown): string {
  if (codeOf(error) === 'chain_unavailable')
    return msg('The exchange cannot reach the network at the moment. Try again later.');
  if (codeOf(error) === ABANDONED) return msg('The wallet did not answer.');
  return reason(error);
}

export const hasPasskey = (): boolean => currentWallet() === passkeyWallet;
