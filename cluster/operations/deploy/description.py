"""The description of an exchange, from which commands, fault runs and tests build one."""

from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.programs import CLAIMER, PAYER, RECORDER, WEB, ProgramKind
from quorumbook.cluster.operations.deploy.settlement import NONE, SettlementOptions
from quorumbook.cluster.runtime.local.deployment import Plan
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.bound_vault import DEVELOPMENT


class ContradictionError(DeploymentError):
    """Two parts of a description do not go together. The message names them as options."""


@dataclass(frozen=True, slots=True)
class Description:
    """What an exchange should have. Call `completed` before you build one from it."""

    plan: Plan
    kind: Kind | None = None
    """None allows a combination without a name."""
    settlement: SettlementOptions = field(default_factory=lambda: SettlementOptions(chain=""))
    """An empty `chain` is chosen by `completed`."""
    play: str | None = None
    """The name of the play money; "" for the one that the exchange has, or the default."""
    protect: bool = False
    signed_commands: bool = False
    web: bool = False
    url: str = ""
    site: Path | None = None
    history: str | None = None
    """The address of a database; "" for the one that the exchange has, or a file."""
    markets: Path | None = None
    imports_edits: bool = True
    """Whether edits of the file from before are imported. Nobody may have finished them."""
    claimer: bool = False
    payer: bool = False
    backups: str = ""
    web_processes: int | None = None
    """None keeps the number that the exchange has, which is 1 at first."""

    def completed(self, *, is_new: bool = True) -> Self:
        """Add what the kind and the other fields imply. Raises ContradictionError."""
        self._check_kind()
        signed = self.signed_commands or self.kind is Kind.REAL
        protect = self.protect or signed
        play = (self.play or "") if self.kind is Kind.PLAY else self.play
        web = play is not None or any((self.web, self.site, self.url, self.web_processes))
        # Users of the page need money to trade with.
        needs_vault = protect or (web and play is None and is_new)
        chain = self.settlement.chain or (DEVELOPMENT if needs_vault else NONE)
        whole = replace(
            self,
            settlement=self.settlement._replace(chain=chain),
            play=play,
            protect=protect,
            signed_commands=signed,
            web=web,
        )
        _check_combination(whole)
        return whole

    @property
    def programs(self) -> set[ProgramKind]:
        """The programs that it asks for by name."""
        records = self.web or self.payer or bool(self.backups) or self.history is not None
        asked = {WEB: self.web, CLAIMER: self.claimer, PAYER: self.payer, RECORDER: records}
        return {program for program, is_asked in asked.items() if is_asked}

    def _check_kind(self) -> None:
        others = {
            "--play": self.play is not None and self.kind is not Kind.PLAY,
            "--protect": self.protect and self.kind is not Kind.REAL,
            "--signed-commands": self.signed_commands and self.kind is not Kind.REAL,
            "--vault": bool(self.settlement.vault) and self.kind is not Kind.REAL,
        }
        for option, is_given in others.items():
            if self.kind and is_given:
                raise ContradictionError(f"{option} does not go with --kind {self.kind}")


def _check_combination(whole: Description) -> None:
    vault = whole.settlement
    has_chain = vault.chain != NONE or vault.vault or vault.signers
    kind = whole.kind and f"--kind {whole.kind}"
    if whole.play is not None and (has_chain or whole.claimer or whole.protect):
        raise ContradictionError(
            f"{kind or '--play'} runs without a chain: leave out --chain, QUORUMBOOK_CHAIN, "
            "--vault, --signer, --claimer, --protect and --signed-commands"
        )
    if vault.deposits == "fast" and not whole.backups:
        raise ContradictionError("--deposits fast needs --backups, to undo a removed deposit")
    option = kind or ("--signed-commands" if whole.signed_commands else "--protect")
    if whole.protect and vault.chain == NONE:
        raise ContradictionError(
            f"{option} needs --vault"
            if whole.plan.hosts
            else f"{option} needs a vault: leave `--chain none` out"
        )
