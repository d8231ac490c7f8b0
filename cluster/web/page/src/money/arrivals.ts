// Deposits that the exchange has not booked yet. The browser's storage has them, so every screen can show them.
import { msg, str } from '@lit/localize';
import { exchange } from '../state/exchange';
import { listIn, stored } from '../state/storage';
import { dollarsDown } from '../text/numbers';
import { currentWallet } from '../wallet/wallet';
import type { Payment } from './relays';
import { areOnChain, noteBooked, unbooked, unconfirmed } from './transfers';

/** Those that the relayer sends. Its own code is loaded on demand. */
export const relayedDeposits = (): Payment[] =>
  listIn<Payment>(stored[`payments ${exchange.session?.address}`]).filter(({ to }) => !to);

export const pendingDeposits = (): number =>
  [...unbooked(), ...relayedDeposits()].reduce((sum, { amount }) => sum + Number(amount), 0);

/** Forgets the wallet's own deposits up to an entry of the vault's inbox. Returns what to tell the user, if anything. */
export async function noteArrivals(booked: number): Promise<string> {
  if (!unbooked().some(({ entry }) => entry <= booked)) return '';
  if (!exchange.session?.account) await exchange.checkLogin();
  if (!exchange.session?.account) return '';
  const wallet = currentWallet();
  const isSure = wallet && (await areOnChain(wallet, booked));
  const sum = noteBooked(booked);
  if (!sum) return ''; // another part of the page was faster
  return isSure ? msg(str`${dollarsDown(sum)} is in your cash.`) : unconfirmed(dollarsDown(sum));
}
