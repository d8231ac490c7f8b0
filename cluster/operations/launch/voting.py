"""Operators give the approved keys their roles, protect a new exchange, and check the result."""

import time
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.client.record_types.key_records import KeyRecord
from quorumbook.cluster.operations.launch.key_lists import OLD_KEYS
from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.settings import limits_of
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.roles import read_roles
from quorumbook.cluster.operations.reconcile.limit_votes import late_limit_vote
from quorumbook.cluster.operations.releases.quorum import LEAST
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.runtime.venue.maker_votes import RATE_FACTOR, missing_votes, routine_votes
from quorumbook.cluster.runtime.venue.play_money import mark
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES, switch_rules
from quorumbook.contracts.addresses import parse_address
from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.contracts.deploy import newest_code
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Role
from quorumbook.node.domain.withdrawal_terms import DEFAULT_MINIMUM, DEFAULT_PER_DAY

_REPEAT_SECONDS: Final = 60.0
"""A vote can end or be dropped, so it is sent again."""
_FRESH_VOTE_SECONDS: Final = 600.0
_WITHDRAWAL_TERMS: Final = (DEFAULT_MINIMUM, 0, DEFAULT_PER_DAY)
_OTHER_VOTES: Final = "another operator's votes on keys, which `quorumbook votes list` shows"
_COUNTED_OR_DONE: Final = {Code.VOTES_MISSING, Code.KEY_EXISTS, Code.RULES_INVALID}
_Commands = dict[str, Callable[[], Awaitable[object]]]


def active_keys(data: Path) -> dict[str, Role]:
    """Return the roles of a running exchange, by public key."""
    keys = read(data, lambda client: client.queries.keys())
    return {one.public_key.hex(): Role(one.role) for one in keys if not one.revoked}


