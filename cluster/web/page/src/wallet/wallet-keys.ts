// From a passkey's secret to an ordinary Ethereum key. No constant here may ever change: money depends on each.
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { HDKey } from '@scure/bip32';
import { entropyToMnemonic, mnemonicToSeed, mnemonicToSeedWebcrypto } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import { addr, eip191Signer, signTyped } from 'micro-eth-signer';

const PURPOSE = 'quorumbook recovery words 1';
const ENTROPY_BYTES = 16; // twelve words
const PATH = "m/44'/60'/0'/0/0"; // the first account of every Ethereum wallet

export interface Key {
  address: string;
  words: string[];
  signText(hex: string): string;
  signData(typed: object): string;
}

// The browser's own code is faster, but it is missing on plain http.
const seedOf = globalThis.crypto.subtle ? mnemonicToSeedWebcrypto : mnemonicToSeed;

export async function keyOf(secret: Uint8Array): Promise<Key> {
  const words = entropyToMnemonic(hkdf(sha256, secret, undefined, utf8ToBytes(PURPOSE), ENTROPY_BYTES), wordlist);
  const key = HDKey.fromMasterSeed(await seedOf(words)).derive(PATH).privateKey!;
  return {
    address: addr.fromPrivateKey(key),
    words: words.split(' '),
    signText: (hex) => eip191Signer.sign(hexToBytes(hex.slice(2)), key),
    signData: (typed) => signTyped(typed as Parameters<typeof signTyped>[0], key),
  };
}

export const checksummed = (address: string): string => addr.addChecksum(address);

/** Whether a text is an address, with a correct checksum if it has one. */
export const isAddress = (text: string): boolean => /^0x[0-9a-fA-F]{40}$/.test(text) && addr.isValid(text);
