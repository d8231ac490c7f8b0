// From a wallet with USDC to an API key that trades. It stores nothing: the chain and the exchange know what is done.
import { ApiError } from './errors.js';
import { pause } from './pause.js';
import { sha256 } from './platform.js';
import { isApprovalAsAsked, isPaymentAsAsked, isSameHex } from './signed-terms.js';
import type { ApiKey } from './signing.js';
import type { Answer, Input, Method, Path, Schemas } from './types.js';
import { addressOfSigner, type Connection, failure, logIn, notAsAsked, type Signer } from './wallet-login.js';

export interface Onboarding {
  signer: Signer;
  /** USDC that the wallet holds, such as `'25'`. Leave it out for a wallet that has an account. */
  deposit?: string;
  /** A wallet pays once for each name, whatever the amount is. Use a new one to top up. Default: `'first'`. */
  depositId?: string;
  /** The most that the user's orders may cost in a day. */
  budget: string;
  /** How long the approval lasts. Default: 90. */
  days?: number;
  /** Whether the approval lets the server ask for withdrawals to the wallet. Default: true. */
  mayWithdraw?: boolean;
  /** Signs these limits even if the account has an approval. Set it only when the user asks for that. */
  replaceApproval?: boolean;
  /** The version of the exchange's terms that the user has read and accepted. */
  acceptTerms?: string;
  /** By default the key reads and trades, and ends with the approval. */
  key?: Omit<Schemas['KeyRequest'], 'slot'>;
  /** The vault's address. With it, not even a server that lies about its vault gets a signature for another. */
  vault?: string;
  signal?: AbortSignal;
}

export interface Onboarded {
  address: string;
  account: number;
  key: ApiKey;
  approval: Schemas['Approval'];
  /** `transaction` can be null, as when another call has paid this `depositId`. So keep no books by it. */
  deposit: { transaction: string | null } | null;
}

type Vault = Schemas['VaultView'];
type Fields = Record<string, unknown>;

const OPENING = 'a deposit of USDC opens an account, and with play money POST /v1/play/join does';
const REPLACING = 'if the user wants a new one, set replaceApproval';
const DAY_MS = 86_400_000;
/** A signed deposit expires after ten minutes. */
const RELAY_MS = 11 * 60_000;
/** Beyond twice the time that the exchange names for a deposit. */
const CREDIT_MS = 2 * 60_000;
/** An approval that ends so soon would end before its key is used. */
const LAST_MS = 60_000;
const FIRST_PAUSE_MS = 250;
const LONGEST_PAUSE_MS = 10_000;

export async function onboard(connection: Connection, terms: Onboarding): Promise<Onboarded> {
  const wallet = new Wallet(connection, terms);
  const hadAccount = await wallet.logIn();
  try {
    if (!hadAccount && terms.deposit === undefined)
      throw failure('rejected', 'account_missing', `this wallet has no account yet: ${OPENING}`);
    if (terms.acceptTerms !== undefined) await wallet.acceptTerms(terms.acceptTerms);
    const kept = hadAccount && !terms.replaceApproval ? await wallet.keptApproval() : undefined;
    const deposit = terms.deposit === undefined ? null : await wallet.deposit(terms.deposit, hadAccount);
    const approval = kept ?? (await wallet.approve());
    return {
      address: wallet.address,
      account: approval.account,
      key: await wallet.newKey(approval),
      approval,
      deposit,
    };
  } catch (error) {
    // `rejected` and `refused` would say that no money has moved.
    throw error instanceof ApiError && wallet.mayHavePaid ? error.as('unknown') : error;
  } finally {
    await wallet.logOut();
  }
}

class Wallet {
  readonly address: string;
  mayHavePaid = false;
  readonly #connection: Connection;
  readonly #terms: Onboarding;
  #login: Record<string, string> = {};

