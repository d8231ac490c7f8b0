"""Plans the changes of an event that trades. Each covers a match together with its lines.

Each plan only reads. It raises RefusedError for a request that does not fit the event.
"""

from collections.abc import Mapping, Sequence
from functools import partial

from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import together
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.services.markets.life.actions import (
    Action,
    Command,
    about_market,
    plain_text,
)
from quorumbook.cluster.services.markets.life.contradictions import (
    reopened,
    require_consistent,
)
from quorumbook.cluster.services.markets.life.late_prices import (
    LATE_PRICES,
    late_funding,
    signed_price,
)
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.life.questions import Question, chosen_markets, read_family
from quorumbook.cluster.services.markets.life.situations import halts_by_market, read_for_step
from quorumbook.cluster.services.markets.maker.log_terms import (
    first_teams,
    require_budget,
    starting_prices,
)
from quorumbook.node.domain import commands
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import MAX_PRICE, MAX_SUPPLY, MIN_PRICE, PRICE_SCALE
from quorumbook.node.protocol.command_frames import CommandFrames


async def plan_halt(office: Office, event: int, markets: Sequence[str] = ()) -> Action:
    """Halt all markets, or some, until somebody opens them. Orders stay. One person may."""
    has_steps, family = await together(office.has_steps(), read_family(office, event))
    found: list[Command] = []
    for member, numbers in chosen_markets(family, markets):
        alive = [market for market in member.alive if market.number in numbers]
        if not has_steps:
            found += halts_by_market(alive)
        elif alive:
            write = partial(CommandFrames.event_halt, event=member.number)
            chosen = [market.number for market in alive] if markets else [0]
            found += [Command.of(partial(write, market=number)) for number in chosen]
    return Action(tuple(found))


async def plan_opening(office: Office, event: int, *, only_halted: bool | None = None) -> Action:
    """End a halt, which takes two people, or open the markets that wait for their time.

    Without `only_halted`, it ends a halt if there is one. Markets with a result stay halted.
    """
    situation, family = await read_for_step(office, event)
    halted = [
        market.number
        for member in family
        for market in member.alive
        if market.state == MarketState.HALTED and market.number not in situation.pending
    ]
    if only_halted is False or (only_halted is None and not halted):
        new = [
            market.number
            for member in family
            for market in member.alive
            if market.state == MarketState.CREATED and market.name
        ]
        action = Action(tuple(about_market(commands.MARKET_OPEN, number) for number in new))
        await require_consistent(office, situation, action)
        return action
    opened = [member for member in family if reopened(situation, member)]
    if halted and not opened:
        raise RefusedError(
            f"the result of {situation.names(halted)} is signed or proposed: withdraw it first"
        )
    action = situation.action(
        [Command.of(partial(CommandFrames.event_reopen, event=member.number)) for member in opened]
    )
    await require_consistent(office, situation, action)
    return action


async def plan_close(office: Office, event: int, markets: Sequence[str] = ()) -> Action:
    """End trading for good, before the result is known. Each of some markets is a vote."""
    situation, family = await read_for_step(office, event)
    alive = [
        market
        for member, numbers in chosen_markets(family, markets)
        for market in member.alive
        if market.number in numbers
    ]
    if markets:
        return Action(tuple(about_market(commands.MARKET_CLOSE, market.number) for market in alive))
    closings = [_closing(member) for member in family if member.alive]
    return situation.action(closings, halts_by_market(alive))


async def plan_note(office: Office, event: int, text: str, market: str = "") -> Action:
    """Add a dated note to the rules of an event, or of one market.

    It halts the markets, cancels their orders and takes the maker out. Only then can traders read
    it. The first person halts them already, because the text waits in the catalogue meanwhile.
    """
    text, found, affected = plain_text(text, "the note"), [], []
    situation, family = await read_for_step(office, event)
    for question, numbers in chosen_markets(family, [market] if market else []):
        found.append(_note(question.number, numbers[0] if market else 0, text))
        pool = question.markets if question.event.exclusive else numbers
        affected += [question.markets[number] for number in pool]
    return situation.action(found, halts_by_market(affected), note=text)


async def plan_postponement(
    office: Office, event: int, *, starts_ns: int = 0, closes_ns: int = 0
) -> Action:
    """Move the start of a match, its close, or both. Without `closes_ns`, the close moves along."""
    if not starts_ns and not closes_ns:
        raise RefusedError("give the new start, or the new close")
    situation, family = await read_for_step(office, event)
    if not (family := [member for member in family if member.alive]):
        raise RefusedError(f"event {event} has closed, and never trades again: list it anew")
    now_ns = (await office.queries.status(linearizable=True)).stamp_ns
    found = []
    for question in family:
        starts, closes = await _new_times(office, question, starts_ns, closes_ns)
        for moment in filter(None, (starts, closes)):
            if moment <= now_ns:
                raise RefusedError(f"{at_text(moment)} has passed")
        if 0 < closes <= starts:
            raise RefusedError(f"it would close at {at_text(closes)}: give a close after the start")
        found.append(_moving(question, closes, starts))
    action = situation.action(found)
    await require_consistent(office, situation, action)
    return action