class Voting:
    """One operator's votes. Each follows from the agreement, and none from another's vote."""

    def __init__(self, operator: Operator, agreement: Agreement, *, is_first: bool) -> None:
        self._data, self._person, self._is_first = operator.data, operator.person, is_first
        self._agreement, self._proposal = agreement, agreement.proposal
        self._file = self._proposal.file
        self._sent_at: dict[str, float] = {}
        self._late_vote_at = 0.0
        grants = read_roles(self._data).keys.values()
        self._roles = {bytes.fromhex(one.public_key): Role[one.role.upper()] for one in grants}
        if self._proposal.is_new:
            operators = map(bytes.fromhex, self._file.operators.values())
            self._roles |= dict.fromkeys(operators, Role.OPERATOR)

    def step(self) -> str:
        """Send what is missing, and return what to wait for; "" if the exchange is as agreed."""
        if not self._proposal.only_hosts:
            # A node that misses these votes would not confirm them.
            deployment = open_deployment(self._data)
            states = poll_status(deployment).items()
            if down := [deployment.member(n).host for n, one in states if not (one and one.leader)]:
                return f"the nodes on {', '.join(down)} to answer and to find a leader"
        launch = self._launch if self._file.has_vault else self._launch_play
        return trade(self._data, launch if self._proposal.is_new else self._renew)

    async def _send(self, commands: _Commands) -> None:
        for name, command in commands.items():
            if (
                name not in self._sent_at
                or time.monotonic() > self._sent_at[name] + _REPEAT_SECONDS
            ):
                try:
                    await command()
                except RejectedError as error:
                    if error.code not in _COUNTED_OR_DONE:
                        raise
                self._sent_at[name] = time.monotonic()

    def _grants(self, client: Client, known: Mapping[bytes, KeyRecord]) -> _Commands:
        return {
            key.hex(): partial(client.admin.grant_key, role, key)
            for key, role in self._roles.items()
            if key not in known
        }

    async def _for_maker(self, client: Client) -> _Commands:
        if not (wallet := self._agreement.maker):
            return {}
        most = self._file.open_parlays
        if self._proposal.is_move:  # The log has all that the operator has decided in an emergency.
            votes = await routine_votes(client, wallet, most, keeps_limit=True, keeps_rate=True)
        else:
            votes = await missing_votes(client, wallet, most, keeps_limit=True)
        return {one.name: partial(one.send, client) for one in votes}

    async def _launch_play(self, client: Client) -> str:
        await mark(client, self._file.currency)  # It must come before any other account.
        known = {key.public_key: key for key in await client.queries.keys()}
        await self._send(missing := self._grants(client, known) | await self._for_maker(client))
        return "the exchange to get its keys" * bool(missing)

    async def _launch(self, client: Client) -> str:
        # First, because one operator can change everything until both are on.
        protection, signing = await client.queries.protection(), await client.queries.signing()
        known = {one.public_key: one for one in await client.queries.keys()}
        missing = self._grants(client, known) | await self._for_maker(client)
        if await client.vault.state(linearizable=True) is None:
            vault = self._file.vault
            address, owner = parse_address(self._agreement.vault), parse_address(vault.fee_owner)
            bind = partial(
                client.vault.bind, vault.chain_id, address, owner, *newest_code(DEFAULT_VERSION)
            )
            missing = {"bind": bind, **missing}
        if missing:
            await self._send(missing if self._is_first else {})
            return "the exchange to get its vault and its keys"
        if wrong := await self._differences(client, known):
            raise RefusedError(
                f"the exchange is not as agreed: it has {', '.join(wrong)}. DO NOT USE IT. Only "
                f"the key of {self._proposal.first_operator} could do that"
            )
        if not protection.operators:
            await self._send({"protect": partial(client.admin.protect, LEAST)})
        elif protection.complete and not signing.required:
            await self._send({"sign": client.admin.require_signatures})
        if not signing.required:
            return "a second operator's votes to protect the exchange"
        if self._is_first or await self._is_late_limit_set(client):
            return ""
        return "a second vote on the late limit, which the first operator's `launch` casts"

    async def _is_late_limit_set(self, client: Client) -> bool:
        """Vote for the late limit, and return whether that vote has been executed.

        No confirmed query shows this limit, and the first operator could set it before protection
        began. So each other operator sets it again.

        A vote that is gone long before it expires was executed.
        """
        vote = late_limit_vote(self._file)
        is_waiting = bool(await vote.voters(client))
        age = time.time() - self._late_vote_at  # This clock also runs while a laptop sleeps.
        if not is_waiting and age < _FRESH_VOTE_SECONDS:
            return True
        if age < _REPEAT_SECONDS:
            return False
        sent_at, is_executed = time.time(), await vote.cast(client)
        self._late_vote_at = sent_at
        return is_executed

    def second_late_limit(self) -> None:
        """As the first operator, complete another operator's vote for the agreed late limit."""
        vote, own = late_limit_vote(self._file), self._file.operators[self._proposal.first_operator]
        if read(self._data, vote.voters) - {own}:
            trade(self._data, vote.cast)

    async def _differences(self, client: Client, known: Mapping[bytes, KeyRecord]) -> list[str]:
        """Return what the first operator has done beyond the agreement, while nobody had a vote."""
        queries, terms, limits = client.queries, self._file.vault, limits_of(self._file)
        vault, treasury = await client.vault.state(linearizable=True), await queries.treasury()
        status = await queries.status(linearizable=True)
        wallet, house = self._agreement.maker, await queries.house()
        rates = await queries.rate_factors()
        # The votes for the maker open its accounts. `_for_maker` has checked whose the house is.
        maker = await queries.account_at(wallet) if wallet else None
        of_maker = {maker and maker.number, house and house.account} - {treasury.fee_account}
        accounts = [
            (one.number, one.address)
            for one in await queries.accounts()
            if one.number not in of_maker
        ]
        fees = {one.number: one.taker_bps + one.maker_bps for one in await queries.fee_schedules()}
        of_house = house and (house.most_open, fees.get(house.schedule, 0))
        agreed_house = (self._file.open_parlays, 0) if self._file.open_parlays else None
        bound = (terms.chain_id, parse_address(self._agreement.vault))
        found = {
            "other keys": {key: one.role for key, one in known.items()} != self._roles,
            "revoked keys": any(one.revoked for one in known.values()),
            "stops": bool(await queries.kill_switches()),
            "another vault": vault is None or (vault.chain_id, vault.address) != bound,
            "another version of the vault": vault is None or vault.version != DEFAULT_VERSION,
            "other accounts": accounts != [(treasury.fee_account, parse_address(terms.fee_owner))],
            "deposits": bool(treasury.deposits),
            "other terms of withdrawals": await queries.withdrawal_terms() != _WITHDRAWAL_TERMS,
            "other rates": bool(rates) and rates != {maker and maker.number: RATE_FACTOR},
            "another house": of_house != agreed_house,
            "markets": bool(treasury.events),
            "other limits": tuple(status.limits)[: len(limits)] != limits,
        }
        return [text for text, differs in found.items() if differs]

    async def _change_people(self, client: Client, known: Mapping[bytes, KeyRecord]) -> str:
        """Admit the new operators, revoke the leavers' keys, and wait for a node that moves."""
        proposal = self._proposal
        assert proposal.change is not None
        new = [bytes.fromhex(self._file.operators[name]) for name in proposal.change.newcomers]
        if any(known[key].role != Role.OPERATOR for key in known.keys() & new):
            raise RefusedError("the key of a new operator has another role already")
        grants: _Commands = {
            key.hex(): partial(client.admin.grant_key, Role.OPERATOR, key)
            for key in new
            if key not in known
        }
        ended = [one for key, one in known.items() if key.hex() in proposal.quorum.revoked]
        leaving = [one for one in ended if one.role == Role.OPERATOR and not one.revoked]
        if commands := grants or _revocations(client, leaving):
            await self._send(commands)
            return _OTHER_VOTES
        # Withdrawals need each replica key's node, so the old one's key counts until it has left.
        members = {one.number for one in await client.queries.members()}
        return "the node to move" * (members != {one.number for one in proposal.nodes})

    async def _renew(self, client: Client) -> str:
        proposal, machines = self._proposal, self._agreement.machines
        # A restored log has its old rules, and the servers' services wait for newer ones.
        status = await client.queries.status(linearizable=True)
        if proposal.restore and status.rules_version < OLDEST_RULES:
            await self._send({"rules": partial(switch_rules, client, OLDEST_RULES)})
            return f"another operator's vote for rules {OLDEST_RULES}"
        known = {one.public_key: one for one in await client.queries.keys()}
        if proposal.change and (awaited := await self._change_people(client, known)):
            return awaited
        # Nobody has compared the keys of the machines that take no part.
        hosts = machines.keys() & (proposal.only_hosts or machines)
        own = {name: key for host in hosts for name, key in machines[host].keys.items()}
        for public, role in self._roles.items():
            if public.hex() in own.values() and public in known and known[public].role != role:
                raise RefusedError(f"the key {public.hex()} has another role already")
        commands = {
            key: one for key, one in self._grants(client, known).items() if key in own.values()
        }
        old = (self._data / OLD_KEYS).read_text().split()
        extra = [one for key, one in known.items() if not one.revoked and key not in self._roles]
        has_nodes = not proposal.change or proposal.change.may_rotate
        ended = [
            one
            for one in extra
            if (has_nodes and one.role == Role.REPLICA) or one.public_key.hex() in old
        ]
        # A machine must never have two resolvers' keys, so the old one ends first.
        resolvers = [one for one in extra if one.role == Role.RESOLVER]
        if resolvers and any(self._roles[bytes.fromhex(key)] is Role.RESOLVER for key in commands):
            await self._send(_revocations(client, [one for one in resolvers if one in ended]))
            return f"the votes for `quorumbook keys revoke {resolvers[0].public_key.hex()}`"
        # The others end last, so that there are always enough replicas.
        # With play money, the granter and the payer have an operator's role.
        ended = [one for one in ended if one.role != Role.OPERATOR or not self._file.has_vault]
        size = self._proposal.quorum.size
        operators = sum(one.role == Role.OPERATOR and not one.revoked for one in known.values())
        if (
            self._proposal.restore
            and self._file.has_vault
            and (await client.queries.protection()).operators < size < operators
        ):
            commands["protect"] = partial(client.admin.protect, size)  # The restore has undone it.
        if "maker-wallet" in own:
            commands |= await self._for_maker(client)  # Its wallet may be new.
        if commands := commands or _revocations(client, ended):
            await self._send(commands)
            return _OTHER_VOTES
        for name, grant in read_roles(self._data).keys.items():
            if (key := known.get(bytes.fromhex(grant.public_key))) and key.revoked:
                self._person.warn(f"the key {name} is revoked: was its safe out of date?")
        return ""


def _revocations(client: Client, keys: list[KeyRecord]) -> _Commands:
    return {one.public_key.hex(): partial(client.admin.revoke_key, one.public_key) for one in keys}