  constructor(connection: Connection, terms: Onboarding) {
    const { signer, deposit, depositId, budget, days = 1 } = terms;
    const address = addressOfSigner(signer);
    // A mistake that only the server found would come after the deposit.
    for (const amount of [budget, deposit ?? '1'])
      if (typeof amount !== 'string' || !/^\d{1,12}(\.\d{1,6})?$/.test(amount))
        throw new TypeError("budget and deposit are texts with up to six decimals, such as '25.50'");
    if (!(days > 0 && days <= 3_660)) throw new TypeError('days is a number above 0, and up to 3,660');
    if (depositId !== undefined && (typeof depositId !== 'string' || deposit === undefined))
      throw new TypeError('depositId is a text, and needs a deposit');
    [this.address, this.#connection, this.#terms] = [address, connection, terms];
  }

  /** Returns whether the wallet has an account. */
  async logIn(): Promise<boolean> {
    const { headers, hasAccount } = await logIn(this.#connection, this.#terms.signer);
    this.#login = headers;
    return hasAccount;
  }

  /** A login that cannot be ended now expires by itself, and nobody has its token. */
  async logOut(): Promise<void> {
    await this.#ask('post', '/v1/logout').catch(() => undefined);
  }

  async acceptTerms(version: string): Promise<void> {
    await this.#ask('post', '/v1/terms', { version });
  }

  /** Returns once the exchange has credited the deposit. */
  async deposit(amount: string, hadAccount: boolean): Promise<NonNullable<Onboarded['deposit']>> {
    const { vault } = await this.#ask('get', '/v1/status');
    if (!vault) throw failure('rejected', 'vault_missing', `this exchange has no vault: ${OPENING}`);
    if (this.#terms.vault && !isSameHex(vault.address, this.#terms.vault)) throw notAsAsked('vault');
    const { entry, transaction } = await this.#pay(vault, amount);
    const isCredited = async (): Promise<boolean> =>
      (hadAccount || (await this.#ask('get', '/v1/session')).account !== null) &&
      (await this.#ask('get', '/v1/wallet')).booked_entry >= entry!;
    await this.#until(isCredited, 2_000 * vault.deposit_seconds + CREDIT_MS);
    return { transaction };
  }

  /** Returns the approval of slot 0, if there is one. The user may have lowered or ended it, so it is not replaced. */
  async keptApproval(): Promise<Schemas['Approval'] | undefined> {
    const { budget, mayWithdraw = true } = this.#terms;
    const [{ data }, { time }] = await Promise.all([this.#ask('get', '/v1/approvals'), this.#ask('get', '/v1/time')]);
    const known = data.find((one) => one.slot === 0);
    if (!known) return undefined;
    if (known.state !== 'active' || known.expires_at <= time + LAST_MS)
      throw failure('rejected', 'approval_ended', `the approval has ended: ${REPLACING}`);
    const isWider =
      Number(known.budget) > Number(budget) ||
      1_000 * known.period_seconds < DAY_MS ||
      (known.may_withdraw && !mayWithdraw);
    if (isWider) throw failure('rejected', 'approval_wider', `the approval allows more than these terms: ${REPLACING}`);
    return known;
  }

  /** Signs the approval of slot 0, and returns it. */
  async approve(): Promise<Schemas['Approval']> {
    const { signer, budget, days = 90, mayWithdraw = true } = this.#terms;
    const { time } = await this.#ask('get', '/v1/time');
    // The server's time could make an approval last longer than was asked for, and a wrong clock only shorter.
    const expires_at = Math.min(time, Date.now()) + Math.round(days * DAY_MS);
    const asked = { budget, may_withdraw: mayWithdraw, expires_at };
    const { approval, typed_data: typed } = await this.#ask('post', '/v1/approvals/prepare', asked);
    const isOurs = !this.#terms.vault || isSameHex((typed.domain as Fields).verifyingContract, this.#terms.vault);
    if (!isOurs || !isApprovalAsAsked(typed, asked)) throw notAsAsked('approval');
    return this.#ask('post', '/v1/approvals', { approval, signature: await signer.signTypedData(typed) });
  }

  async newKey(approval: Schemas['Approval']): Promise<ApiKey> {
    const { scopes = ['read', 'trade'], expires_at = approval.expires_at, ...others } = this.#terms.key ?? {};
    const terms: Schemas['KeyRequest'] = { ...others, scopes, expires_at };
    const { key, secret } = await this.#ask('post', '/v1/api-keys', terms);
    return { id: key.id, secret };
  }

  /** Returns once the deposit is in a block, whichever call has paid it. */
  async #pay(vault: Vault, amount: string): Promise<Pick<Schemas['Relay'], 'entry' | 'transaction'>> {
    // USDC takes a nonce once, so no number of signatures can pay it twice.
    const nonce = `0x${sha256(`Quorumbook deposit ${vault.address.toLowerCase()} ${this.#terms.depositId ?? 'first'}`)}`;
    const prepared = await this.#ask('post', '/v1/relays/prepare', { amount, nonce });
    const { authorization, typed_data: typed, paid_entry: entry } = prepared;
    this.mayHavePaid = entry !== undefined;
    if (entry !== undefined) return { entry, transaction: null };
    const isAsAsked =
      isPaymentAsAsked(typed, { amount, to: vault.address, isDeposit: true }) &&
      isSameHex((typed.message as Fields).nonce, nonce) &&
      Number((typed.domain as Fields).chainId) === vault.chain_id;
    if (!isAsAsked) throw notAsAsked('deposit');
    const signature = await this.#terms.signer.signTypedData(typed);
    const relay = await this.#until(async () => {
      const found = await this.#ask('post', '/v1/relays', { authorization, signature }).catch((error: unknown) => {
        this.mayHavePaid ||= error instanceof ApiError && error.status === 'unknown';
        throw error;
      });
      this.mayHavePaid = found.state !== 'failed';
      return (found.state === 'done' || found.state === 'failed') && found;
    }, RELAY_MS);
    if (relay.state === 'failed') throw failure('rejected', relay.code!, relay.message!);
    return relay;
  }

  /** Asks until there is a result, also through an outage. */
  async #until<T>(look: () => Promise<T | false>, limitMs: number): Promise<T> {
    const began = performance.now();
    for (;;) {
      let cause: ApiError | undefined;
      try {
        const found = await look();
        if (found) return found;
      } catch (error) {
        if (!(error instanceof ApiError) || error.status === 'rejected') throw error;
        cause = error;
      }
      const waited = performance.now() - began;
      if (waited > limitMs)
        throw failure('unknown', 'deposit_pending', 'the deposit is not credited yet: call onboard again', cause);
      const pauseMs = Math.min(LONGEST_PAUSE_MS, Math.max(FIRST_PAUSE_MS, waited / 4));
      await pause(Math.max(pauseMs, cause?.retryAfterMs ?? 0), this.#terms.signal);
    }
  }

  #ask<M extends Method, P extends Path<M>>(
    method: M,
    path: P,
    body?: Input<M, P>['body' & keyof Input<M, P>],
  ): Promise<Answer<M, P>> {
    return this.#connection.send(method.toUpperCase(), path, body, this.#login) as Promise<Answer<M, P>>;
  }
}
