"""`quorumbook demo`: the demonstration that `make run` starts."""

import shlex
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack, nullcontext
from dataclasses import asdict, replace
from functools import partial
from importlib.util import find_spec
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.kind_option import kind_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.demo.load.demo_server import DemoServer, demo_server
from quorumbook.cluster.demo.load.demo_text import report_lines
from quorumbook.cluster.demo.load.demonstration import ROWS, free_base_port, run_demo
from quorumbook.cluster.demo.load.example_exchange import (
    SETTLEMENT,
    can_serve_page,
    example_exchange,
    port_in_use,
    strip_on_page,
    unlist_event,
    void_event,
    watched_page,
)
from quorumbook.cluster.demo.load.flow import Flow, FlowError, read_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.flow_setup import FlowSetupError
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.history import start_history
from quorumbook.cluster.operations.deploy.kinds import Kind, traits_of
from quorumbook.cluster.operations.deploy.settlement import begin, complete
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    Plan,
    create_deployment,
    holds_cluster,
    open_deployment,
    remove_deployment,
)
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.processes import (
    Watch,
    await_leader,
    end_on_sigterm,
    start_nodes,
    stop_all,
)
from quorumbook.cluster.runtime.local.side_processes import sharing_imports, stop_side_processes
from quorumbook.cluster.runtime.output.console import FAILED, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.services.web.settings.processes import find_web
from quorumbook.node._pure import build_form

_LOOK_EVERY_SECONDS = 0.25
_DATA = Path(".quorumbook-demo")
_MARKER = "demonstration"
_NODES = 3
_PAGE_DIVISOR = 10
"""Beside the page, the load is so much shorter: charts wait until the history has recorded it."""
_EXTRAS = "pip install 'quorumbook[settlement,web]'"


@click.command("demo", short_help="start an example exchange, kill its leader and check it")
@kind_option(Kind.TRIAL, Kind.REAL, default=Kind.TRIAL)
@click.option(
    "--flow",
    "file",
    type=click.Path(path_type=Path),
    help="File with recorded orders. Default: generated orders.",
)
@click.option(
    "--rows",
    type=click.IntRange(min=1_000),
    help=f"Number of generated commands.  [default: {ROWS['compiled'] // _PAGE_DIVISOR}; pure: "
    f"{ROWS['pure'] // _PAGE_DIVISOR}; without the page, {_PAGE_DIVISOR} times as many]",
)
@click.option(
    "--seed", type=int, default=1, show_default=True, help="Seed of the generated commands."
)
@click.option(
    "--once", is_flag=True, help="End after the report, with code 0 only if all checks passed."
)
@click.option(
    "--data",
    type=click.Path(file_okay=False, path_type=Path),
    default=_DATA,
    show_default=True,
    help="Folder of the demonstration. Files of an earlier one are removed.",
)
@click.option(
    "--base-port",
    type=click.IntRange(1, 65_435),
    help="As for `up`; the page is at this port + 100. Default: any free ports.",
)
@click.option("--details", is_flag=True, help="Also report latencies, rejections and digests.")
@json_option
def command(
    file: Path | None,
    rows: int | None,
    seed: int,
    *,
    kind: Kind = Kind.TRIAL,
    once: bool,
    data: Path,
    base_port: int | None,
    details: bool,
    as_json: bool,
) -> None:
    """Start an example exchange, kill its leader under load, and check that nothing is lost.

    It has a trading page, a market maker, simulated traders, and a vault on a development chain.
    After the report, it keeps running until Ctrl-C, and a button on the page kills the leader
    again. That button needs the token in the printed link. The page needs the extra `web`.

    Example: quorumbook demo --flow race.csv.gz --once
    """
    tell = (lambda _text: None) if as_json else _tell
    with failures_explained(FlowError, FlowSetupError, ClientError), ExitStack() as ending:
        recorded = read_flow(file) if file else None
        end_on_sigterm()
        with sharing_imports():
            deployment, url, server = _start(ending, data, base_port, kind, tell)
        link = f"{url}/#demo={server.token}" if server else None
        if url and not as_json:
            print_lines("", f"    The exchange is open: {link}", "")
        usual = ROWS[build_form()] // (_PAGE_DIVISOR if url else 1)
        flow = recorded or generate_flow(rows or usual, seed=seed)
        with watched_page(url) if url else nullcontext() as page:
            unlist = partial(unlist_event, data) if url else None
            story = run_demo(deployment, _named(flow) if url else flow, tell, unlist)
        story = replace(story, flow=flow)
        place: dict[str, object] = {
            "url": url,
            "data": str(data.absolute()),
            "page": page and asdict(page),
        }
        lines = report_lines(story, page, details=details)
        traits = traits_of(story.leader_after)
        place["kind"] = traits.as_dict()
        tell(traits.line())
        Result(story.as_dict() | place, *lines).show(as_json=as_json)
        held = all(claim.held for claim in story.claims())
        if not once:
            if url and held:
                void_event(data, story.result.stage.event)
            market = 1 if url else story.result.stage.markets[0]
            start_history(deployment)  # Without the page, it would only have slowed the load.
            if server:
                server.cluster.open(story.killed, story.leader_after.node, story.result.gap_ns)
            print_lines(*_next_steps(data, link, market, story.leader_after.node), err=as_json)
            del story, flow, recorded  # They take hundreds of megabytes for a long flow.
            _stay(deployment, server)
    if not held:
        sys.exit(FAILED)


