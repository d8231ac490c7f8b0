"""What the gateway needs from the rest of the node; the composition root provides it."""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from typing import NamedTuple, Protocol

from quorumbook.node.domain.codes import Code
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.membership.requests import MemberRequest


class KeyView(Protocol):
    """A registered public key."""

    @property
    def number(self) -> int:
        """Its number."""

    @property
    def role(self) -> int:
        """Return the key's role."""

    @property
    def account(self) -> int:
        """Return the account of a trader's key, else 0."""

    @property
    def revoked(self) -> int:
        """Return a value other than 0 if the key is revoked."""

    def is_stopped(self) -> bool:
        """Return whether a kill switch stops the key."""


class SessionView(Protocol):
    """An open session."""

    @property
    def key_number(self) -> int:
        """The key that owns it."""

    @property
    def window(self) -> int:
        """Return how many replies the session stores."""

    @property
    def next_sequence(self) -> int:
        """The next sequence that will be executed."""

    @property
    def on_disconnect(self) -> int:
        """Return the scope of cancel on disconnect, 0 for off."""


class QueryResult(NamedTuple):
    """Records that answer a query.

    `cursor` is 0 if there are no more, else the position at which the next answer begins.
    """

    record_size: int
    record_count: int
    records: bytes
    cursor: int


class Depth(NamedTuple):
    """All price levels of a market, bids then asks, best first, at a sequence of its stream."""

    stream_sequence: int
    levels: bytes


class VenueView(Protocol):
    """Reads of the replicated state, as this node has applied it.

    Nothing here waits or changes anything.
    """

    @property
    def log_index(self) -> int:
        """The last index applied."""

    @property
    def stamp_ns(self) -> int:
        """The venue's time."""

    @property
    def requires_signatures(self) -> bool:
        """Whether every write must be signed."""

    def key_by_public(self, public_key: bytes) -> KeyView | None:
        """Return the key with these 32 bytes."""

    @property
    def disconnect_ms(self) -> int:
        """Return how long a client may be disconnected before its orders are cancelled."""

    @property
    def resume_seconds(self) -> int:
        """How long only makers may trade after a change of leader; 0 for not at all."""

    @property
    def rules_version(self) -> int:
        """The version of the trading rules that apply."""

    @property
    def has_delays_to_restart(self) -> bool:
        """Whether orders wait for a taker delay that a change of leader must begin again."""

    def watched_sessions(self) -> dict[int, int]:
        """Return the next sequence of each session with cancel on disconnect."""

    def yielding_sessions(self, public_key: bytes) -> dict[int, int]:
        """Return the next sequence of the sessions that may be evicted for a new one of the key.

        They are in the order of eviction. The result is empty while there is room.
        """

    def acts_for(self, key: KeyView, account: int) -> bool:
        """Return whether a trader's key may read the account: its own, or its subaccount."""

    def client_of(self, key: KeyView) -> int:
        """Return the owner of a trader's key, and minus its number for the key of a role."""

    def rate_factor(self, owner: int) -> int:
        """Return what the operators have multiplied an owner's rate by."""

    def has_expired(self, key: KeyView) -> bool:
        """Return whether the key belongs to an expired agent."""

    def session(self, number: int) -> SessionView | None:
        """Return the session with this number."""

    def stream_sequence(self, feed: int, stream: int) -> int | None:
        """Return the newest sequence of a stream; with 0 how many events all of a feed have had.

        None when there is no such stream.
        """

    def depth(self, market: int) -> Depth | None:
        """Return all levels of a market."""

    @property
    def current_markets(self) -> Sequence[int]:
        """The numbers of the markets that are not archived, in ascending order."""

    @property
    def archived_sequence(self) -> int:
        """How many events the streams of all archived markets had together."""

    def ticker(self, market: int) -> bytes:
        """Return a TICKER of a market that exists, as of now."""

    def order_count(self, market: int) -> int:
        """Return how many orders rest in the book of a market that exists."""

    def queue(self, market: int) -> bytes:
        """Return BOOKED records of all orders in the book of a market that exists."""

    def find(
        self, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
    ) -> QueryResult | None:
        """Return the records that a query asks for, from `cursor` and up to `most_bytes`.

        None if the subject does not exist.
        """

    def approval_key(self, frame: bytes) -> KeyView | None:
        """Return the key of an APPROVE that was executed, and not replaced since."""
        ...

    def preview_registration(self, frame: bytes) -> Code:
        """Return the result that the key registration in a REGISTER would have now."""

    def is_registered(self, frame: bytes) -> bool:
        """Return whether a REGISTER is the last that its owner has signed, and is done."""

    def preview(self, order: bytes, key: int) -> bytes:
        """Return a preview of the order in a PLACE_WITH_TERMS frame, as a record.

        The order is treated as if the key with this number sent it.
        """


