"""The stage on which a flow plays.

Its event, a market a runner, and funded accounts for its participants.

Everything follows from the flow and the event's number, so two fresh clusters make the same
accounts for one flow.
"""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import frame_offsets
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.flow_accounts import OWNERS, Deposit, open_families
from quorumbook.cluster.demo.load.flow_frames import PARTICIPANTS
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, NAME_SIZE
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC
from quorumbook.node.protocol.command_frames import CommandFrames

DEPOSIT_USDC: Final = 10_000_000
TICK: Final = 1
SESSIONS_PER_KEY: Final = 8


@dataclass(frozen=True, slots=True)
class FlowSetup:
    """The numbers that the venue gave: market by runner, account by participant."""

    event: int
    markets: tuple[int, ...]
    accounts: tuple[int, ...]


class FlowSetupError(Exception):
    """The venue rejected a command without which the flow cannot play."""


async def prepare_flow(
    operator: BulkSession,
    flow: Flow,
    taker_fee_bps: int = 0,
    maker_fee_bps: int = 0,
    deposit: Deposit | None = None,
    accounts: Sequence[int] = (),
    *,
    on_event: Callable[[int], None] | None = None,
) -> FlowSetup:
    """Create the event, open its markets, and open and fund the accounts, with `deposit` if given.

    With `accounts`, the participants have theirs already. Raises FlowSetupError if the venue
    rejects any of it. `on_event` gets the event's number in a thread, before it has markets.
    """

    def create_event(out: CommandFrames) -> None:
        out.event_create(True, _shortened(flow.name))  # noqa: FBT003 - mypyc compiles no keyword-only bool cheaply

    def create_markets(out: CommandFrames) -> None:
        for runner in flow.runners:
            out.market_create(event, TICK, taker_fee_bps, maker_fee_bps, _shortened(runner))

    def open_markets(out: CommandFrames) -> None:
        for market in markets:
            out.lifecycle(commands.MARKET_OPEN, market, 0)

    def open_accounts(out: CommandFrames) -> None:
        for address, key in identities:
            out.account_open(terms.NET, address, key)

    event = (await execute(operator, create_event))[0]
    if on_event:
        await asyncio.to_thread(on_event, event)
    markets = await execute(operator, create_markets)
    await execute(operator, open_markets)
    if accounts:
        return FlowSetup(event, tuple(markets), tuple(accounts))
    identities = [_identity(event, number) for number in range(PARTICIPANTS)]
    amount = DEPOSIT_USDC * MICRO_USDC_PER_USDC
    if deposit is not None:
        accounts = await open_families(operator, execute, deposit, identities[:OWNERS], amount)
        return FlowSetup(event, tuple(markets), tuple(accounts))
    accounts = await execute(operator, open_accounts)
    await _fund(operator, accounts, amount)
    return FlowSetup(event, tuple(markets), tuple(accounts))


async def _fund(operator: BulkSession, accounts: Sequence[int], amount: int) -> None:
    """Credit each account once, also if other operators take some deposit numbers meanwhile."""
    while accounts:
        cursor = (await operator.queries.treasury()).deposit_cursor
        out = CommandFrames(operator.next_sequence)
        for place, account in enumerate(accounts, start=cursor + 1):
            out.deposit(account, amount, place)
        frames = out.take()
        delivery = await operator.send(frames, frame_offsets(frames))
        if refused := set(delivery.codes()) - {Code.OK.name, Code.DEPOSIT_ALREADY_CREDITED.name}:
            raise FlowSetupError(f"the venue rejected deposits: {', '.join(sorted(refused))}")
        codes = zip(accounts, delivery.code_numbers(), strict=True)
        accounts = [account for account, code in codes if code != Code.OK]


def _shortened(name: str) -> str:
    """Return the name of a recording or a runner, shortened to the venue's limit."""
    raw = name.encode(errors="replace")[:NAME_SIZE]
    return raw.decode(errors="ignore")


def _identity(event: int, participant: int) -> tuple[bytes, bytes]:
    """Return a participant's address, and a public key without a private one."""
    digest = blake3(b"quorumbook flow participant %d %d" % (event, participant)).digest()
    return digest[:ADDRESS_SIZE], digest


async def execute(session: BulkSession, write: Callable[[CommandFrames], None]) -> list[int]:
    """Send the frames that `write` writes and return each command's result.

    Raises FlowSetupError if any is rejected.
    """
    out = CommandFrames(session.next_sequence)
    write(out)
    frames = out.take()
    delivery = await session.send(frames, frame_offsets(frames))
    rejected = {name: count for name, count in delivery.codes().items() if name != Code.OK.name}
    if rejected:
        raise FlowSetupError(f"the venue rejected what the flow needs: {rejected}")
    return delivery.results()


async def grant_brokers(operator: BulkSession, keys: Sequence[SigningKey]) -> None:
    """Register `keys` as brokers', which may trade for any account.

    One that is registered already stays as it is.
    """
    out = CommandFrames(operator.next_sequence)
    for key in keys:
        out.key_grant(terms.BROKER, 0, bytes(key.verify_key))
    frames = out.take()
    codes = (await operator.send(frames, frame_offsets(frames))).codes()
    refused = set(codes) - {Code.OK.name, Code.KEY_EXISTS.name}
    if refused:
        raise FlowSetupError(f"the venue registered no broker: {', '.join(sorted(refused))}")
