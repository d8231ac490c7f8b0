"""The settings of a simulated cluster: members, keys, genesis, and limits that runs reach."""

from dataclasses import dataclass, field
from dataclasses import replace as replace_timing
from functools import lru_cache
from random import Random
from typing import NamedTuple

from msgspec.structs import replace
from nacl.signing import SigningKey

from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION
from quorumbook.cluster.runtime.chain.vault_versions import FALLBACK_REVISION
from quorumbook.config import Member, NodeConfig, load_profile
from quorumbook.config.schema import Profile, Storage
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.domain import since
from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.domain.limits import Limit

PEER_PORT = 7000
CLIENT_PORT = 7001
HTTP_PORT = 7002
EPOCH_NS = 1_800_000_000 * 1_000_000_000
_SMALL = Timing(
    frame_bytes=600,
    window_bytes=4_000,
    chunk_bytes=4_096,
    chunk_window=3,
    margin_bytes=400,
    entry_bytes=4_096,
)
_LARGE = Timing(margin_bytes=64 << 10, probe_bytes=1 << 20)
THIEF = SigningKey(b"a key that a thief has made".ljust(32, b"."))
_OPERATOR = SigningKey(b"operator of a simulated venue".ljust(32, b"."))


@lru_cache(maxsize=1)
def _profile() -> Profile:
    return load_profile("default")


@lru_cache(maxsize=64)
def trader_key(number: int) -> SigningKey:
    """Return the key of the `number`th simulated trader."""
    return SigningKey(f"simulated trader {number}".encode().ljust(32, b"."))


@lru_cache(maxsize=64)
def replica_key(number: int) -> SigningKey:
    """Return the key of the settler beside the node `number`."""
    return SigningKey(f"simulated settler {number}".encode().ljust(32, b"."))


@lru_cache(maxsize=64)
def stopper_key(number: int) -> SigningKey:
    """Return the key with which the settler beside the node `number` halts the exchange."""
    return SigningKey(f"simulated stopper {number}".encode().ljust(32, b"."))


class Versions(NamedTuple):
    """The versions that a run must have. With 0, the seed draws one."""

    rules: int = 0
    """The trading rules, which then stay. Signed runs and member changes need the newest."""
    vault: int = 0
    """The version of the vault, in a run with a chain."""


DRAWN = Versions()


@dataclass(slots=True)
class Setting:
    """The settings of one cluster.

    Small sizes, which some seeds use, reach limits with little data.
    """

    nodes: int
    genesis: Genesis
    cluster_key: bytes
    timing: Timing
    segment_bytes: int
    has_vault: bool = False
    """Whether the venue's money is a vault's."""
    is_upgraded: bool = False
    """Whether some nodes begin with a program that supports no newer rules than the genesis."""
    epoch_ns: int = EPOCH_NS
    _configs: dict[int, NodeConfig] = field(default_factory=dict)
    changes_members: bool = False
    is_protected: bool = False
    """Whether the operators protect the exchange before anybody trades."""
    late_limit: int = 0
    """The limit on late fills that they then vote for, in micro-USDC."""
    versions: Versions = DRAWN

    @property
    def vault_version(self) -> int:
        """The version of the vault. Before an upgrade, version 3 runs under the first rules."""
        if self.versions.vault:
            return self.versions.vault
        if self.is_protected:
            # With version 1, any command may seal a batch, which gives a thief more chances.
            return 1 if self.genesis.cluster_id[7] % 4 == 0 else ROOT_VERSION
        is_old = self.genesis.rules_version == RULES_VERSION and not self.is_upgraded
        return 1 if is_old else ROOT_VERSION

    @property
    def named_code(self) -> tuple[int, int]:
        """The vault's version and revision in its binding. With zeros, the settlers report them.

        A run is short, so most of its trades get fallback prices only if the binding names both.
        """
        has_fallbacks = self.genesis.rules_version >= since.FALLBACK_PRICES
        if has_fallbacks and self.vault_version == ROOT_VERSION and self.genesis.cluster_id[10] % 4:
            return ROOT_VERSION, FALLBACK_REVISION
        return 0, 0

    def allow_protection(self) -> None:
        """Choose the newest rules, and a quorum of resolvers that protection accepts."""
        self.is_protected, self.is_upgraded = True, False
        drawn, limits = self.genesis.cluster_id, list(self.genesis.limits)
        limits[Limit.RESOLVER_QUORUM] = 2
        # Batches are sealed all the time, because only their signatures are checked.
        limits[Limit.RESUME_SECONDS] = 0
        limits[Limit.BATCHES_PENDING] = 1_024
        limits[Limit.BATCH_GAS] = max(200_000, limits[Limit.BATCH_GAS])
        self.timing = replace_timing(self.timing, statement=0.06)
        self.genesis = Genesis(drawn, 0, bytes(_OPERATOR.verify_key), tuple(limits), NEWEST_RULES)

    def allow_member_changes(self) -> None:
        """Choose rules that have member changes, and waits that fit into a run."""
        self.changes_members = True
        drawn, limits = self.genesis.cluster_id, self.genesis.limits
        if not self.is_upgraded:
            self.genesis = Genesis(drawn, 0, bytes(_OPERATOR.verify_key), limits, NEWEST_RULES)
        self.timing = replace_timing(
            self.timing,
            catch_up=0.1,
            silent_voter=(0.15, 60.0)[drawn[6] % 2],
            dial_back=0.3,
        )

    @property
    def numbers(self) -> list[int]:
        """The numbers of the nodes that the cluster is created with."""
        return list(range(1, self.nodes + 1))

    @property
    def operator(self) -> SigningKey:
        """The key that genesis trusts."""
        return _OPERATOR

    @property
    def window_most(self) -> int:
        """Return the largest window of replies that a session may request."""
        return self.genesis.limits[Limit.REPLIES_PER_SESSION]

    def address(self, number: int) -> str:
        """Return the first host of one of these nodes."""
        return f"10.0.0.{number}"

    @property
    def client_addresses(self) -> list[tuple[str, int]]:
        """The addresses that clients are given."""
        return [(self.address(number), CLIENT_PORT) for number in self.numbers]

    def config(self, number: int) -> NodeConfig:
        """Return the first configuration of one of these nodes."""
        known = self._configs.get(number)
        if known is None:
            profile = _profile()
            known = self._configs[number] = NodeConfig(
                number,
                "/node",
                [
                    Member(member, self.address(member), CLIENT_PORT, PEER_PORT, HTTP_PORT)
                    for member in self.numbers
                ],
                profile.timing,
                profile.groups,
                profile.gateway,
                _storage(profile, self.segment_bytes),
                profile.logging,
            )
        return known

    def joining_config(self, number: int, members: list[Member]) -> NodeConfig:
        """Return the configuration of a node that was added to `members`."""
        return replace(self.config(1), number=number, members=members, joins=True)


