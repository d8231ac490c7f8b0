"""A SyncClient has every method of the client, with its types."""

import re
import subprocess
import sys
from importlib.util import find_spec
from inspect import getattr_static, unwrap
from pathlib import Path
from typing import get_args

import pytest

from quorumbook.client.blocking import Blocking
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

PROGRAM = """\
from typing import assert_type

from quorumbook import BookRenewed, Intent, QuoteLeg, Reply, SyncClient
from quorumbook.client.event_types.events import Event


def trade(venue: SyncClient) -> None:
    assert_type(venue.orders.place(1, Intent.BUY_YES, price=4_000, lots=10), Reply)
    assert_type(next(venue.iterate(venue.market_data.book(1).updates())), Event | BookRenewed)
    venue.orders.place("Rain", Intent.BUY_YES, price="0.40", shares="5")
    QuoteLeg(market="Rain", intent=Intent.BUY_YES, price="0.40", shares=5)
    venue.orders.place(1, Intent.BUY_YES, price=0.4, shares="5")  # arg-type
    QuoteLeg(market=1, intent=Intent.BUY_YES, price=0.4, shares="5")  # arg-type
    venue.orders.place(1, Intent.BUY_YES, shares="5")  # call-arg
    venue.queries.depth(1).best  # attr-defined
    venue.queries.depths(1)  # attr-defined
"""
"""The comment after each mistake is its mypy error code."""


@pytest.mark.parametrize("group", Blocking.__subclasses__())
def test_sync_client_has_every_method_of_the_async_client(group: type) -> None:
    """Add each new client method to client/blocking.py too."""
    (methods,) = get_args(vars(group)["__orig_bases__"][0])

    assert public(group) == public(methods)


def public(group: type) -> dict[str, object]:
    """Return the public methods of a class, without their decorators."""
    return {name: unwrap(getattr_static(group, name)) for name in dir(group) if name[0] != "_"}


@pytest.mark.skipif(find_spec("mypy") is None, reason="mypy is not installed: `make types`")
def test_mypy_flags_exactly_the_wrong_sync_client_calls(tmp_path: Path) -> None:
    program = tmp_path / "program.py"
    program.write_text(PROGRAM)
    command = [sys.executable, "-m", "mypy", str(program)]
    checked = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    found = re.findall(r":(\d+): error: .*\[(.+)\]$", checked.stdout, re.MULTILINE)
    lines = enumerate(PROGRAM.splitlines(), 1)

    assert found == [(str(at), line.split("# ")[1]) for at, line in lines if "# " in line], checked