def _start(
    ending: ExitStack, data: Path, base_port: int | None, kind: Kind, tell: Callable[[str], None]
) -> tuple[Deployment, str | None, DemoServer | None]:
    """Start everything, until `ending`; return the cluster, the page's address and our server."""
    if find_spec("web3") is None or find_spec("eth") is None:
        raise DeploymentError(f"the demonstration needs a development chain: {_EXTRAS}")
    if not (has_page := can_serve_page()):
        print_lines("The trading page and its example markets are left out. They need:", err=True)
        print_lines(f"  {_EXTRAS}", err=True)
    # Held until the nodes run: another demonstration does not touch a running cluster.
    with locked(data):
        plan = Plan(_NODES, _make_room(data, base_port), "default")
        description = Description(plan, kind, SETTLEMENT).completed()
        deployment = create_deployment(data, description.plan)
        (data / _MARKER).touch()
        ending.callback(stop_all, deployment)
        tell(f"starting {_NODES} nodes and a development chain in {data}")
        begin(deployment, description.settlement)
        start_nodes(deployment, deployment.numbers_here())
    await_leader(deployment)
    tell("deploying test USDC and the vault")
    complete(deployment, description.settlement)
    if not has_page:
        if description.protect:
            protect_cluster(deployment, signed_commands=description.signed_commands)
        return deployment, None, None
    tell("listing the example markets; starting the page and the market maker")
    server = ending.enter_context(demo_server(deployment))
    ending.enter_context(strip_on_page(deployment, server))
    url = ending.enter_context(example_exchange(deployment, description, server))
    return deployment, _on_localhost(url), server


def _make_room(data: Path, base_port: int | None) -> int:
    """Remove an earlier demonstration in the folder, and return a base port that is free."""
    if has_earlier := holds_cluster(data):
        _require_replaceable(open_deployment(data))
        stop_side_processes(data)
    if base_port is None:
        base_port = free_base_port()
        while port_in_use(base_port):
            base_port = free_base_port()
    elif taken := port_in_use(base_port):
        raise DeploymentError(
            f"an address of the demonstration, {taken}. Choose another --base-port, or none"
        )
    if has_earlier:
        remove_deployment(data)
    return base_port


def _on_localhost(url: str) -> str:
    """Return the address with a name, because passkeys do not work at an IP address."""
    return url.replace("//127.0.0.1:", "//localhost:")


def _require_replaceable(earlier: Deployment) -> None:
    data = earlier.root
    running = [one.number for one in earlier.members if earlier.running(one.number) is not None]
    if running and not earlier.is_spread:
        page = "".join(
            f", with the page at {_on_localhost(one.url)}" for one in find_web(data) if one.process
        )
        raise DeploymentError(
            f"nodes {running} still run in {data}{page}; `quorumbook down --data {data}` stops them"
        )
    if not (data / _MARKER).exists():
        raise DeploymentError(
            f"{data} contains a cluster that is not a demonstration; choose another --data"
        )


def _named(flow: Flow) -> Flow:
    """Return the flow with a name that tells visitors of the page what its event is."""
    return replace(flow, name=f"Load test ({flow.name})")


def _next_steps(data: Path, url: str | None, market: int, leader: int) -> list[str]:
    commands = (
        "status",
        "account create alice --deposit 1000",
        f"order place alice --market {market} --buy yes --price 0.4 --shares 10",
        f"history trades {market} --limit 10",
        f"node kill {leader}",
    )
    activate = Path(sys.prefix, "bin", "activate")
    return [
        "",
        "To trade by hand or to kill another leader, in a second terminal:",
        *([f"  . {shlex.quote(str(activate))}"] if activate.exists() else []),
        f"  export QUORUMBOOK_DATA={shlex.quote(str(data.absolute()))}",
        *(f"  quorumbook {one}" for one in commands),
        "",
        f"The exchange runs until Ctrl-C: {url}" if url else "The cluster runs until Ctrl-C.",
    ]


def _stay(deployment: Deployment, server: DemoServer | None) -> None:
    watch = Watch(deployment, print_lines)
    try:
        while watch.check():
            time.sleep(_LOOK_EVERY_SECONDS)
            try:
                if server:
                    server.cluster.restart_killed_node()
            except DeploymentError as error:
                print_lines(f"warning: {error}", err=True)
    except KeyboardInterrupt:
        print_lines("stopping")


def _tell(text: str) -> None:
    print_lines(f"{time.strftime('%H:%M:%S')} {text}")
