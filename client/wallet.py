"""Registers keys and approves brokers for an account, with a signature of the wallet that owns it.

wallet = Wallet(secret)                            # or any signer of EIP-712 typed data
registry = KeyRegistry(addresses)
said = await registry.prepare(wallet.address, bytes(key.verify_key), days=30)
await registry.register(said, wallet.sign(said))
async with Client(addresses, key) as client: ...
"""

import random as randomness
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.arguments import check_fields, checked
from quorumbook.client.display import member_of
from quorumbook.client.errors import LoginRefusedError, NotRegisteredError
from quorumbook.client.formats import messages as formats
from quorumbook.client.keys import read_seed
from quorumbook.client.local_cluster import find_cluster, find_vault, folder_of
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address, Connection
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.transport.leader_finder import LeaderFinder
from quorumbook.client.transport.tls import Tls
from quorumbook.config import clocks
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.rights import Rights
from quorumbook.node.protocol.encoding import encode_approve, encode_register
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.wallet.approval import Approval
from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.registration import NO_VAULT, Registration, SigningDomain
from quorumbook.node.wallet.signature import V_FIRST, address_of, sign

_DAY_NS: Final = 86_400 * 10**9
_last_nonce = 0


def _next_nonce(now_ns: int) -> int:
    """Return a rising number. On Windows, the clock may advance only every 16 ms."""
    global _last_nonce  # noqa: PLW0603 - all registries of a process share it
    is_same_tick = 0 <= _last_nonce - now_ns < 1_000_000
    _last_nonce = _last_nonce + 1 if is_same_tick else now_ns
    return _last_nonce


class Registered(NamedTuple):
    """The result of a registration: numbers of the key and its account, and the log index."""

    key: int
    account: int
    log_index: int


class Wallet:
    """An Ethereum key, to sign registrations with."""

    def __init__(self, secret: bytes) -> None:
        """Use a private key of 32 bytes."""
        self._key = PrivateKey(secret)
        self.address = address_of(self._key.public_key)

    @classmethod
    def load(cls, file: Path | str) -> Wallet:
        """Return the wallet whose private key is in a file, as 64 hexadecimal digits.

        Raises KeyFileError if the file is missing, holds something else, or can be read by others
        than its owner.
        """
        return cls(read_seed(Path(file)))

    def sign(self, said: Registration | Approval) -> bytes:
        """Return the 65 bytes of a signature."""
        return sign(self._key, said.digest())

    def sign_text(self, text: str) -> bytes:
        """Return the 65 bytes of a signature of a text, such as a login (EIP-191)."""
        content = text.encode()
        return sign(
            self._key, keccak(b"\x19Ethereum Signed Message:\n%d%s" % (len(content), content))
        )


@checked
class KeyRegistry:
    """Registers keys with a cluster. It needs no key itself."""

    def __init__(
        self,
        addresses: Sequence[tuple[str, int]],
        *,
        timing: ClientTiming | None = None,
        random: randomness.Random | None = None,
        tls: Tls = None,
    ) -> None:
        """Connect to the cluster at `addresses`. The options are those of `Client`."""
        self._timing = timing or ClientTiming()
        places = KnownNodes.of(addresses)
        source = random or randomness.SystemRandom()
        self._finder = LeaderFinder(places, self._timing, source)
        self._tls = tls
        self._vault: tuple[int, bytes] | None = None

    @classmethod
    def local(cls, data: Path | str | None = None) -> KeyRegistry:
        """Return the registry of the cluster in the folder `data`, as for `Client.local`.

        It knows the cluster's vault, so `prepare` needs no `vault`.
        """
        folder = folder_of(data)
        cluster = find_cluster(folder)
        registry = cls(cluster.addresses, tls=cluster.tls)
        registry._vault = find_vault(folder)
        return registry

    async def prepare(
        self,
        owner: bytes,
        public_key: bytes,
        rights: Rights = Rights.TRADE,
        *,
        days: int = 30,
        account: int = 0,
        vault: tuple[int, bytes] = (0, NO_VAULT),
        nonce: int = 0,
    ) -> Registration:
        """Return what the wallet at address `owner` has to sign, to give a key these rights.

        `account` binds the key to a subaccount. If the exchange has a vault, `vault` is its chain
        ID and address. Rights.REVOKED ends the key. `typed_data` of the result is for
        `eth_signTypedData_v4`. `nonce` is the current time in nanoseconds by default. If the answer
        is NONCE_USED, because a clock was ahead before, choose a later one.
        Raises NotConnectedError.
        """
        cluster_id = await self._ask(lambda connection: connection.cluster_id())
        now_ns = clocks.time_ns()
        if vault == (0, NO_VAULT) and self._vault is not None:
            vault = self._vault
        domain = SigningDomain(cluster_id, *vault)
        return Registration(
            domain,
            owner,
            public_key,
            rights,
            now_ns + days * _DAY_NS,
            nonce or _next_nonce(now_ns),
            account,
        )

    async def prepare_approval(
        self,
        owner: bytes,
        terms: ApprovalTerms,
        *,
        account: int = 0,
        vault: tuple[int, bytes] = (0, NO_VAULT),
        nonce: int = 0,
    ) -> Approval:
        """Return what the wallet has to sign, to approve a broker. The options are as in `prepare`.

        A contract wallet calls `bindKey` on the vault with the result's `commitment()` instead, and
        then registers it with a signature of 65 zeros.
        """
        check_fields(terms, ApprovalTerms, "terms")
        budget = terms.budget_fields()
        grant = await self.prepare(
            owner, terms.broker, terms.rights, account=account, vault=vault, nonce=nonce
        )
        return Approval(grant._replace(expiry_ns=terms.expiry_ns), *budget)

    async def register(self, said: Registration | Approval, signature: bytes) -> Registered:
        """Send a signed registration or approval, and return when the exchange has executed it.

        You can repeat it after any error: it counts once. After RATE_EXCEEDED, wait before you do.
        Raises NotRegisteredError with the exchange's code, LoginRefusedError if the owner has not
        signed this, or NotConnectedError.
        """
        if signature[64] < V_FIRST and any(signature):  # As some hardware has it.
            signature = signature[:64] + bytes([signature[64] + V_FIRST])
        if isinstance(said, Approval):
            frame = encode_approve(1, said.body(signature))
        else:
            frame = encode_register(1, said.said(), signature)
        try:
            answer = await self._ask(lambda connection: connection.register(frame))
        except LoginRefusedError as error:
            if error.reason is Refusal.KEY_NOT_REGISTERED:
                raise NotRegisteredError(member_of(Code, error.detail)) from error
            raise
        return Registered._make(formats.REGISTERED.unpack_from(answer)[1:])

    async def _ask[Found](self, ask: Callable[[Connection], Awaitable[Found]]) -> Found:
        async def visit(address: Address) -> Found:
            connection = await Connection.dial(address, self._timing, self._tls)
            try:
                return await ask(connection)
            finally:
                await connection.leave()

        return await self._finder.find(visit, self._timing.open)
