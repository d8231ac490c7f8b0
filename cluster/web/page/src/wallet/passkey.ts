// A wallet whose key comes from a passkey (WebAuthn's extension PRF). The key is stored nowhere.
import { msg, str } from '@lit/localize';
import { now } from '../state/clock';
import { answer } from './key-wallet';
import { shortAddress } from '../text/numbers';
import { site } from '../frame/site';
import { stored } from '../state/storage';
import { fromHex, toHex, type WalletCall } from './wallet';
import { type Key, keyOf } from './wallet-keys';

const PRF = { prf: { eval: { first: new TextEncoder().encode('quorumbook wallet 1') } } }; // never change it
const ALGORITHMS = [-7, -8, -257]; // ES256, Ed25519, RS256
/** One touch is enough for the login and the approval that follows it. */
const KEPT_MS = 60_000;

/** This device or its password manager has passkeys that cannot hold a wallet. */
export class Unsupported extends Error {
  readonly code = 'passkey_unsupported';

  constructor() {
    super(msg('This device’s passkeys cannot hold a wallet. Use a newer phone or browser, or a wallet app.'));
  }
}

let kept: Key | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
let untried: PublicKeyCredential | undefined; // it is made, but its first use was not confirmed
let isNew = false; // `kept` is of a passkey that has not logged in yet

const random = (): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(32));

function explain(error: unknown): never {
  const { name } = error as DOMException;
  if (name === 'NotAllowedError' || name === 'AbortError')
    throw new Error(msg('The passkey was not confirmed. Nothing has changed.'));
  throw ['NotSupportedError', 'ConstraintError', 'UnknownError'].includes(name) ? new Unsupported() : error;
}

function secretOf(passkey: PublicKeyCredential): Uint8Array | undefined {
  // Some password managers return an array, and not a buffer.
  const secret = new Uint8Array((passkey.getClientExtensionResults().prf?.results?.first ?? []) as ArrayBuffer);
  return secret.length === 32 ? secret : undefined;
}

/** Asks for a touch. Without an `id`, the person chooses among the passkeys of this site. */
async function touch(id?: BufferSource): Promise<PublicKeyCredential> {
  const publicKey: PublicKeyCredentialRequestOptions = {
    challenge: random(), // nobody checks the passkey's own signature
    allowCredentials: id ? [{ type: 'public-key', id }] : [],
    userVerification: 'required', // without it, a security key returns another secret
    extensions: PRF,
  };
  return (await navigator.credentials.get({ publicKey }).catch(explain)) as PublicKeyCredential;
}

async function keyFrom(passkey: PublicKeyCredential): Promise<Key> {
  const secret = secretOf(passkey);
  if (!secret) throw new Unsupported();
  return keyOf(secret);
}

/** Makes a passkey the wallet of this browser. */
async function choose(passkey: PublicKeyCredential): Promise<void> {
  kept = await keyFrom(passkey);
  stored.passkey = toHex(new Uint8Array(passkey.rawId));
  stored.passkeyAddress = kept.address;
  clearTimeout(timer);
  timer = setTimeout(() => (kept = undefined), KEPT_MS);
}

async function make(): Promise<PublicKeyCredential> {
  const name = `${site.name}, ${new Date(now()).toLocaleString()}`;
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: random(),
    rp: { name: site.name },
    // With the ID of an earlier passkey, the device would overwrite that one, and its money would be lost.
    user: { id: random(), name, displayName: name },
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    extensions: PRF,
  };
  return (await navigator.credentials.create({ publicKey }).catch(explain)) as PublicKeyCredential;
}

/** Makes a new passkey, and so a new wallet. The next login uses it. */
export async function createPasskey(): Promise<void> {
  const made = (untried ??= await make());
  try {
    if (made.getClientExtensionResults().prf?.enabled === false) throw new Unsupported();
    // Only a use shows what later logins get: some devices then give no secret, or another one.
    await choose(await touch(made.rawId));
  } catch (error) {
    if (error instanceof Unsupported) untried = undefined; // the user may choose another password manager
    throw error;
  }
  untried = undefined;
  isNew = true;
}

/** Returns the key of `owner`, always after a new touch. */
export async function unlock(owner: string): Promise<Key> {
  const key = await keyFrom(await touch(stored.passkey ? fromHex(stored.passkey) : undefined));
  if (key.address.toLowerCase() !== owner.toLowerCase())
    throw new Error(msg(str`This passkey is not that of wallet ${shortAddress(owner)}. Log out, then log in again.`));
  return key;
}

const recent = async (owner: string): Promise<Key> =>
  kept?.address.toLowerCase() === owner.toLowerCase() ? kept : unlock(owner);

async function connect(): Promise<void> {
  if (!isNew || !kept) await choose(await touch());
  isNew = false;
}

/** Answers as a browser's wallet does. */
export async function request(call: WalletCall): Promise<unknown> {
  if (call.method === 'eth_requestAccounts') await connect();
  return answer(call, stored.passkeyAddress, recent);
}
