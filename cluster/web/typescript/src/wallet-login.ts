// A wallet's login without a cookie. Only it may withdraw, approve and manage keys.
import { ApiError, type Status } from './errors.js';
import { isSameHex } from './signed-terms.js';
import type { Answer } from './types.js';

/** An account or a wallet client of viem fits as it is. The typed data is that of `eth_signTypedData_v4`. */
export type Signer = ({ address: string } | { account: { address: string } | undefined }) & {
  signTypedData(typedData: any): Promise<string>;
  /** Gets `{ message }`. Only a backend can log in without it, because wallets check the site only in a text. */
  signMessage?(text: any): Promise<string>;
};

/** What `Client` lends to it. */
export interface Connection {
  send(method: string, path: string, body: unknown, login: Record<string, string>): Promise<unknown>;
  /** Which the text of the login must name. */
  origin: string;
  isBackend: boolean;
}

export function addressOfSigner(signer: Signer): string {
  const address = 'address' in signer ? signer.address : signer.account?.address;
  if (!address) throw new TypeError('signer needs an address or an account');
  return address;
}

/** Returns the headers of the new login, and whether the wallet has an account. */
export async function logIn(
  { send, origin, isBackend }: Connection,
  signer: Signer,
): Promise<{ headers: Record<string, string>; hasAccount: boolean }> {
  const address = addressOfSigner(signer);
  if (!isBackend && !signer.signMessage)
    throw new TypeError('without a backendToken, the signer also needs signMessage');
  const { message } = (await send('POST', '/v1/login/challenge', { address }, {})) as Answer<
    'post',
    '/v1/login/challenge'
  >;
  const [first, named] = message.split('\n');
  const isForUs = first === `${new URL(origin).host} wants you to sign in with your Ethereum account:`;
  if (!isForUs || !isSameHex(named, address)) throw notAsAsked('login');
  const signed = isBackend ? 'typed_data' : 'text';
  const signature = await (isBackend ? signer.signTypedData(typedLogin(message)) : signer.signMessage!({ message }));
  const body = { message, signature, signed, cookie: false };
  const session = (await send('POST', '/v1/login', body, {})) as Answer<'post', '/v1/login'>;
  const headers = { 'X-Login-Token': session.token!, 'X-CSRF-Token': session.csrf_token! };
  return { headers, hasAccount: session.account !== null };
}

/** It is made here, so that a login can be nothing else. */
const typedLogin = (message: string): object => ({
  types: {
    EIP712Domain: [
      { name: 'name', type: 'string' },
      { name: 'version', type: 'string' },
    ],
    Login: [{ name: 'message', type: 'string' }],
  },
  primaryType: 'Login',
  domain: { name: 'Quorumbook login', version: '1' },
  message: { message },
});

export const failure = (status: Status, code: string, message: string, cause?: unknown): ApiError =>
  new ApiError({ status, code, message }, undefined, cause);

export const notAsAsked = (what: string): ApiError =>
  failure('rejected', 'not_as_asked', `the server names another ${what} than yours, so it was not signed`);
