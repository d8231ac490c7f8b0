// Has a wallet use the exchange's network (EIP-3326, EIP-3085) and the account that is logged in.
import { msg, str } from '@lit/localize';
import { exchange } from '../state/exchange';
import { shortAddress } from '../text/numbers';
import type { Wallet } from './wallet';

export const REFUSED_BY_USER = 4001;
export const ALREADY_ASKED = -32002;
export const ABANDONED = 'prompt_abandoned';

const KNOWN: Record<number, { name: string; rpc?: string; explorer?: string }> = {
  42161: { name: 'Arbitrum One', rpc: 'https://arb1.arbitrum.io/rpc', explorer: 'https://arbiscan.io' },
  421614: {
    name: 'Arbitrum Sepolia',
    rpc: 'https://sepolia-rollup.arbitrum.io/rpc',
    explorer: 'https://sepolia.arbiscan.io',
  },
  31337: { name: msg('Development chain') },
};

export const networkName = (chain: number): string => KNOWN[chain]?.name ?? msg(str`Network ${chain}`);

export const chainIdOf = (chain: number): string => `0x${chain.toString(16)}`;

/** The code of a wallet's error. MetaMask on phones wraps it in an internal error. */
export function codeOf(error: unknown): unknown {
  const { code, data } = (error ?? {}) as { code?: unknown; data?: { originalError?: { code?: unknown } } };
  return data?.originalError?.code ?? code;
}

export const isOn = async (wallet: Wallet, chain: number): Promise<boolean> =>
  Number(await wallet.request({ method: 'eth_chainId' })) === chain;

/** Switches the wallet to a network, and adds the network first if the wallet does not know it. */
export async function useNetwork(wallet: Wallet, chain: number): Promise<void> {
  if (await isOn(wallet, chain)) return;
  const change = (): Promise<unknown> =>
    wallet.request({ method: 'wallet_switchEthereumChain', params: [{ chainId: chainIdOf(chain) }] });
  try {
    await change();
  } catch (error) {
    // The code for an unknown network is 4902, but many wallets send another one.
    if (isUsersChoice(error)) throw error;
    await addNetwork(wallet, chain);
    if (!(await isOn(wallet, chain))) await change(); // adding a network need not select it
  }
  if (!(await isOn(wallet, chain)))
    throw new Error(msg(str`Switch your wallet to ${networkName(chain)}, then try again.`));
}

const isUsersChoice = (error: unknown): boolean =>
  [REFUSED_BY_USER, ALREADY_ASKED, ABANDONED].some((code) => code === codeOf(error));

async function addNetwork(wallet: Wallet, chain: number): Promise<void> {
  const { rpc: usual, explorer } = KNOWN[chain] ?? {};
  const rpc = exchange.status?.vault?.rpc ?? usual;
  const byHand = new Error(
    msg(str`Add ${networkName(chain)} (chain ID ${chain}) to your wallet, select it, then try again.`),
  );
  if (!rpc) throw byHand;
  const network = {
    chainId: chainIdOf(chain),
    chainName: networkName(chain),
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
    rpcUrls: [rpc],
    ...(explorer && { blockExplorerUrls: [explorer] }),
  };
  await wallet.request({ method: 'wallet_addEthereumChain', params: [network] }).catch((error) => {
    throw isUsersChoice(error) ? error : byHand;
  });
}

/** Call this before each signature and transaction: people can change account and network at any time. */
export async function prepareWallet(wallet: Wallet, owner: string, chain: number): Promise<void> {
  let accounts = (await wallet.request({ method: 'eth_accounts' })) as string[];
  // A wallet that is locked or disconnected shows no account.
  if (!accounts.length) accounts = (await wallet.request({ method: 'eth_requestAccounts' })) as string[];
  if (!accounts.some((account) => account.toLowerCase() === owner.toLowerCase()))
    throw new Error(msg(str`Your wallet uses another account. Select ${shortAddress(owner)} there, or log out here.`));
  await useNetwork(wallet, chain);
}