def _storage(profile: Profile, segment_bytes: int) -> Storage:
    return replace(profile.storage, journal_segment_bytes=segment_bytes)


def _draw_rules(chance: int) -> tuple[int, bool]:
    """Return the first rules and whether they are upgraded. 11 of 16 seeds have a launch's."""
    older = {
        0: (RULES_VERSION, True),
        8: (RULES_VERSION, True),
        2: (RULES_VERSION, False),
        1: (NEWEST_RULES - 1, True),
        5: (NEWEST_RULES - 1, False),
    }
    return older.get(chance % 16, (NEWEST_RULES, False))


def draw_setting(
    random: Random, nodes: int, *, has_vault: bool, versions: Versions = DRAWN
) -> Setting:
    """Draw a cluster of `nodes` nodes; one with a vault has small batches."""
    limits = list(default_limits())
    limits[Limit.SWEEP_ITEMS_PER_GROUP] = 16
    limits[Limit.CANCELS_PER_COMMAND] = random.choice((2, 8, 256))
    limits[Limit.FILLS_PER_ORDER] = random.choice((2, 8, 1_000))
    limits[Limit.OPEN_ORDERS_PER_ACCOUNT] = random.choice((8, 40, 100_000))
    limits[Limit.AGENTS_PER_ACCOUNT] = 3
    limits[Limit.RECENT_IDS_PER_ACCOUNT] = 8
    limits[Limit.REPLIES_PER_SESSION] = random.choice((16, 64, 8_192))
    if has_vault:
        limits[Limit.BATCH_SECONDS] = 1
        limits[Limit.BATCH_GAS] = random.choice((1, 200_000, 8_000_000))
        limits[Limit.BATCHES_PENDING] = random.choice((3, 1_024, 1_024, 1_024))
    cluster_id = random.randbytes(16)
    # By the cluster's id: a seed draws what follows as it did before there were these.
    limits[Limit.RESUME_SECONDS] = int(cluster_id[0] % 8 == 0)
    limits[Limit.CONVERSION_FEE_BPS] = (0, 30)[cluster_id[1] % 2]
    # With a challenge window nothing is settled at once, without one nothing can be disputed.
    limits[Limit.CHALLENGE_SECONDS] = (0, 0, 1)[cluster_id[3] % 3]
    rules, is_upgraded = (versions.rules, False) if versions.rules else _draw_rules(cluster_id[4])
    genesis = Genesis(cluster_id, 0, bytes(_OPERATOR.verify_key), tuple(limits), rules)
    small = random.random() < 0.7
    return Setting(
        nodes,
        genesis,
        random.randbytes(32),
        replace_timing(
            _SMALL if small else _LARGE,
            heartbeat=random.choice((0.03, 0.05, 0.05)),
            spare_delay=0.005 if cluster_id[15] % 4 == 0 else 0.0,
        ),
        random.choice((4_000, 20_000)) if small else 1 << 20,
        has_vault,
        is_upgraded=is_upgraded,
        versions=versions,
    )
