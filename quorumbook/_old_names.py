"""Keeps the import names of version 0.1.0: `from client import Client` gives `quorumbook.client`.

A user's own `client.py` or `config.py` comes first: the finder for old packages is the last one
that Python asks. Nothing is loaded twice, so both names give the same classes.
"""

from __future__ import annotations

import sys
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Sequence
    from types import ModuleType

PACKAGES = ("chaos", "client", "cluster", "config", "contracts", "node")
_CLIENT_FOLDERS = {
    "commands": "accounts administration batch command_sender depositing order_entry order_groups "
    "resolving vault",
    "event_types": "event_header events private_events public_events vault_events venue_events",
    "record_types": "key_records life_records owner_records records vault_records",
    "streams": "answers book_view followed_streams freshness market_data order_queues reader "
    "state_feed steps subscription tickers",
    "transport": "connection deadline host_names leader_finder loop_binding refused_commands "
    "resend session signatures threaded_call tls window_turns",
}
_PROTOCOL = "node.protocol"
_SETTLEMENT = "cluster.settlement"
_OLD_VAULTS = {
    "ledger": "batch_parts liabilities remainder restoring",
    "settler": "part_verifier",
}
MOVED = {
    f"{_PROTOCOL}.acts": f"{_PROTOCOL}.admin_commands",
    **{
        f"client.{module}": f"client.{folder}.{module}"
        for folder, modules in _CLIENT_FOLDERS.items()
        for module in modules.split()
    },
    **{
        f"{_SETTLEMENT}.{folder}.{module}": f"{_SETTLEMENT}.old_vaults.{module}"
        for folder, modules in _OLD_VAULTS.items()
        for module in modules.split()
    },
}
"""Modules that have another place in their package now."""

_CHAIN_MODULES = (
    "batch_sender event_search funds http_provider node_errors recent_chain root_history rpc_nodes "
    "settle_calldata typed_data vault_chain vault_history vault_interface vault_reader "
    "vault_wallet wallet web3_chain withdrawal_queue"
)
MOVED_IN_CLUSTER = {
    "commands.history.durations": "commands.options.durations",
    "deploy.__main__": "machines.__main__",
    "deploy.database_roles": "machines.database_roles",
    "deploy.generated": "machines.generated",
    "deploy.restored_history": "restored_history",
    "deploy.units": "machines.units",
    "history.embedded": "deploy.history",
    "local.side_upgrade": "deploy.side_upgrade",
    "local.upgrade_record": "deploy.upgrade_record",
    "local.upgrading": "deploy.upgrading",
    "machines.describing": "public_file.describing",
    "machines.exchange_fields": "public_file.exchange_fields",
    "machines.exchange_file": "public_file.exchange_file",
    "markets.embedded": "deploy.markets",
    "markets.maker.embedded": "deploy.maker",
    "markets.maker.settings": "markets.maker_settings",
    "markets.resolvers.embedded": "deploy.resolvers",
    "settlement.chain": "chain",
    **{f"settlement.chain.{module}": f"chain.{module}" for module in _CHAIN_MODULES.split()},
    "settlement.claimer.embedded": "deploy.claimer",
    "settlement.embedded": "deploy.settlement",
    "settlement.ledger.payload": "chain.payload",
    "settlement.log_rotation": "service.log_rotation",
    "settlement.logs": "service.logs",
    "settlement.settler_nodes": "deploy.settler_nodes",
    "web.agents": "agents",
    "web.catalogue_tables": "catalogue.tables",
    "web.embedded": "deploy.web",
    "web.store": "catalogue.store",
    "web.admission.countries": "web.countries",
    "web.http.endpoint": "web.serving.endpoint",
    "web.http.fast_path": "web.serving.fast_path",
    "web.http.http_protocol": "web.serving.http_protocol",
    "web.http.idempotency": "web.retries.answers",
    "web.http.open_files": "web.serving.open_files",
    "web.http.operations": "web.serving.operations",
    "web.http.rates": "web.old_names.rates",
    "web.http.request_input": "web.serving.request_input",
    "web.http.routing": "web.serving.routing",
    "web.http.websocket_upgrade": "web.old_names.websocket_upgrade",
    "web.routes.order_copies": "web.retries.order_copies",
    "web.stream.fragments": "web.http.fragments",
    "web.venue.acting": "web.trading.acting",
    "web.venue.approvals": "web.trading.approvals",
    "web.venue.past_orders": "web.retries.past_orders",
    "web.venue.placing": "web.trading.placing",
    "web.venue.recent_orders": "web.retries.recent_orders",
    "web.venue.shared_requests": "web.retries.shared_requests",
    "web.venue.vault_events": "chain.vault_events",
}
"""Modules that moved after they were released as `quorumbook.cluster.NAME`."""

