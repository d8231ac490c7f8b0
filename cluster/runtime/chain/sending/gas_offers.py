"""Decides what a sender offers for gas, within its limit on fees and its balance of ETH."""

from collections.abc import Callable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from contextlib import suppress
from typing import NamedTuple

from quorumbook.cluster.runtime.chain.sending.gas_price import GasPrice, next_bid, usual_offer
from quorumbook.cluster.runtime.chain.sending.transactions import Transaction
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, GasTooExpensiveError

Reserve = Callable[[Mapping[int, int]], int]
"""Gets the highest costs in wei by nonce; returns how many may be sent, or raises for none."""


class InsufficientGasFundsError(ChainError):
    """An account cannot pay for the gas of its transaction."""

    def __init__(self, address: str, balance: int, cost: int) -> None:
        """Store the account, its balance and the cost; both amounts are in wei."""
        super().__init__(
            f"{address} has {_ether(balance)} ETH and the gas may cost {_ether(cost)}: send it some"
        )


class Attempt(NamedTuple):
    """A transaction with the nonce, gas limit and gas price with which it will be signed."""

    nonce: int
    transaction: Transaction
    gas: int
    least_gas: int
    offer: GasPrice

    @property
    def cost(self) -> int:
        """The most that its gas can cost, in wei."""
        return self.gas * self.offer.fee


class Terms(NamedTuple):
    """What limits the transactions of one call of `Sender.send`."""

    address: str
    balance: int
    fee_max: int
    tip_max: int
    demanded_tip_max: int
    """A node that calls an offer too low gets no higher tip."""
    reserve: Reserve


def spare_for_gas(attempts: Sequence[Attempt], balance: int) -> int:
    """Return what each unit of gas may cost more, so that half of the remaining ETH stays.

    The guardian, for one, must still be able to pay for what follows a pause.
    """
    left = balance - sum(one.cost + one.transaction.value for one in attempts)
    return max(0, left) // (2 * max(1, sum(one.gas for one in attempts)))


def outbidding(
    usual: Sequence[Attempt], earlier: Mapping[int, Attempt], waited: AbstractSet[int], terms: Terms
) -> list[Attempt]:
    """Return the first attempts that can be paid for, with more for the nonces that have `waited`.

    An offer at a limit is repeated, because nodes may have dropped it. Raises ChainError.
    """

    def changed(one: Attempt, bidding: AbstractSet[int]) -> Attempt:
        if (last := earlier.get(one.nonce)) is None:
            return one
        change = _bid if one.nonce in bidding else _repeated
        return one._replace(offer=change(one.offer, last.offer, terms))

    if any(one.nonce in earlier for one in usual):
        for bidding in (waited, frozenset[int]()):
            with suppress(ChainError):
                if allowed := affordable([changed(one, bidding) for one in usual], terms):
                    return allowed
    return affordable(usual, terms)


def affordable(attempts: Sequence[Attempt], terms: Terms) -> list[Attempt]:
    """Return the first attempts that can be paid for. Raises ChainError if none can."""
    allowed: list[Attempt] = []
    cost = 0
    for one in attempts:
        if one.offer.fee > terms.fee_max:
            raise GasTooExpensiveError(
                f"a unit of gas costs {one.offer.fee} wei, and {terms.fee_max} is the most to "
                "be offered"
            )
        cost += one.cost + one.transaction.value
        if cost > terms.balance and not allowed:
            raise InsufficientGasFundsError(terms.address, terms.balance, cost)
        if cost <= terms.balance:
            allowed.append(one)
    return allowed[: terms.reserve({one.nonce: one.cost for one in allowed})]


def repriced(last: Attempt, now: Attempt, terms: Terms, base_fee: int, *, bids: bool) -> Attempt:
    """Return what to send again: the same, unless it is too cheap and the limits allow more.

    `now` has the gas that it needs now. With `bids`, others are taken to offer a higher tip.
    """
    usual = usual_offer(base_fee, 0, terms.fee_max)
    offers = [_bid(usual, last.offer, terms)] if bids and last.offer.tip < terms.tip_max else []
    if base_fee + last.offer.tip > last.offer.fee or now.least_gas > last.gas:
        offers.append(_replacing(usual, last.offer, last.offer.raised().tip, terms))
    for offer in offers:
        with suppress(ChainError):
            if base_fee <= offer.fee and affordable([now._replace(offer=offer)], terms):
                return now._replace(offer=offer)
    return last


def demanded(refused: Attempt, terms: Terms) -> Attempt:
    """Return the attempt that follows one which a node has called too cheap. Raises ChainError."""
    fee, tip = refused.offer.raised()
    tip = max(refused.offer.tip, min(tip, terms.demanded_tip_max))
    attempt = refused._replace(offer=GasPrice(fee, tip))
    affordable([attempt], terms)
    return attempt


def _bid(usual: GasPrice, last: GasPrice, terms: Terms) -> GasPrice:
    if last.tip >= terms.tip_max:
        return _repeated(usual, last, terms)
    return _replacing(usual, last, next_bid(last.tip), terms)


def _repeated(usual: GasPrice, last: GasPrice, terms: Terms) -> GasPrice:
    tip = max(usual.tip, min(last.tip, terms.tip_max))
    return GasPrice(max(usual.fee, last.fee), tip)


def _replacing(usual: GasPrice, last: GasPrice, tip: int, terms: Terms) -> GasPrice:
    tip = max(usual.tip, min(tip, terms.tip_max))
    fee = max(usual.with_tip(tip).fee, last.with_tip(tip).fee, last.raised().fee)
    fee = max(usual.fee, min(fee, terms.fee_max))
    return GasPrice(fee, min(tip, fee))


def _ether(wei: int) -> str:
    return f"{wei // 10**18}.{wei % 10**18:018d}"
