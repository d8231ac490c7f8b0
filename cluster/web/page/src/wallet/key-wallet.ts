// Answers as a browser's wallet does (EIP-1193), with a key that the page itself holds.
import { msg } from '@lit/localize';
import { exchange } from '../state/exchange';
import { chainIdOf } from './network';
import { fromHex, type WalletCall } from './wallet';
import { type Key, keyOf } from './wallet-keys';

// Such a wallet does not show what it signs. So it signs only what it knows, whatever the server sends.
function refuse(): never {
  throw new Error(msg('The server asked for a signature that this wallet does not give.'));
}

function checkLogin(hex: string): void {
  const text = new TextDecoder().decode(fromHex(hex.slice(2)));
  if (!text.startsWith(`${location.host} wants you to sign in with your Ethereum account:\n`)) refuse();
}

/** Not the key for withdrawals of rules 1 and 2: it may trade without a budget, and a server could name its own. */
function checked(text: string): object {
  const typed = JSON.parse(text) as { primaryType: string; domain: { name: string } };
  return typed.domain.name === 'Quorumbook' && typed.primaryType === 'Approval' ? typed : refuse();
}

/** `keyFor` is called only for a signature. */
export async function answer(
  { method, params = [] }: WalletCall,
  address: string | undefined,
  keyFor: (owner: string) => Promise<Key>,
): Promise<unknown> {
  const [first, second] = params as [string, string];
  switch (method) {
    case 'eth_requestAccounts':
    case 'eth_accounts':
      return address ? [address] : [];
    case 'eth_chainId':
      return chainIdOf(exchange.status?.vault?.chain_id ?? 1);
    case 'eth_getCode':
      return '0x';
    case 'personal_sign':
      checkLogin(first);
      return (await keyFor(second)).signText(first);
    case 'eth_signTypedData_v4': {
      const typed = checked(second);
      if (exchange.status?.play && address && address.toLowerCase() !== first.toLowerCase())
        throw new Error(msg('Only the passkey or browser with which you first joined can approve an agent.'));
      return (await keyFor(first)).signData(typed);
    }
    default:
      throw new Error(msg('This wallet cannot pay for gas. For this step, open your recovery words in a wallet app.'));
  }
}

/** Answers for the wallet of 32 secret bytes. */
export async function answerWithSecret(call: WalletCall, secret: Uint8Array): Promise<unknown> {
  const key = await keyOf(secret);
  return answer(call, key.address, async () => key);
}
