// Under trading rules 1 and 2, the page kept a key for withdrawals in the browser.
const DATABASE = 'quorumbook';

/** Deletes the keys of this browser. Such a key may also trade, without a budget. */
export function forgetWithdrawalKeys(): void {
  try {
    indexedDB.deleteDatabase(DATABASE);
  } catch {
    // Storage is blocked, so there are none.
  }
}
