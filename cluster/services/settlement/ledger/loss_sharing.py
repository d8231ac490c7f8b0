"""Divides the cash that is left after a theft among its owners."""

from collections import Counter

from quorumbook.cluster.services.settlement.ledger.ledger import FEE_ACCOUNT


def divide_cash(
    available: int, owed: Counter[int], received: Counter[int], excluded: Counter[int]
) -> tuple[int, Counter[int]]:
    """Return how much is missing, and each account's cash. All are in micro-USDC.

    `excluded` is a part of what is owed. It gets only what is left when all else is paid.
    """
    first = owed - excluded
    missing = (first - received).total() - available
    if missing >= 0:
        return missing, share(available, first, received)
    cash = first - received
    return 0, cash + share(-missing, owed - received - cash, Counter())


def share(available: int, owed: Counter[int], received: Counter[int]) -> Counter[int]:
    """Divide cash so that each account ends with the same fraction of what it is owed.

    What an account has `received` already counts, and one that has received more gets nothing.
    If there is more than is owed, the fee account gets the rest.
    """
    cash = owed - received
    if available < cash.total():
        accounts = set(cash)
        while True:
            total = sum(owed[account] for account in accounts)
            pot = available + sum(received[account] for account in accounts)
            overpaid = {one for one in accounts if received[one] * total > owed[one] * pot}
            if not overpaid:
                break
            accounts -= overpaid
        # Rounds down.
        cash = Counter({one: owed[one] * pot // total - received[one] for one in accounts})
    cash[FEE_ACCOUNT] += available - cash.total()
    return cash
