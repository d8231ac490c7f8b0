// A vault of version 3, through a wallet. The page can encode only the calls that build.mjs lists: none is a token's.
import { keccak_256 } from '@noble/hashes/sha3.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { createContract, type ParsedABI } from 'micro-eth-signer/abi.js';
import { networkName, type Place } from './place';
import { ask, type Provider, Trouble } from './wallet';
import { msg, str } from './words';

/** A contract's code with zeros where its constructor writes. */
interface Code {
  digest: string;
  immutables: number[];
}

/** From contracts/artifacts, which build.mjs fills in. Arguments and results have no names, so they are lists. */
declare const CONTRACT: {
  abi: ParsedABI;
  errors: Record<string, string>;
  queuedTopic: string;
  proposedTopic: string;
  revisions: { vault: Code; extension: Code }[];
};

/** Circle's, by chain. The same code with another token would show amounts that are worth nothing. */
const USDC: Record<number, string> = {
  42_161: '0xaf88d065e77c8cc2239327c5edb3a432268e5831',
  421_614: '0x75faf114eafb1bdbe2f0316df893fd58ce46aa4d',
};
const functions = createContract(CONTRACT.abi);
export const QUEUED_TOPIC = CONTRACT.queuedTopic;
export const PROPOSED_TOPIC = CONTRACT.proposedTopic;

export const bytesOf = (hex: string): Uint8Array => hexToBytes(hex.slice(2));
export const hexOf = (bytes: Uint8Array): string => `0x${bytesToHex(bytes)}`;

export const encode = (name: string, ...values: unknown[]): Uint8Array =>
  functions[name]!.encodeInput(values.length === 1 ? values[0] : values);

export const decode = <T>(name: string, hex: string): T => functions[name]!.decodeOutput(bytesOf(hex)) as T;

function isCode(hex: string, { digest, immutables }: Code): boolean {
  const code = bytesOf(hex);
  for (const start of immutables) code.fill(0, start, start + 32);
  return hexOf(keccak_256(code)) === digest;
}

/** The name of the vault's error. Each wallet puts its data somewhere else. */
export function refusalIn(error: unknown): string | undefined {
  const text = `${(error as Error | undefined)?.message} ${JSON.stringify(error)}`;
  return Object.entries(CONTRACT.errors).find(([selector]) => text.includes(selector))?.[1];
}

export class Vault {
  /** From 1. Only since revision 2 does the vault keep an even split from overruling a price that waits. */
  revision = 0;

  constructor(
    readonly provider: Provider,
    readonly place: Place,
  ) {}

  /** Since revision 3, open markets have fallback prices, and the vault stores its signers' proposals. */
  get hasFallbackPrices(): boolean {
    return this.revision >= 3;
  }

  /** Fails unless both parts of the vault have the code of a release. */
  async checkCode(): Promise<void> {
    const codeAt = (address: string): Promise<string> => ask(this.provider, 'eth_getCode', address, 'latest');
    const code = await codeAt(this.place.vault);
    if (code === '0x')
      throw new Trouble(str`${networkName(this.place.chain)} has no vault at this address. Check your link.`);
    const at = CONTRACT.revisions.findIndex(({ vault }) => isCode(code, vault));
    const token = USDC[this.place.chain];
    if (
      at < 0 ||
      !isCode(await codeAt(await this.read<string>('extension')), CONTRACT.revisions[at]!.extension) ||
      (token && (await this.read<string>('usdc')).toLowerCase() !== token)
    )
      throw new Trouble(
        msg(
          'This page does not know the contract at this address, and sends it nothing. Check your link. Vaults of versions 1 and 2 need the command line.',
        ),
      );
    this.revision = at + 1;
  }

  async read<T = bigint>(name: string, ...values: unknown[]): Promise<T> {
    const call = { to: this.place.vault, data: hexOf(encode(name, ...values)) };
    return decode<T>(name, await ask(this.provider, 'eth_call', call, 'latest'));
  }

  /** Returns the vault's reason if it would refuse a call now. */
  async refusal(name: string, ...values: unknown[]): Promise<string | undefined> {
    try {
      await ask(this.provider, 'eth_call', { to: this.place.vault, data: hexOf(encode(name, ...values)) }, 'latest');
      return undefined;
    } catch (error) {
      const reason = refusalIn(error);
      if (!reason) throw error;
      return reason;
    }
  }

  async blockNumber(): Promise<bigint> {
    return BigInt(await ask<string>(this.provider, 'eth_blockNumber'));
  }

  /** The chain's time, in seconds. The device's clock may be wrong. */
  async now(): Promise<bigint> {
    return BigInt((await ask<{ timestamp: string }>(this.provider, 'eth_getBlockByNumber', 'latest', false)).timestamp);
  }
}
