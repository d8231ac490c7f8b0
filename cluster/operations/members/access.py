"""Asks the leader for the member list, and sends it an operator's requests."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Hashable, Iterable
from contextlib import asynccontextmanager
from pathlib import Path
from random import SystemRandom
from typing import Final

from quorumbook.client.errors import ClientError, NotConnectedError, QueryRefusedError
from quorumbook.client.record_types.member_records import parse_members
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.two_nodes import TwoNodes
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.runtime.local.deployment import BASE_PORT, Deployment, read_key
from quorumbook.cluster.runtime.local.own_key import own_key_file
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.status import why_unserved
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.config import Endpoint
from quorumbook.node.member_frames import MembersChange, encode_change, encode_signed_change
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.members_file import MEMBERS_FILE, members_text
from quorumbook.node.membership.requests import Change, ChangeRefusedError, MemberRequest, Refusal
from quorumbook.node.membership.signed_requests import sign_request
from quorumbook.node.protocol import messages, refusals

_FEWEST_NODES: Final = 3
_SIGNATURE_LASTS_NS: Final = 300 * 10**9
_EXPLAINED: Final[dict[int, str]] = {
    refusals.NOT_PERMITTED: "this needs an operator's key that is not stopped",
}
_REASONS: Final = {
    Refusal.OLD_RULES: "the trading rules are too old for that: run `quorumbook upgrade` first",
    Refusal.BUSY: "the leader is still committing another change",
    Refusal.NO_MAJORITY: "a majority of the voters does not answer the leader: start them first",
    Refusal.STALE: "the members keep changing",
    Refusal.UNSIGNED: "the leader refuses the request's signature: check this machine's clock",
}


class NoLeaderError(DeploymentError):
    """No leader has answered in time."""


def _key_file(root: Path) -> Path:
    """Return the machine's key. That of a recorder or a web process is enough to read the list."""
    try:
        return own_key_file(root, sends=False)
    except DeploymentError:
        for file in (*root.glob("keys/history.key"), *root.glob("web-*/broker.key")):
            return file
        raise


def _lacks_signature(error: QueryRefusedError) -> bool:
    return error.reason == refusals.PROOF_INVALID and error.detail == Refusal.UNSIGNED


