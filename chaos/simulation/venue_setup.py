"""The operator's first commands: accounts, deposits, markets, and sometimes a vault."""

from collections.abc import Iterable, Sequence
from random import Random

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.setting import stopper_key, trader_key
from quorumbook.chaos.workloads.lifecycle import write_side_stage
from quorumbook.chaos.workloads.vaults import address_of, bind_vault
from quorumbook.node.domain import commands, terms, withdrawal_terms
from quorumbook.node.domain.command_senders import COMMAND_SINCE
from quorumbook.node.protocol.command_frames import CommandFrames

CALLED = 0.3
"""Share of runs in which the first market opens with an auction."""


def write_accounts(
    frames: CommandFrames,
    random: Random,
    traders: int,
    replicas: Sequence[SigningKey],
    code: tuple[int, int],
) -> None:
    """Open the traders' accounts with some money.

    With keys of `replicas`, a vault is bound, whose version and revision are `code`. Deposits then
    come only through it, and those of the operator are rejected.
    """
    for number in range(1, traders + 1):
        mode = random.choice((terms.NET, terms.NET, terms.HOLD))
        frames.account_open(mode, address_of(number), bytes(trader_key(number).verify_key))
        if number == 1 and replicas:
            bind_vault(frames, [bytes(key.verify_key) for key in replicas], code)
        frames.deposit(number, random.choice((2_000_000, 60_000_000, 60_000_000)), number)
        frames.order_group_set(number, 1, 6)


def write_protection(
    frames: CommandFrames,
    operators: Sequence[SigningKey],
    replicas: Sequence[SigningKey],
    code: tuple[int, int],
) -> None:
    """Bind a vault and grant the keys that protection needs. Accounts come with deposits."""
    bind_vault(frames, [bytes(key.verify_key) for key in replicas], code)
    for key in operators:
        frames.key_grant(terms.OPERATOR, 0, bytes(key.verify_key))


def write_stoppers(frames: CommandFrames, settlers: Iterable[int]) -> None:
    """Grant the keys with which the settlers of these numbers halt the exchange."""
    for number in settlers:
        frames.key_grant(terms.STOPPER, 0, bytes(stopper_key(number).verify_key))


def write_markets(frames: CommandFrames, random: Random, markets: int) -> None:
    """Create an event with markets, and open them; and the additional markets after them."""
    frames.event_create(random.random() < 0.5, "event")
    for number in range(1, markets + 1):
        fees = random.choice(((0, 0), (250, 40), (1_000, 0)))
        frames.market_create(1, random.choice((1, 100)), *fees, f"market {number}")
    for number in range(1, markets + 1):
        frames.lifecycle(commands.MARKET_OPEN, number, 0)
    if random.random() < CALLED:
        # The market with most orders opens once more, with an auction.
        frames.lifecycle(commands.MARKET_HALT, 1, 0)
        frames.auction_call(1, 0)
    write_side_stage(frames, markets)
    # A circuit breaker that allows most trades, in every run.
    frames.guards_set(markets, 0, 0, 500, 200_000_000, 50_000_000)


def write_withdrawal_terms(frames: CommandFrames, rules: int) -> None:
    """Charge a fee, and refuse the smallest of the traders' withdrawals, if the rules can."""
    if rules >= withdrawal_terms.FIRST_RULES:
        frames.withdrawal_terms_set(20_000, 3_000, 8)


def write_taker_delay(frames: CommandFrames, rules: int) -> None:
    """Let takers wait in the second market, if the rules can."""
    if rules >= COMMAND_SINCE[commands.TAKER_DELAY_SET]:
        frames.taker_delay_set(2, 250_000_000)
