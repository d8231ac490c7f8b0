"""The three kinds of exchange, and how another exchange differs from the nearest one."""

from enum import StrEnum
from typing import NamedTuple

from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.play_money import currency_in
from quorumbook.cluster.services.markets.source import DEVELOPMENT_CHAINS
from quorumbook.contracts.artefacts import DEFAULT_VERSION


class Kind(StrEnum):
    """A combination of money and protection that has a name."""

    TRIAL = "trial"
    PLAY = "play"
    REAL = "real"


class Traits(NamedTuple):
    """What decides the kind of an exchange."""

    has_play_money: bool = False
    chain_id: int = 0
    """0 without a vault."""
    vault_version: int = 0
    """0 if it is not known yet."""
    is_protected: bool = False
    has_signed_commands: bool = False

    @property
    def is_on_public_chain(self) -> bool:
        """Whether its vault may hold money of value."""
        return self.chain_id not in (0, *DEVELOPMENT_CHAINS)

    @property
    def has_old_vault(self) -> bool:
        """Whether its vault is known not to be the newest."""
        return 0 < self.vault_version < DEFAULT_VERSION

    @property
    def nearest(self) -> Kind:
        """The kind that it has, or should have."""
        if self.is_protected or self.is_on_public_chain:
            return Kind.REAL
        return Kind.PLAY if self.has_play_money else Kind.TRIAL

    @property
    def differences(self) -> list[str]:
        """How it differs from that kind."""
        is_real, version = self.nearest is Kind.REAL, self.vault_version
        found = {
            "no protection": is_real and not self.is_protected,
            "no signed commands": is_real and not self.has_signed_commands,
            f"version {version} of the vault": self.has_old_vault,
        }
        return [text for text, differs in found.items() if differs]

    def as_dict(self) -> dict[str, object]:
        """Return the kind as JSON types. `name` is null unless the exchange has exactly one."""
        nearest, differences = self.nearest.value, self.differences
        return {
            "name": None if differences else nearest,
            "nearest": nearest,
            "differences": differences,
        }

    def line(self) -> str:
        """Return the kind for people."""
        where = ", on a development chain" if self.chain_id in DEVELOPMENT_CHAINS else ""
        if self.differences:
            return f"kind: like {self.nearest}, but with {' and '.join(self.differences)}{where}"
        return f"kind: {self.nearest}{where}"

    def warnings(self) -> list[str]:
        """Return what the users' money lacks on a public chain."""
        found = []
        if self.is_on_public_chain and not self.has_signed_commands:
            found.append(
                f"warning: the vault is on the public chain {self.chain_id}, and the exchange has "
                "no signed commands. A thief on one node's machine can take all its money. "
                "`quorumbook doctor` names the steps that make it safe"
            )
        if self.is_on_public_chain and self.has_old_vault:
            found.append(
                f"warning: version {self.vault_version} of the vault protects less against stolen "
                "keys than the newest: see docs/operate/old-vaults.md"
            )
        return found


def require_development_chain(chain_id: int) -> None:
    """Raise DeploymentError for a public chain: only `launch` gives real money every protection."""
    if chain_id not in DEVELOPMENT_CHAINS:
        raise DeploymentError(
            f"a vault on the public chain {chain_id} may hold real money, so its exchange needs "
            "separate machines, several operators and backups. Make it with `quorumbook launch`: "
            "see docs/start/real-money-launch.md"
        )


def traits_of(status: NodeStatus) -> Traits:
    """Return what a node reports."""
    setup = status.venue.setup
    is_marked = bool(currency_in(bytes.fromhex(setup.first_address)))
    return Traits(
        is_marked and not setup.chain_id,
        setup.chain_id,
        setup.vault_version,
        setup.is_protected,
        setup.requires_signatures,
    )
