// Checks that typed data from the server says what was asked for, before a signer that shows nothing signs it.
// The trading page uses this too, so it imports nothing.

type Fields = Record<string, unknown>;

const DAY_SECONDS = 86_400;

export const isSameHex = (one: unknown, other: string): boolean => String(one).toLowerCase() === other.toLowerCase();

/** Whether it is a deposit or a transfer of USDC with this amount and recipient. */
export function isPaymentAsAsked(typed: Fields, asked: { amount: string; to: string; isDeposit: boolean }): boolean {
  const message = typed.message as Fields;
  const [whole, part = ''] = asked.amount.split('.');
  return (
    typed.primaryType === (asked.isDeposit ? 'ReceiveWithAuthorization' : 'TransferWithAuthorization') &&
    isSameHex(message.to, asked.to) &&
    message.value === String(BigInt(whole + part.padEnd(6, '0')))
  );
}

/** Whether it is an approval that allows no more than this body of `POST /v1/approvals/prepare`. */
export function isApprovalAsAsked(
  typed: Fields,
  asked: { budget?: string; expires_at?: number; slot?: number | 'new'; deposit?: string; may_withdraw?: boolean },
): boolean {
  const message = typed.message as Fields;
  return (
    typed.primaryType === 'Approval' &&
    message.account === 0 &&
    (asked.slot === 'new' ? Number(message.slot) > 0 : message.slot === (asked.slot ?? 0)) &&
    (asked.may_withdraw !== false || message.rights === 'trade') &&
    // No budget limits what is lost of a subaccount.
    message.ownSubaccount === (asked.deposit !== undefined) &&
    Number(message.moveToSubaccountUsdc) === Number(asked.deposit ?? 0) &&
    Number(message.budgetUsdc) === Number(asked.budget) &&
    Number(message.periodSeconds) >= DAY_SECONDS &&
    Math.abs(Number(message.expiry) / 1e6 - Number(asked.expires_at)) < 1_000
  );
}
