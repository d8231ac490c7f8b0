"""Workloads of a bookmaker: it lists matches, bets for the traders, and answers as the house."""

from random import Random

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.lifecycle import OUTCOMES_EVENT
from quorumbook.chaos.workloads.vaults import address_of
from quorumbook.client.parlay_legs import ParlayLeg, pack_legs, parlay_price
from quorumbook.node.domain import commands, terms
from quorumbook.node.protocol.command_frames import CommandFrames


def set_house(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Make a subaccount of the last trader the house, and move cash to it soon."""

    def fund(account: int) -> None:
        known.house = account
        known.transfers += 1
        transfer = (known.accounts, account, 1_500_000, known.transfers)
        known.sequels.append(lambda out: out.transfer(*transfer))

    known.learn(frames.next_sequence, fund)
    frames.house_set(address_of(known.accounts), random.choice((8, 100)), 0)


def list_match(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Create a market for legs, and open it soon."""
    del random

    def add(market: int) -> None:
        def open_it(out: CommandFrames) -> None:
            out.lifecycle(commands.MARKET_OPEN, market, 0)
            known.legs.append(market)

        known.sequels.append(open_it)

    known.learn(frames.next_sequence, add)
    frames.market_create(OUTCOMES_EVENT + 1, 1, 0, 0, "match")


def end_match(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Close the oldest leg, and give it a result soon, with or without a challenge window."""
    market = known.legs.pop(0) if len(known.legs) > 2 else 0
    price = random.choice((0, 3_333, 10_000, 10_000))
    frames.lifecycle(commands.MARKET_CLOSE, market, 0)
    known.sequels.append(lambda out: out.lifecycle(commands.MARKET_RESOLVE, market, price))
    known.sequels.append(lambda out: out.propose(market, price, bytes(32)))


def place(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Bid the least stake on the next matches, and sometimes on a market that everybody trades."""
    markets = known.legs[:2] + [random.randint(1, known.markets)] * (random.random() < 0.2)
    legs = [ParlayLeg(one, random.random() < 0.8, random.randint(9_000, 9_900)) for one in markets]
    price, account = parlay_price(legs), random.randint(1, known.accounts - 1)
    lots = terms.LEAST_PARLAY_STAKE // price + 1
    frames.parlay_place(account, price, known.new_client_order_id(), lots, 0, pack_legs(legs))


def cash_out(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Offer any parlay back."""
    parlay, (account, _) = random.choice([*known.parlays.items()] or [(0, (0, 0))])
    frames.parlay_cash_out(account, parlay, known.new_client_order_id(), 8_000, 0)


def accept(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Fill an order that waits."""
    frames.parlay_accept(known.house, *_waiting(random, known), known.new_client_order_id())


def decline(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """End an order that waits."""
    frames.parlay_decline(known.house, *_waiting(random, known), terms.DeclineReason.LIMIT, 0)


def _waiting(random: Random, known: Knowledge) -> tuple[int, int]:
    waiting = [(parlay, order) for parlay, (_, order) in known.parlays.items() if order]
    return random.choice(waiting or [(0, 0)])


def keep_alive(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Send a heartbeat so seldom that some are missed."""
    frames.keep_alive(random.randint(1, known.accounts), 0, 1_000_000_000, random.randrange(2))


def set_rate(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Raise a trader's rate, or set it back."""
    frames.rate_set(address_of(random.randint(1, known.accounts)), random.choice((1, 20)))
