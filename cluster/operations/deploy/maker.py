"""The market maker of a cluster on this machine.

DATA/maker/   wallet.key, which owns its account, votes.json, and the process's log
"""

import asyncio
from functools import partial
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client import Client
from quorumbook.client.record_types.records import AccountRecord
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.operations.deploy.history import start_history
from quorumbook.cluster.operations.deploy.programs import GRANTER, MAKER
from quorumbook.cluster.operations.deploy.saved_file import read_saved
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    ExchangeFile,
    mistakes_error,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of_house_limit
from quorumbook.cluster.runtime.local.deployment import Deployment, holds_cluster, open_deployment
from quorumbook.cluster.runtime.local.secret_files import create, make_folder, replace
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.console import currency_in, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.runtime.venue.deposits import credit, open_account
from quorumbook.cluster.runtime.venue.maker_votes import HouseVote, RateVote, routine_votes
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.services.markets.accepted import accepted_file, with_removed_rows
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.funding import Cash, cash_needed
from quorumbook.cluster.services.markets.maker.house.cash import moved_cash
from quorumbook.cluster.services.markets.maker.shortfall import keep_funded
from quorumbook.cluster.services.markets.maker.wallet import maker_address, wallet_file
from quorumbook.cluster.services.markets.sports.parlay_settings import (
    IN_MARKETS_FILE,
    NO_ODDS,
    ParlaySettings,
)
from quorumbook.cluster.services.settlement.bound_vault import bound_vault, deposit
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.config.text_files import read_text
from quorumbook.node.domain.limits import Limit

_VOTES: Final = "votes.json"
_FIRST_DEPOSIT: Final = 10_000_000
"""It opens the account of a maker that has no work yet."""


class _Voted(msgspec.Struct):
    """What the last starts have voted for. If the log has something else, people have chosen it."""

    open_parlays: int
    has_rate: bool = False


def start_maker(deployment: Deployment, file: MarketsFile | None) -> list[str]:
    """Fund and start the maker if it has work; return lines for the user.

    Test money is topped up to what the file needs. Raises DeploymentError.
    """
    if file and cash_needed(file):
        return _start(deployment, file)
    return _start(deployment, None) if has_work_from_staff(deployment.root) else []


def has_work_from_staff(root: Path) -> bool:
    """Return whether the log funds the maker, or lets staff do so. Raises DeploymentError."""
    # Whoever could give it work at the desk has created its wallet.
    address = maker_address(root)
    return address is not None and read(root, partial(_is_fundable, address=address))


def ensure_maker(root: Path) -> list[str]:
    """Start the maker for people who can fund it, if the exchange runs here and has none.

    Return lines for the user. Raises DeploymentError.
    """
    if not holds_cluster(root) or (deployment := open_deployment(root)).is_spread:
        return []
    if any(found(root, [MAKER.pattern]).values()):
        return []
    named = read(root, lambda client: client.queries.maker()).address
    if any(named) and named != maker_address(root):
        return []  # The operators run another one.
    file = accepted_file(root)
    file = file and with_removed_rows(root, file)
    return _start(deployment, file if file and cash_needed(file) else None)


async def _is_fundable(client: Client, address: bytes) -> bool:
    queries = client.queries
    if (await queries.maker()).address != address:
        return False
    is_funded = any(funding.price for funding in await queries.fundings())
    return is_funded or (await queries.staff_limits()).maker_budget > 0


def _start(deployment: Deployment, file: MarketsFile | None) -> list[str]:
    start_history(deployment)  # `maker report` reads it.
    root, key = deployment.root, wallet_file(deployment.root)
    make_folder(key.parent)
    if not key.exists():
        create(key, PrivateKey().secret.hex().encode() + b"\n")
    address = Wallet.load(key).address
    make_folder(root / "web")
    replace(root / "web" / "maker.address", f"0x{address.hex()}\n".encode())  # for its revenue page
    parlays = (house_in(root) or file.parlays) if file else None
    first = _FIRST_DEPOSIT * has_test_money(root)
    lines = fund_maker(root, address, cash_needed(file) if file else first, parlays)
    lines += _vote(root, address, parlays.open_parlays if parlays else 0)
    start_program(deployment, MAKER, markets=file.path if file else "")
    return lines


def _vote(root: Path, address: bytes, open_parlays: int) -> list[str]:
    """Give the maker its rate and its house. Other operators' missing votes stop no quotes."""
    record, lines = root / MAKER.folder / _VOTES, []
    last = msgspec.json.decode(record.read_bytes(), type=_Voted) if record.exists() else None
    last = last or _Voted(open_parlays)
    house = read(root, lambda client: client.queries.house())
    found = house.most_open if house else 0
    # Operators may have stopped the house, so only an edit of a markets file raises its limit here,
    # and only from the value that it had given. A public file's is set with the other limits.
    is_edited = house_in(root) is None and open_parlays != last.open_parlays
    sets_limit = not open_parlays or (
        is_edited and (found == last.open_parlays or open_parlays < found)
    )
    options = {"keeps_limit": not sets_limit, "keeps_rate": last.has_rate}
    voted = _Voted(open_parlays, last.has_rate)
    for vote in read(root, lambda client: routine_votes(client, address, open_parlays, **options)):
        try:
            agree(root, vote.send)
        except VotesMissingError:
            lines.append(
                f"warning: the vote on {vote.name} is waiting: see `quorumbook votes list`"
            )
            voted.open_parlays = last.open_parlays
            continue
        voted.has_rate |= isinstance(vote, RateVote)
        if isinstance(vote, HouseVote):
            lines.append(f"the house may now have {open_parlays:,} open parlays")
    replace(record, msgspec.json.encode(voted))
    return lines