MOVED_NAMES = {
    "chain.batch_sender": {"chain.sender": "GasPrice InsufficientGasFundsError with_spare"},
    "deploy.claimer": {"deploy.old_constants": "METRICS_PORT=CLAIMER_PORT"},
    "deploy.maker": {"deploy.old_constants": "METRICS_PORT=MAKER_PORT"},
    "deploy.resolvers": {"deploy.old_constants": "METRICS_PORT=RESOLVER_PORT"},
    "deploy.web": {"deploy.old_constants": "PORT=WEB_PORT", "deploy.starter": "START_SECONDS_MAX"},
    "launch.messages": {"releases.quorum": "QUORUM=LEAST"},
    "releases.signing": {"releases.quorum": "QUORUM=LEAST"},
    "local.side_processes": {
        "deploy.old_constants": "CLAIMER=CLAIMER_FOLDER",
        "deploy.programs": "OF_MARKETS=MARKETS_FOLDERS OTHERS=OTHER_FOLDERS",
    },
    "markets.programs": {
        "deploy.markets": "find_programs require_unedited_file",
        "deploy.starter": "MarketsProgram=ProgramState",
    },
    "deploy.settlement": {
        "settlement.bound_vault": "REACHED_SECONDS_MAX await_settled await_vault deposit "
        "owner_address settler_file",
    },
    "backups.database_restore": {"restored_history": "align_history"},
    "history.running": {
        "service.health": "Figures",
        "service.source": "SILENCE_SECONDS find_source",
    },
    "parsing.written_times": {"parsing.written_durations": "duration_text written_duration"},
    "settlement.procedures.exits": {"chain.vault_versions": "LEFT"},
    "settlement.settler.metrics": {"service.health": "serve"},
    "web.play": {"web.fairness.shares": "UNINVITED_AN_HOUR"},
    "web.polymarket.gamma_rows": {"web.old_names.tags": "has_tag"},
    "web.stream.connection": {"web.stream.trading_connection": "TradingConnection"},
    "web.trading.placing": {
        "web.retries.earlier_orders": "EVENTS_MAX",
        "web.retries.order_feed": "CHECK_SECONDS",
        "web.retries.order_ids": "client_order_id_of",
    },
}
"""Names that left a module of `quorumbook.cluster` which still exists, by their new module.

OLD=NEW is one that has another name there."""

LEFT_CONTRACTS = {
    "deploy": {"chain.old_sending": "await_receipt deploy_usdc deploy_vault send_signed usdc_of"},
}
"""The same for modules of `quorumbook.contracts`. Their new modules are in `quorumbook.cluster`."""

_CLUSTER = "quorumbook.cluster."
_NEW_HOMES = {
    **{_CLUSTER + module: homes for module, homes in MOVED_NAMES.items()},
    **{f"quorumbook.contracts.{module}": homes for module, homes in LEFT_CONTRACTS.items()},
}
_RECORDS = "quorumbook.client.record_types"
RENAMED = {
    "quorumbook.client.commands.administration": {"Bounds": "TradingLimits"},
    "quorumbook.client.commands.batch": {"outcomes": "run_all"},
    f"{_RECORDS}.life_records": {
        "StopRecord": "KillSwitchRecord",
        "parse_stops": "parse_kill_switches",
    },
    f"{_RECORDS}.owner_records": {
        "BoundsRecord": "TradingLimitsRecord",
        "KinRecord": "SubaccountRecord",
        "parse_bounds": "parse_trading_limits",
        "parse_kin": "parse_subaccounts",
    },
    f"{_RECORDS}.records": {
        "ClearingRecord": "AuctionPriceRecord",
        "parse_clearings": "parse_auction_prices",
    },
    f"{_RECORDS}.vault_records": {
        "HolderRecord": "VaultAccountRecord",
        "LaneRecord": "PositionChangeRecord",
        "SightingRecord": "ReportedEntryRecord",
        "parse_holders": "parse_vault_accounts",
        "parse_lanes": "parse_position_changes",
        "parse_sightings": "parse_reported_entries",
    },
}
"""Functions and classes that have another name now. A module has the old ones, too, once it is
imported by its own old name. Methods keep their old names in their class."""


