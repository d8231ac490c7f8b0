"""What `up` is asked for: a public file, and options that add to it. Tests build it directly."""

import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Final, Self

from msgspec import structs

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.programs import CLAIMER, PAYER, RECORDER, WEB
from quorumbook.cluster.operations.deploy.saved_file import BLOCK_LIST, OPTIONAL, with_program
from quorumbook.cluster.operations.deploy.settlement import NONE, SettlementOptions
from quorumbook.cluster.operations.public_file.exchange_file import (
    CHAIN_VARIABLE,
    FILE,
    NO_VAULT,
    ExchangeFile,
    Hosts,
    Mistake,
    mistakes_error,
    read_exchange,
    usual_window,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of_webhooks
from quorumbook.cluster.operations.public_file.named_files import (
    mistakes_in_files,
    read_named_files,
)
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, Plan, genesis_limits
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.bound_vault import DEVELOPMENT
from quorumbook.config.text_files import read_text

_OF_SERVERS: Final = (
    *("release", "operators", "administrators", "alerts"),
    *("late_limit", "keep_unfilled_orders_days", "encrypt_backups"),
)
_PERMANENT: Final = f"it is permanent: copy it from the exchange's {FILE}"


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
    """Without `signed_commands`, only tests use it."""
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
    file: Path | None = None
    """It takes the place of the exchange's saved file."""
    is_restored: bool = False
    """Whether the log already has the kind and the limits that `file` names."""
    lost: ExchangeFile | None = None
    """The saved file of the exchange that is restored, if `file` is another one."""
    mentions_unused_keys: bool = True
    """Whether a note names the keys of `file` that only `launch` uses."""

    @property
    def nearest_kind(self) -> Kind:
        """The kind that it asks for, also by other options than --kind."""
        if self.kind or not (self.signed_commands or self.play is not None):
            return self.kind or Kind.TRIAL
        return Kind.REAL if self.signed_commands else Kind.PLAY

    def resolved(
        self, saved: ExchangeFile, kept: Mapping[str, bytes], *, is_new: bool
    ) -> tuple[Self, ExchangeFile, dict[str, bytes]]:
        """Return it completed, the file to save, and the files that it names anew.

        `kept` has the exchange's copies of named files, by their paths in `saved`.
        """
        file, files, asked = saved, dict[str, bytes](), self
        if self.file:
            before = None if is_new or self.is_restored else saved
            file, files, unused = _read_local(self.file, before, kept, is_restored=self.is_restored)
            if unused and self.mentions_unused_keys:
                print_lines(f"note: only `launch` uses {', '.join(unused)}", err=True)
            is_new_kind = (is_new or file.kind != saved.kind) and not self.is_restored
            asked = self._with_vault_of(file, is_new_kind=is_new_kind)
        whole = asked.completed(is_new=is_new)
        # A new exchange without a file has the limits of its plan.
        if not self.is_restored and (self.file or not is_new):
            kind = whole.nearest_kind if file.kind == Kind.TRIAL else file.kind
            window = usual_window(kind, None if is_new else saved)
            file = structs.replace(file, limits=window | file.limits)
            if is_new:
                limits = genesis_limits(file.profile, file.limits)
                whole = replace(whole, plan=replace(whole.plan, limits=limits))
        elif self.lost:  # Otherwise a file that names no window would end it.
            file = structs.replace(file, limits=usual_window(file.kind, self.lost) | file.limits)
        if whole.site:
            site, pictures = read_site(whole.site)
            files = {name: one for name, one in files.items() if not name.startswith("site.")}
            file, files = structs.replace(file, site=site), files | pictures
        return whole, whole._added_to(file), files  # noqa: SLF001 - of the same class

    def _with_vault_of(self, file: ExchangeFile, *, is_new_kind: bool) -> Self:
        """Add what a file says about the money. An exchange of no named kind stays as it is."""
        vault, wish = file.vault, self.settlement
        chain = os.environ.get(CHAIN_VARIABLE, "") if vault.chain == CHAIN_VARIABLE else vault.chain
        delay = (
            vault.withdrawal_delay if vault.withdrawal_delay != NO_VAULT.withdrawal_delay else None
        )
        if file.has_vault:
            wish = wish._replace(
                chain=wish.chain or chain or DEVELOPMENT,
                vault=wish.vault or vault.address * is_new_kind,
                withdrawal_delay=wish.withdrawal_delay or delay,
                deposits=wish.deposits or vault.deposits,
            )
        return replace(
            self,
            kind=self.kind or (Kind(file.kind) if is_new_kind else None),
            settlement=wish,
            play=self.play or file.currency or self.play,
            web=self.web or bool(file.hosts.web),
            backups=self.backups or file.backups,
        )

    def _added_to(self, file: ExchangeFile) -> ExchangeFile:
        asked = {CLAIMER: self.claimer, PAYER: self.payer, RECORDER: self.history is not None}
        for kind in (kind for kind, is_asked in asked.items() if is_asked):
            file = with_program(file, kind)
        if self.web:
            file = with_program(file, WEB, self.web_processes or len(file.hosts.web) or 1)
        store = self.backups or file.backups
        if store and "://" not in store:
            store = str(Path(store).expanduser().absolute())
        return structs.replace(
            file,
            kind=Kind.REAL.value if self.signed_commands else file.kind,
            url=self.url or file.url,
            backups=store.rstrip("/"),
            markets=str(self.markets.absolute()) if self.markets else file.markets,
        )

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

    def _check_kind(self) -> None:
        others = {
            "--play": self.play is not None and self.kind is not Kind.PLAY,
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
            "--vault, --signer, --claimer and --signed-commands"
        )
    if vault.deposits == "fast" and not whole.backups:
        raise ContradictionError("--deposits fast needs --backups, to undo a removed deposit")
    option = kind or "--signed-commands"
    if whole.protect and vault.chain == NONE:
        raise ContradictionError(f"{option} needs a vault: leave `--chain none` out")


def plan_in(file: ExchangeFile) -> Plan:
    """Return the nodes with which a file's exchange begins on this machine."""
    limits, has_tls = genesis_limits(file.profile, file.limits), bool(file.client_tls)
    return Plan(
        len(file.hosts.nodes), file.base_port, file.profile, client_tls=has_tls, limits=limits
    )


def check_restored_file(path: Path, lost: ExchangeFile | None) -> ExchangeFile:
    """Return the file for a restore of `lost`, if that is known. Raises DeploymentError."""
    file = read_exchange(path, is_local=True)
    mistakes = [*_mistakes_in(file, read_named_files(path.parent, file, {}))]
    if lost:
        names = _changed_money(file, lost) or ["kind"] * (file.kind != lost.kind)
        mistakes += [(name, _PERMANENT) for name in names]
    if mistakes:
        raise mistakes_error(read_text(path), str(path), mistakes)
    return file


def _mistakes_in(file: ExchangeFile, files: Mapping[str, bytes]) -> Iterator[Mistake]:
    yield from mistakes_in_files(file, files)
    if file.vault.deposits and not file.backups:
        yield "vault.deposits", "it needs `backups`, to undo a removed deposit"


def _changed_money(file: ExchangeFile, saved: ExchangeFile) -> list[str]:
    """Return the keys about an exchange's money that can never change, and differ."""
    if saved.kind not in {Kind.TRIAL, file.kind}:
        return ["kind"]
    old, new = saved.vault, file.vault
    differs = {"currency": saved.currency not in {"", file.currency}}
    if saved.has_vault and file.has_vault:
        # A file may leave out the address and the chain, which the first start has chosen.
        differs |= {
            "vault.address": new.address not in {"", old.address},
            "vault.chain": new.chain not in {"", old.chain},
            "vault.deposits": new.deposits != old.deposits,
            "vault.withdrawal_delay": new.withdrawal_delay != old.withdrawal_delay,
        }
    elif saved.has_vault:  # A trial with a site gets a development chain without naming it.
        differs["vault"] = file.kind != Kind.TRIAL or old.chain == CHAIN_VARIABLE
    return [name for name, is_changed in differs.items() if is_changed]


def _mistakes_in_change(file: ExchangeFile, saved: ExchangeFile) -> Iterator[Mistake]:
    for name in ("base_port", "profile", "client_tls"):
        if (getattr(file, name) or 0) != (getattr(saved, name) or 0):
            yield name, _PERMANENT
    yield from ((name, _PERMANENT) for name in _changed_money(file, saved))
    if len(file.hosts.nodes) != len(saved.hosts.nodes):
        yield "hosts.nodes", "`quorumbook members` changes the nodes"


def _read_local(
    path: Path, saved: ExchangeFile | None, kept: Mapping[str, bytes], *, is_restored: bool
) -> tuple[ExchangeFile, dict[str, bytes], list[str]]:
    """Return a file for this machine, the files that it names, and the keys that it has lost.

    Raises DeploymentError.
    """
    file = read_exchange(path, is_local=True)
    files = read_named_files(path.parent, file, kept)
    if mistakes := [
        *_mistakes_in(file, files),
        *(() if is_restored else errors_of_webhooks(file)),
        *(_mistakes_in_change(file, saved) if saved else ()),
    ]:
        raise mistakes_error(read_text(path), str(path), mistakes)
    if saved and not (path.parent / file.access.get("block_list", "")).is_file():
        files.pop(BLOCK_LIST, None)  # That is the exchange's copy, which may be edited by hand.
    if saved and saved.has_vault:  # With what the file may leave out.
        file = structs.replace(file, vault=saved.vault)
    hosts = file.hosts
    here = Hosts(nodes=(LOCAL_HOST,) * len(hosts.nodes))
    local = structs.replace(file, **{name: getattr(ExchangeFile(), name) for name in _OF_SERVERS})
    local = structs.replace(
        local, hosts=here, markets=file.markets and str((path.parent / file.markets).absolute())
    )
    for kind in (kind for kind in OPTIONAL if hosts.of(kind.host_key)):
        local = with_program(local, kind, len(hosts.of(kind.host_key)))
    unused = [name for name in _OF_SERVERS if getattr(file, name) != getattr(local, name)]
    unused += [
        f"hosts.{n}"
        for n in Hosts.__struct_fields__
        if getattr(hosts, n) and not getattr(local.hosts, n)
    ]
    return local, files, unused


def read_site(path: Path) -> tuple[dict[str, Any], dict[str, bytes]]:
    """Return a site's file as [site], and its pictures. Raises ConfigError for a mistake."""
    # Pillow loads slowly.
    from quorumbook.cluster.services.web.settings.site.appearance import Appearance
    from quorumbook.cluster.services.web.settings.site.settings import FILES, load_site

    Appearance(site := load_site(path))
    values = {name: value for name, value in structs.asdict(site).items() if value}
    return values, {
        f"site.{name}": Path(values[name]).read_bytes() for name in FILES if name in values
    }
