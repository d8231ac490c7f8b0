"""Restarts a machine's programs with another release, and waits until they are ready."""

import os
import subprocess
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import NODE, SETTLER, WEB
from quorumbook.cluster.operations.machines.units import SYNC, unit_name
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.releases.services import Services, numbers_of, program_of
from quorumbook.cluster.operations.releases.turns import Turns
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.same_state import await_same_state
from quorumbook.cluster.runtime.output.failure import DeploymentError

_POLL_SECONDS: Final = 0.5
_CHECK_SECONDS: Final = 300
_STEADY_SECONDS: Final = 10
"""A program that fails soon after each start looks ready for a moment."""
_PARSE: Final = """
import sys
from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange
try:
    parse_exchange(sys.stdin.buffer.read().decode(), "exchange.toml")
except Exception as error:
    sys.exit(" ".join(str(error).split()))
"""


@dataclass(slots=True)
class Switching:
    """The steps of an upgrade. Each can be repeated."""

    releases: Releases
    services: Services
    deployment: Deployment
    file: ExchangeFile
    tell: Callable[[str], None]
    wait_seconds: float
    """For programs to become ready."""
    waits_for_others: bool = True
    now: Callable[[], float] = time.time
    sleep: Callable[[float], None] = time.sleep
    _shown: str = ""

    def why_unreadable(self, release: Path, *, must_know: bool = False) -> str:
        """Ask a release whether it can run with the data here; return its reason, or ""."""
        arguments = [
            "-m",
            "quorumbook.cluster.releases.readable",
            str(self.deployment.root.resolve()),
        ]
        return self._ask(release, arguments, must_know=must_know)

    def why_refused(self, release: Path, public_file: str) -> str:
        """Ask a release to parse the text of the public file; return its reason, or ""."""
        return self._ask(release, ["-c", _PARSE], public_file)

    def _ask(
        self, release: Path, arguments: list[str], text: str = "", *, must_know: bool = False
    ) -> str:
        python = release / ".venv/bin/python"
        if not python.exists():
            return f"{python} is gone"
        words = [str(python), "-I", *arguments]
        owner = self.deployment.root.stat()
        if owner.st_uid != os.geteuid():  # Programs can write the settings that it reads.
            user = [f"--reuid={owner.st_uid}", f"--regid={owner.st_gid}", "--clear-groups"]
            words = ["setpriv", *user, *words]
        try:
            done = subprocess.run(
                words,
                input=text,
                capture_output=True,
                encoding="utf-8",
                check=False,
                cwd="/",
                env={"PATH": os.defpath},
                timeout=_CHECK_SECONDS,
                start_new_session=True,
            )
        except subprocess.TimeoutExpired:
            return f"its check has not ended in {_CHECK_SECONDS} s"
        if done.returncode == os.EX_TEMPFAIL and not must_know:
            return ""
        last = done.stderr.strip().rpartition("\n")[2]
        return (last or f"its check ended with code {done.returncode}") if done.returncode else ""

    def is_missed(self, units: Collection[str]) -> bool:
        """Return whether the others wait for this machine, and it has no node that helps them."""
        nodes = [one for one in units if program_of(one)[0] is NODE]
        shared = [one for one in units if program_of(one)[0] in {SETTLER, WEB}]
        return bool(self.services.unready(nodes or shared))

    def await_turn(self, units: Collection[str]) -> None:
        """Wait, however long it takes, until the others can do without these units."""
        while self.waits_for_others and units:
            deployment = self.deployment.reopened()
            turns = Turns(deployment, self.file, units)
            while deployment == self.deployment.reopened():
                turn, troubles = turns.open_turn(self.now()), turns.troubles()
                if not troubles and turn is not None and turn == turns.open_turn(self.now()):
                    return
                self._wait(
                    f"{'; '.join(troubles)}. If they cannot recover without this step, add --now"
                    if troubles
                    else "the others are well, and have their turns"
                )

    def restart(self, release: Path, units: Collection[str]) -> None:
        """Run the units with a release.

        Of several web processes on this machine, one keeps serving until the others are ready.
        """
        old = self.releases.link.resolve()
        web = [one for one in units if program_of(one)[0] is WEB]
        web = web if len(web) > 1 else []
        serving = self._keeps_serving(web, old)
        # If the link is switched already, an interrupted run may have left an old web process.
        if stopped := [one for one in (web if old == release else units) if one != serving]:
            self.services.systemctl("stop", *stopped)
        for file in self.services.write_units(release, [old, *self.releases.folder.glob("*/")]):
            self.tell(f"warning: {file} was edited, and is kept. Compare it with the release's")
        if old != release:
            self.releases.switch(release)
        self.services.systemctl("daemon-reload")
        if self.services.has_sync():  # The programs may wait for its new rights and tables.
            self.services.systemctl("start", "--no-block", unit_name(SYNC))
        if units:
            self.services.systemctl("start", *units)
        if serving:
            self.await_ready(units, [one for one in web if one != serving])
            self.services.systemctl("stop", serving)
            self.services.systemctl("start", serving)

    def _keeps_serving(self, web: list[str], old: Path) -> str:
        """Return the web process to restart last, or "" if all must stop together."""
        # An installation from elsewhere may import through the link, and would mix two releases.
        if not web or not self.waits_for_others or old.parent != self.releases.folder:
            return ""
        unready = self.services.unready(web)
        return next((one for one in reversed(web) if one not in unready), "")

    def await_ready(self, units: Collection[str], checked: Collection[str]) -> None:
        """Wait until the `checked` units stay ready, and a node has the leader's state.

        Raises DeploymentError if any unit ends permanently, or the time is over.
        """
        since = self.now()
        deadline, passed = since + self.wait_seconds, set[str]()
        while units:
            active, unready = self.services.active(), self.services.unready(checked)
            if ended := [one for one in units if one not in active]:
                raise DeploymentError(f"{', '.join(ended)} has ended")
            # A busy program may miss a later check. Only its end counts then.
            passed = {one for one in passed if active.get(one)} | (set(units) - unready.keys())
            text = "; ".join(f"{one} {unready[one]}" for one in unready if one not in passed)
            if text and self.now() > deadline:
                raise DeploymentError(text)
            if text:
                since = self.now()
            elif self.now() >= since + _STEADY_SECONDS:
                break
            self._wait(text or "all are ready, and must keep running")
        if nodes := numbers_of(NODE, checked):
            await_same_state(self.deployment, nodes, self.wait_seconds)

    def _wait(self, reason: str) -> None:
        words = "".join(one for one in reason if not one.isdigit()) if "(" in reason else reason
        if words != self._shown:  # Not again for each new number in a health check's answer.
            self._shown = words
            self.tell(f"waiting: {reason}")
        self.sleep(_POLL_SECONDS)