class EventArchive(Protocol):
    """Events that memory has no room for, read in a thread."""

    @property
    def oldest_index(self) -> int | None:
        """Return the first index whose events are stored; None if there are none."""

    def read(
        self, after: int, choose: Callable[[bytes, int], bytes]
    ) -> Awaitable[tuple[int, bytes] | None]:
        """Return the last index that was searched after `after`, and what `choose` selected.

        `choose` receives events, and the index up to which to skip them. The result is None if the
        events after `after` are not stored.
        """

    def find(
        self, before: int, is_early: Callable[[bytes], bool]
    ) -> Awaitable[tuple[int, bool] | None]:
        """Return how far it has searched back from `before`, and whether there are early events.

        None if nothing is stored there.
        """


class EventHistory(Protocol):
    """The latest events in memory, up to a limit."""

    @property
    def archive(self) -> EventArchive | None:
        """Return the archive of older events, if there is one."""

    @property
    def oldest_index(self) -> int:
        """Return the first index whose events are stored."""

    def since(self, index: int) -> Iterator[tuple[int, bytes]]:
        """Yield (log index, events) of the entries after `index`, oldest first.

        They are stored from `oldest_index` on.
        """


class BarrierLostError(Exception):
    """A read barrier could not be had: this node does not lead any more."""


class LeaderAddress(NamedTuple):
    """Where clients reach the leader."""

    node: int
    host: str
    port: int


class Leadership(Protocol):
    """The current leader, and whether this node may serve requests that only a leader may."""

    @property
    def is_leader(self) -> bool:
        """Whether this node leads."""

    @property
    def ready(self) -> bool:
        """Whether this node leads and has applied all that was committed before its term."""

    def is_state_newer_than(self, seconds: float) -> bool:
        """Return whether every command that was acknowledged `seconds` ago is applied here."""

    def leader_address(self) -> LeaderAddress | None:
        """Return the leader's address, None if it is unknown."""

    def without_rules(self, version: int) -> int:
        """Return a node that does not support these rules, or is not connected; 0 for none."""

    def read_barrier(self) -> Awaitable[int]:
        """Return an index that covers every reply given before the call, once it is applied here.

        Raises BarrierLostError.
        """

    def request_proposal(self) -> None:
        """Note that commands wait to be proposed."""


class Members(Protocol):
    """The cluster's member list, and the leader's ways to change it."""

    @property
    def membership(self) -> Membership:
        """The newest committed list."""

    @property
    def leader(self) -> int:
        """The leader's number, 0 if it is unknown."""

    @property
    def is_transferring(self) -> bool:
        """Whether this node still leads, and is handing that over."""

    @property
    def cluster_keys(self) -> Callable[[], Sequence[bytes]]:
        """Returns the cluster's keys that this node accepts now."""

    def progress(self) -> Mapping[int, MemberProgress]:
        """Return how far each member is; empty unless this node leads."""

    def transfer(self, to: int | None) -> bool:
        """Begin to hand the leadership over; return whether a voter can take it."""

    def change(self, request: MemberRequest) -> Awaitable[None]:
        """Return when the new list is applied. Raises ChangeRefusedError or BarrierLostError."""


class GatewayIdentity(NamedTuple):
    """Which node of which cluster clients talk to."""

    cluster_id: bytes
    node: int