class MemberAccess:
    """Talks to a running cluster. All methods raise DeploymentError with the reason."""

    def __init__(
        self,
        deployment: Deployment,
        also: Endpoint | None = None,
        accepted: Iterable[Endpoint] = (),
    ) -> None:
        """Use the addresses in the cluster's folder, and `also` before them.

        `accepted` are client addresses that the user knows to be those of new nodes.
        """
        self._deployment = deployment
        known = [member.client for member in deployment.members]
        self._nodes = KnownNodes([also, *known] if also else known)
        self._nodes.remember_switch_in(deployment.root)
        self._accepted = {*self._nodes, *accepted}
        self._key = read_key(_key_file(deployment.root))
        self._saved = deployment.members_version

    def read(self, *, linearizable: bool = True, seconds: float | None = None) -> Report:
        """Return the leader's report, or any node's. The cluster's folder gets a newer list."""

        async def ask(reader: Reader) -> Report:
            answer = await reader.ask(messages.MEMBERS, linearizable=linearizable)
            return await self._take(answer.records)

        return self._run(ask, seconds)

    def watch(self, is_done: Callable[[Report], bool], pause_seconds: float) -> Report:
        """Read the leader's report again and again, until `is_done` accepts one."""

        async def ask(reader: Reader) -> Report:
            while True:
                report = await self._take((await reader.ask(messages.MEMBERS)).records)
                if is_done(report):
                    return report
                await asyncio.sleep(pause_seconds)

        return self._run(ask)

    def send(self, change: MembersChange, cluster_key: bytes | None = None) -> Report:
        """Send a request and return the list after it. Raises ChangeRefusedError, too."""
        public = bytes(self._key.verify_key)
        if change.address is not None:
            self._accepted.add(change.address.client)

        async def ask(reader: Reader) -> Report:
            try:
                answer = await reader.ask_with(
                    lambda request: encode_change(request, change, public, cluster_key)
                )
            except QueryRefusedError as error:  # Only some exchanges require a signature.
                if cluster_key is None or not _lacks_signature(error):
                    raise
                signed = self._sign(change)
                answer = await reader.ask_with(
                    lambda request: encode_signed_change(request, signed, public, cluster_key)
                )
            return await self._take(answer.records)

        return self._run(ask)

    def _sign(self, change: MembersChange) -> bytes:
        request = MemberRequest(Change(change.action), *change[1:])
        cluster_id = bytes.fromhex(self._deployment.cluster_id)
        return sign_request(request, self._key, cluster_id, time.time_ns() + _SIGNATURE_LASTS_NS)

    async def _take(self, records: bytes) -> Report:
        if not records:
            raise DeploymentError("the node that answered has not joined the cluster yet")
        report = Report.of(parse_members(records))
        if report.listed.version > self._saved and await self._may_save(report.listed):
            root = self._deployment.root
            if not (root / BASE_PORT).exists():
                replace(root / BASE_PORT, f"{self._deployment.base_port}\n".encode())
            replace(root / MEMBERS_FILE, members_text(report.listed).encode())
            self._saved = report.listed.version
        return report

    async def _may_save(self, listed: Membership) -> bool:
        """Refuse a list with which one node could pass for two, once commands are signed.

        Programs believe what two of the saved addresses say, and a leader can make up any list.
        Return False for a list that is about to change, or has changed meanwhile.
        """
        if not self._deployment.is_spread:
            return True
        if not self._nodes.requires_signatures:
            async with self._two_nodes(self._nodes) as nodes:
                if not await nodes.are_needed(0):
                    return True
        addresses = [one.address.client for one in listed.members]
        if new := [str(one) for one in addresses if one not in self._accepted]:
            raise DeploymentError(
                f"the leader's list has addresses that this machine does not know: {', '.join(new)}"
                ". Nothing is saved. If operators have added these nodes, run `quorumbook members "
                f"list --accept {' --accept '.join(new)}`"
            )
        voters = [one.address.client for one in listed.members if one.votes]
        fewest = min(_FEWEST_NODES, len(self._deployment.voters))
        if len(set(voters)) < fewest:
            if len(listed.final_voters) >= fewest and not listed.is_settled:
                return False
            raise DeploymentError("the leader's list has fewer than three voters, so it is false")
        return len(voters) == 1 or await self._is_confirmed(listed, voters)

    async def _is_confirmed(self, listed: Membership, voters: list[Endpoint]) -> bool:
        async def ask(reader: Reader) -> tuple[Hashable, int, bool]:
            answer = await reader.ask(messages.MEMBERS, linearizable=False)
            own = Report.of(parse_members(answer.records)).listed if answer.records else None
            if own is None or (own.version <= listed.version and own != listed):
                raise NotConnectedError("it has another member list")
            # Statements cover the engine's history, in which no member list is.
            return own, -1, own == listed

        async with self._two_nodes(KnownNodes(voters)) as nodes:
            return await nodes.agreed(ask)

    @asynccontextmanager
    async def _two_nodes(self, known: KnownNodes) -> AsyncIterator[TwoNodes]:
        tls = self._deployment.client_authorities()
        nodes = TwoNodes(known, self._key, timing=ClientTiming(), random=SystemRandom(), tls=tls)
        try:
            yield nodes
        finally:
            await nodes.close()

    def _run[T](self, work: Callable[[Reader], Awaitable[T]], seconds: float | None = None) -> T:
        timing = ClientTiming() if seconds is None else ClientTiming(open=seconds, reply=seconds)
        tls = self._deployment.client_authorities()

        async def run() -> T:
            reader = Reader(self._nodes, self._key, timing=timing, random=SystemRandom(), tls=tls)
            try:
                return await work(reader)
            finally:
                await reader.close()

        try:
            return asyncio.run(run())
        except QueryRefusedError as error:
            if error.reason == refusals.MEMBERS_UNCHANGED or _lacks_signature(error):
                why = Refusal(error.detail)
                reason = _REASONS.get(why, f"the leader has refused the request: {why.name}")
                raise ChangeRefusedError(why, reason) from error
            raise DeploymentError(_EXPLAINED.get(error.reason, str(error))) from error
        except NotConnectedError as error:
            raise NoLeaderError("; ".join([str(error), *why_unserved(self._deployment)])) from error
        except ClientError as error:
            raise DeploymentError(reason_of(error)) from error