async def plan_late_team(office: Office, event: int, name: str, price: int = 0) -> Action:
    """Give a spare place of a tournament a name, and open it.

    Where the maker quotes, the last signature funds the team like the others: at `price`, or else
    at that of a signature that waits, or else as an average team.
    """
    name = plain_name(plain_text(name, "the name"))
    if not name or len(name.encode()) > NAME_SIZE:
        raise RefusedError(f"the name of a late team has 1 to {NAME_SIZE} bytes")
    question, *_ = await read_family(office, event)
    for market in question.markets.values():
        if name_key(market.name) == name_key(name):
            advice = ", which is out: add it under another name" * (market.state in RESOLVED)
            raise RefusedError(f"the event has {question.name(market.number)}{advice}")
    require_trading_rival(question)
    spare = [market for market in question.alive if not market.name]
    if not spare:
        raise RefusedError(f"event {event} has no spare place; `spare` in its file makes them")
    funded = {one.market: one for one in await office.queries.fundings(event) if one.price}
    if price and not funded:
        raise RefusedError("the maker does not quote here: add the team without a price")
    if price and not LATE_PRICES[0] <= price <= LATE_PRICES[1]:
        raise RefusedError("the starting price of a late team is from 0.01 to 0.90")
    if price and not first_teams({market: one.price for market, one in funded.items()}):
        raise RefusedError("its spare places were listed with a price: add the team without one")
    fitting = [one.number for one in spare if not price or one.number not in funded]
    if not fitting:
        raise RefusedError("each spare place has a price for good: add the team without one")
    adding = Command.of(lambda frames: frames.outcome_add(fitting[0], name))
    if not price and adding in map(Command.voted, await office.votes()):
        price = signed_price(question, adding)
    if funding := await late_funding(office, question, adding, price):
        await require_budget(office.client, funding.number("liquidity"))
    return Action((adding,), funding=funding)


def require_trading_rival(question: Question) -> None:
    """Raise RefusedError if a late team would open while all other teams are halted."""
    states = {market.state for market in question.alive if market.name}
    if states == {MarketState.HALTED}:
        raise RefusedError(
            "all teams are halted, and a late one would trade alone: open them first"
        )


async def plan_funding(
    office: Office, event: int, liquidity: int, prices: Mapping[str, int] | None = None
) -> Action:
    """Let the exchange's maker quote where it has no terms yet. One person may.

    It may lose `liquidity` in each market. It starts at the price that `prices` has for a market's
    name or for one of its sides, or else at the last one. Neither can be changed later.
    """
    question, *_ = await read_family(office, event)
    given: dict[int, int] = {}
    for name, price in (prices or {}).items():
        market, is_yes = question.side_called(name)
        of_yes = price if is_yes else PRICE_SCALE - price
        if given.setdefault(market, of_yes) != of_yes:
            raise RefusedError(f"the prices for {question.name(market)} must add up to 1")
    if not 0 < liquidity <= MAX_SUPPLY:
        raise RefusedError("the liquidity must be above 0")
    if not all(MIN_PRICE <= price <= MAX_PRICE for price in given.values()):
        raise RefusedError("a starting price is above 0 and below 1")
    funded = {
        record.market: record.price
        for record in await office.queries.fundings(question.number)
        if record.price
    }
    # A spare place gets its terms with its team.
    markets = [one for one in question.alive if one.name and one.number not in funded]
    if not markets:
        raise RefusedError(f"the maker has its terms in event {event}, and they never change")
    await require_budget(office.client, liquidity * len(markets))
    wanted = [given.get(market.number, market.last_price) for market in markets]
    if question.event.exclusive and first_teams(funded):  # These are late teams.
        usual = PRICE_SCALE // len([market for market in question.unsettled if market.name])
        starts = [min(max(price or usual, LATE_PRICES[0]), LATE_PRICES[1]) for price in wanted]
    else:
        starts = starting_prices(wanted, is_exclusive=bool(question.event.exclusive))
    write = partial(CommandFrames.maker_fund, liquidity=liquidity)
    return Action(
        tuple(
            Command.of(partial(write, market=market.number, price=price))
            for market, price in zip(markets, starts, strict=True)
        )
    )


async def plan_maker_pause(office: Office, event: int, *, paused: bool) -> Action:
    """Take the exchange's maker out, or let it quote again. One person may."""
    write = partial(CommandFrames.maker_pause, market=0, paused=int(paused))
    family = await read_family(office, event)
    return Action(tuple(Command.of(partial(write, event=member.number)) for member in family))


def _closing(question: Question) -> Command:
    # This keeps a waiting vote from reaching markets that are added later.
    last = question.unsettled[-1].number
    return Command.of(lambda frames: frames.event_close(question.number, last))


def _moving(question: Question, closes_ns: int, starts_ns: int) -> Command:
    last = question.unsettled[-1].number
    return Command.of(
        lambda frames: frames.event_times(question.number, last, closes_ns, starts_ns)
    )


def _note(event: int, market: int, text: str) -> Command:
    return Command.of(lambda frames: frames.event_clarify(event, market, rules_hash(text)))


async def _new_times(
    office: Office, question: Question, starts_ns: int, closes_ns: int
) -> tuple[int, int]:
    times = await office.queries.market_times(question.alive[0].number)
    old_start, old_close = (times.starts_at_ns, times.closes_at_ns) if times else (0, 0)
    if closes_ns:
        return starts_ns or old_start, closes_ns
    # The log forgets a start that has passed.
    return starts_ns, old_close + (starts_ns - old_start if old_start and old_close else 0)