def house_in(root: Path) -> ParlaySettings | None:
    """Return the table [parlays] of a cluster's public file, if it has one."""
    return read_saved(root).house if (root / FILE).exists() else None


def require_possible_house(path: Path, file: ExchangeFile, markets: MarketsFile | None) -> None:
    """Refuse the mistakes about [parlays] that a launch refuses. Raises DeploymentError."""
    if markets and markets.parlays:
        raise DeploymentError(f"{markets.path}: {IN_MARKETS_FILE}")
    mistakes = list(errors_of_house_limit(file))
    if file.parlays and not (markets and markets.has_legs):
        mistakes.append(("parlays", f"{NO_ODDS} in the file `markets`"))
    if mistakes:
        raise mistakes_error(read_text(path), str(path), mistakes)


async def check_house(client: Client, root: Path, file: MarketsFile) -> None:
    """Raise DeploymentError if the exchange cannot have the house that a markets file asks for."""
    if file.parlays is None:
        return
    if house_in(root):
        raise DeploymentError(f"{file.path}: delete [parlays], because {root / FILE} has it")
    status = await client.queries.status(linearizable=True)
    if file.parlays.open_parlays > (most := status.limits[Limit.POSITIONS_PER_ACCOUNT]):
        raise DeploymentError(
            f"{file.path}: `open_parlays` is above the limit `positions_per_account`, {most}"
        )


async def _cash_of_house(client: Client, address: bytes) -> int:
    account = await client.queries.account_at(address)
    return (await moved_cash(client, account.number))[1] if account else 0


def maker_cash(root: Path) -> Cash | None:
    """Return what the maker has; None if this machine lacks its wallet or a key that may ask."""
    try:
        address = maker_address(root)
        if address is None:
            return None if open_deployment(root).is_spread else Cash()
        account = read(root, partial(_account_of, address=address))
    except DeploymentError, OSError:
        return None
    return Cash(account.cash_free, account.cash_locked) if account else Cash()


def is_topped_up(root: Path, file: MarketsFile) -> bool:
    """Return whether `start_maker` can give the maker all that a file needs, in test money."""
    return has_test_money(root) and cash_needed(file) <= _largest_deposit(root)


def has_test_money(root: Path) -> bool:
    """Return whether this machine can create the money of its cluster."""
    vault = bound_vault(root)
    return vault is None or bool(vault.usdc)


async def top_up_here(root: Path, wallet: bytes) -> None:
    """Keep a maker with this wallet funded, if it is that of an exchange with test money here."""
    is_own = holds_cluster(root) and not open_deployment(root).is_spread
    if not (is_own and maker_address(root) == wallet and has_test_money(root)):
        return
    if found(root, [GRANTER.pattern]):  # It tops up play money.
        return

    def give(address: bytes, amount: int) -> None:
        if address == wallet:
            cash = maker_cash(root) or Cash()
            fund_maker(root, address, cash.free + cash.locked + amount, None)

    client = Client.local(root)
    try:
        await keep_funded(client, lambda address, amount: asyncio.to_thread(give, address, amount))
    finally:
        await client.close()


def _largest_deposit(root: Path) -> int:
    return read(root, lambda client: client.queries.status()).limits[Limit.DEPOSIT_AMOUNT]


def fund_maker(root: Path, address: bytes, needed: int, house: ParlaySettings | None) -> list[str]:
    """Top up the test money or play money of the maker and its house; return lines for the user."""
    if house:
        needed += max(0, house.cash - read(root, partial(_cash_of_house, address=address)))
    vault = bound_vault(root)
    account = read(root, partial(_account_of, address=address))
    missing = needed - (account.cash_free + account.cash_locked if account else 0)
    if missing <= 0:
        return []
    if vault is not None and not vault.usdc:
        return [
            f"the market maker needs {usdc(missing)} USDC: deposit them for 0x{address.hex()}",
            f"back up its wallet, {wallet_file(root)}",
        ]
    missing = min(missing, _largest_deposit(root))  # A larger one would never be credited.

    async def open_and_credit(client: Client) -> None:
        # The wallet registers the maker's keys.
        number = account.number if account else await open_account(client, address)
        await credit(client, number, missing)

    if vault is None:
        trade(root, open_and_credit)
    else:
        deposit(root, [address], missing)
    name = currency_in(root)
    kind = " of test money" if name == "USDC" else ""
    return [f"the market maker got {usdc(missing)} {name}{kind}"]


async def _account_of(client: Client, address: bytes) -> AccountRecord | None:
    return await client.queries.account_at(address)
