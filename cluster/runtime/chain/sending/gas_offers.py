"""Decides what a sender offers for gas, within its limit on fees and its balance of ETH."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from quorumbook.cluster.runtime.chain.sending.transactions import Transaction
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, GasTooExpensiveError
from quorumbook.contracts.gas_price import GasPrice, usual_offer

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
    reserve: Reserve


def outbidding(usual: Attempt, last: Attempt | None, terms: Terms) -> Attempt:
    """Return an attempt that offers more than the last one with its nonce.

    An offer at the limit of fees or of the ETH is repeated, because nodes may have dropped it.
    """
    for offer in (last.offer.raised(), last.offer) if last else ():
        attempt = usual._replace(offer=GasPrice(*map(max, usual.offer, offer, strict=True)))
        can_pay = attempt.cost + attempt.transaction.value <= terms.balance
        if offer.fee <= terms.fee_max and can_pay:
            return attempt
    return usual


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


def repriced(last: Attempt, terms: Terms, base_fee: int, gas: int, least_gas: int) -> Attempt:
    """Return the same attempt, unless it has become too cheap and the limits allow more."""
    if base_fee <= last.offer.fee and least_gas <= last.gas:
        return last
    usual, _ = usual_offer(base_fee, 0, terms.fee_max)
    offer = GasPrice(*map(max, usual, last.offer.raised(), strict=True))
    offer = offer._replace(fee=min(offer.fee, max(base_fee, terms.fee_max)))
    attempt = last._replace(gas=gas, least_gas=least_gas, offer=offer)
    with suppress(ChainError):
        if offer.tip <= offer.fee and affordable([attempt], terms):
            return attempt
    return last


def _ether(wei: int) -> str:
    return f"{wei // 10**18}.{wei % 10**18:018d}"