class _Alias:
    """Loads a module by its new name and registers it under the old one as well."""

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python create an empty module, which `exec_module` replaces."""

    def exec_module(self, module: ModuleType) -> None:
        """Replace the empty module; the import statement returns what is in `sys.modules`."""
        from importlib import import_module  # noqa: PLC0415 - every Python process loads this file

        name = module.__name__
        found = import_module(_new_name(name))
        for old, new in RENAMED.get(found.__name__, {}).items():
            setattr(found, old, getattr(found, new))
        sys.modules[name] = found


class _OldModules:
    """Finds modules such as `client.errors`. Comes first, or their files would be loaded twice."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the spec of a module in one of our packages, but not in a user's own."""
        del path, target
        top, _, rest = name.partition(".")
        if not rest or top not in PACKAGES:
            return None
        ours = sys.modules.get(f"quorumbook.{top}")
        if ours is None or sys.modules.get(top) is not ours:
            return None
        from importlib.util import find_spec, spec_from_file_location  # noqa: PLC0415

        found = find_spec(_new_name(name))
        if found is not None and rest == "__main__":  # `python -m node` needs code, not a module.
            return spec_from_file_location(name, found.origin)
        return ModuleSpec(name, _Alias()) if found else None  # type: ignore[arg-type]


class _Moved:
    """Finds what has moved inside `quorumbook.cluster`, or into it."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the spec of a module that has moved, or that some names have left."""
        if name.startswith(_CLUSTER) and name.removeprefix(_CLUSTER) in MOVED_IN_CLUSTER:
            if name.endswith(".__main__"):  # `python -m` needs the new module's code.
                from importlib.util import find_spec, spec_from_file_location  # noqa: PLC0415

                moved = find_spec(_new_name(name))
                return moved and spec_from_file_location(name, moved.origin)
            return ModuleSpec(name, _Alias())  # type: ignore[arg-type]
        found = PathFinder.find_spec(name, path, target) if name in _NEW_HOMES else None
        if found is not None and found.origin is not None:
            found.loader = _WithMovedNames(name, found.origin)
        return found


class _WithMovedNames(SourceFileLoader):
    """Loads a module that imports its former names when somebody asks for them."""

    def exec_module(self, module: ModuleType) -> None:
        """Run the module, and give it a `__getattr__`."""
        from importlib import import_module  # noqa: PLC0415

        def moved(name: str) -> object:
            for home, names in _NEW_HOMES[self.name].items():
                for old, _, new in (one.partition("=") for one in names.split()):
                    if old == name:
                        return getattr(import_module(_CLUSTER + home), new or old)
            raise AttributeError(f"module {self.name!r} has no attribute {name!r}")

        super().exec_module(module)
        vars(module)["__getattr__"] = moved


def find_moved() -> None:
    """Keep the released names inside `quorumbook.cluster` and `quorumbook.contracts` working."""
    if not any(isinstance(finder, _Moved) for finder in sys.meta_path):
        sys.meta_path.insert(0, _Moved())


def find_package(name: str) -> ModuleSpec:
    """Return the spec of one of our packages, by its old name.

    An installation asks for it when no other package of that name is found: see setup.py.
    """
    _find_modules()
    return ModuleSpec(name, _Alias(), is_package=True)  # type: ignore[arg-type]


def answer_to(name: str) -> None:
    """Make the package that is being imported as `name` the one that is `quorumbook.name`.

    In a checkout Python finds the folder `client` by itself.
    """
    from importlib import import_module  # noqa: PLC0415

    sys.modules[name] = import_module(f"quorumbook.{name}")
    _find_modules()


def _find_modules() -> None:
    if not any(isinstance(finder, _OldModules) for finder in sys.meta_path):
        sys.meta_path.insert(0, _OldModules())


def _new_name(name: str) -> str:
    if name.startswith(_CLUSTER):
        return _CLUSTER + MOVED_IN_CLUSTER[name.removeprefix(_CLUSTER)]
    return f"quorumbook.{MOVED.get(name, name)}"
