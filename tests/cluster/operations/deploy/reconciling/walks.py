"""Random edits, changes by hand, failures, kills and restores, on a real exchange from `up`.

The model sees the exchange from outside: its limits in the log, its processes, and the name on
each web process's page. For a long run: python -m MODULE WALKS [FIRST_SEED]
"""

import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
from collections import Counter
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from random import Random
from urllib.request import ProxyHandler, build_opener

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.settings_files import read_values, write_values
from quorumbook.cluster.runtime.local.side_processes import found, running, stop_side_processes
from quorumbook.cluster.runtime.venue.clients import read
from tests.cluster.operations.deploy.reconciling.files import (
    DEFAULT_NAME,
    LIMIT_VALUES,
    NAMES,
    File,
    allows_less,
)
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

NO_CHANGE = "The file changes nothing."
_STEPS = {
    "edit_limit": 6,
    "edit_name": 3,
    "edit_programs": 4,
    "edit_markets": 2,
    "set_limit": 6,
    "set_local_setting": 2,
    "set_name": 1,
    "delete_settings": 0.5,
    "kill_program": 3,
    "stop_node": 1,
    "stop_everything": 0.3,
    "restrict": 2,
    "revoke": 0.5,
    "fail_at_port": 1,
    "fail_at_row": 1,
    "kill_apply": 4,
    "restore": 0.2,
}


class Exchange:
    """A running exchange, its operator's file, and what people have done to it by hand."""

    def __init__(self, folder, ending, file=None):
        folder.mkdir(exist_ok=True)
        self.folder, self._ending, self.counts = folder, ending, Counter()
        choices = {"base_port": free_base_port(), "backups": str(folder / "backups")}
        self.file = replace(file, **choices) if file else File(**choices)
        self._use(folder / "data")
        self.terminal("up", str(self.file.write(folder)), "--detach")
        self.by_hand = {}
        """The limits that were set by hand, and that no `apply` has reset."""
        self.has_local_setting, self.is_revoked, self.most_rows = False, False, self.file.rows

    def _use(self, data):
        self.terminal, self.data = Terminal(data), data
        self._web_file = data / "web-1/web.toml"
        self._ending.callback(self.terminal.invoke, ["down", "--data", str(data)])

    # What the exchange has.

    def limits(self):
        return self.terminal("config", "limits")

    def programs(self):
        return {name: process for name, process in found(self.data, ["*"]).items() if process}

    def served_names(self):
        """Return the title of the page of each web process that runs."""
        titles = {}

        def has_answered_or_ended(name):
            url = f"http://127.0.0.1:{WEB.port_of(self.file.base_port, int(name[4:]))}/"
            with suppress(OSError), build_opener(ProxyHandler({})).open(url, timeout=30) as page:
                titles[name] = re.search("<title>(.*?)</title>", page.read().decode())[1]
            return name in titles or running(self.data / name) is None

        for name in (name for name in self.programs() if name.startswith("web-")):
            wait_until(partial(has_answered_or_ended, name))
        return titles

    def markets(self):
        return len(read(self.data, lambda client: client.queries.markets()))

    def restrictions(self):
        return self.terminal("status")["restrictions"]

    def plan(self):
        return self.terminal("apply", str(self.file.write(self.folder)), "--plan")["plan"]

    # The operator edits the file.

    def edit_limit(self, random):
        name = random.choice(list(LIMIT_VALUES))
        if self.file.limits.pop(name, None) is None or random.random() < 0.5:
            self.file.limits[name] = random.choice(LIMIT_VALUES[name])

    def edit_name(self, random):
        self.file.name = random.choice(NAMES)

    def edit_programs(self, random):
        change = random.choice(
            [
                {"web": 3 - self.file.web},
                {"has_payer": not self.file.has_payer},
                {"has_webhooks": not self.file.has_webhooks},
            ]
        )
        self.file = replace(self.file, **change)

    def edit_markets(self, random):
        self.file.rows = 0 if random.random() < 0.3 else self.most_rows + 1

    # Somebody changes the exchange by hand.

    def set_limit(self, random):
        name = random.choice(list(LIMIT_VALUES))
        # No file has such a value, so the model knows who has set it.
        self.by_hand[name] = random.choice(LIMIT_VALUES[name]) + random.randint(1, 9)
        self.terminal("config", "limit", name, str(self.by_hand[name]))

    def set_local_setting(self, _):
        if values := read_values(self._web_file):
            write_values(self._web_file, values | {"books": 7})
            self.has_local_setting = True

    def set_name(self, _):
        if "site" in (values := read_values(self._web_file)):
            write_values(self._web_file, values | {"site": {"name": "By hand"}})

    def delete_settings(self, _):
        self._web_file.unlink(missing_ok=True)
        self.has_local_setting = False

    def kill_program(self, random):
        if programs := sorted(self.programs().items()):
            name, process = random.choice(programs)
            os.kill(process, signal.SIGKILL)
            wait_until(lambda: running(self.data / name) is None)

    def stop_node(self, random):
        deployment = self.terminal.deployment
        if all(map(deployment.running, deployment.voters)):
            self.terminal("node", "stop", str(random.choice(deployment.voters)))
            self.terminal("status")  # It waits for a leader.

    def stop_everything(self, random):
        restrictions = self.restrictions()
        self.terminal("down")
        assert any(line.startswith("unknown: the limits") for line in self.plan())
        self.apply(random, restrictions)

    def restrict(self, random):
        if "kill_switch" in (restrictions := self.restrictions()):
            self.terminal("risk", "lift", "venue")
        elif restrictions:
            self.terminal("pause", "none")
        else:
            self.terminal(*random.choice([("pause", "cancel-only"), ("risk", "stop", "venue")]))

    def revoke(self, _):
        if not self.is_revoked and (self.data / "payer/payer.key").exists():
            key = read_key(self.data / "payer/payer.key").verify_key
            if any(bytes(key) == known.public_key for known in self._keys()):
                self.terminal("keys", "revoke", bytes(key).hex())
                self.is_revoked = True

    def _keys(self):
        return read(self.data, lambda client: client.queries.keys())

    # An `apply` does not finish.

    def fail_at_port(self, _):
        self.file.web = 2
        stop_side_processes(self.data, ["web-2"])
        with socket.create_server(("127.0.0.1", WEB.port_of(self.file.base_port, 2))):
            self._fail("web-2 cannot start")

    def fail_at_row(self, random):
        self.edit_limit(random)
        self.file.has_wrong_row = True
        self._fail("has passed")
        self.file.has_wrong_row = False

    def _fail(self, reason):
        output = self.terminal("apply", str(self.file.write(self.folder)), "--yes", code=1)
        assert reason in " ".join(output.split())
        self._note_limits()

    def kill_apply(self, random):
        random.choice([self.edit_name, self.edit_programs, self.edit_markets])(random)
        words = ["apply", str(self.file.write(self.folder)), "--yes", "--data", str(self.data)]
        command = [sys.executable, "-m", f"{__package__}.killed", str(random.randint(1, 7)), *words]
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        code = subprocess.run(command, check=False, timeout=600, **quiet).returncode
        self.counts["killed"] += code == -signal.SIGKILL
        self.terminal("status")
        self._note_limits()

    def _note_limits(self):
        """Check that no limit was loosened, and note which were reset."""
        limits = self.limits()
        for name, value in list(self.by_hand.items()):
            if limits[name] != value:
                assert allows_less(name, value, limits[name]), f"{name} was undone without consent"
                del self.by_hand[name]
        self.most_rows = max(self.most_rows, self.file.rows)

    def restore(self, random):
        """Lose the exchange after its last change of a limit."""
        self.apply(random)
        self.set_limit(random)
        store, old = self.file.backups, self.data
        stop_side_processes(old, ["backup"])
        node = next(old.glob("node-*/backup")).parent.name.removeprefix("node-")
        self.terminal("backup", "run", node, store, "--once")
        self.terminal("down")
        self._use(self.folder / f"data-{self.counts['restore']}")
        self.file.backups = f"{store}-next"
        words = (str(self.file.write(self.folder)), "--safe", str(old), "--from", store)
        self.terminal("restore", *words)
        assert self.restrictions()

    # The promises.

    def check_plan(self):
        """The plan names each difference, and changes nothing."""
        limits, programs, names = self.limits(), self.programs(), self.served_names()
        plan = self.plan()
        text = "\n".join(plan)
        for name, value in self.file.all_limits.items():
            assert (f"{name} is {limits[name]} in the log" in text) == (limits[name] != value), text
        if self.is_revoked:  # That program ends by itself.
            programs.pop("payer", None)
        for name in self.file.programs - programs.keys() - {"payer" * self.is_revoked}:
            assert f"{name} starts." in plan, (name, text)
        for name in programs.keys() - self.file.programs:
            is_named = f"{name} stops." in plan or (name == "maker" and "is imported" in text)
            assert is_named, (name, text)
        for name, served in names.items():
            if served != (self.file.name or DEFAULT_NAME) and name in self.file.programs:
                assert re.search(f"site.name|{name} restarts|web.toml is written", text), text
        if self.markets() < self.file.rows:
            assert "is imported" in text, text
        assert self.limits() == limits
        assert programs.items() <= self.programs().items()

    def apply(self, random, restrictions=None):
        """Apply the file, and compare the exchange with a new one."""
        restrictions = self.restrictions() if restrictions is None else restrictions
        undone = [name for name in sorted(self.by_hand) if random.random() < 0.5]
        wanted = self.file.all_limits
        self.by_hand = {
            name: value
            for name, value in self.by_hand.items()
            if name not in undone and not allows_less(name, value, wanted[name])
        }
        options = ("--yes", "--undo", ",".join(["site.name", *undone]))
        path = self.file.write(self.folder)
        result = self.terminal("apply", str(path), *options, code=3 if self.by_hand else 0)
        self.most_rows = max(self.most_rows, self.file.rows)

        limits = self.limits()
        assert {name: limits[name] for name in wanted} == wanted | self.by_hand
        assert all(f"--undo {name}" in " ".join(result.split()) for name in self.by_hand)
        assert self.programs().keys() - {"payer" * self.is_revoked} == self.file.programs - {
            "payer" * self.is_revoked
        }
        deployment = self.terminal.deployment
        assert all(map(deployment.running, deployment.voters))
        assert {*self.served_names().values()} == {self.file.name or DEFAULT_NAME}
        assert (read_values(self._web_file).get("books") == 7) == self.has_local_setting
        assert self.markets() >= self.file.rows
        assert self.restrictions() == restrictions
        assert any(key.revoked for key in self._keys()) == self.is_revoked
        plan = self.plan()
        kept = len(self.by_hand) + len(restrictions) + self.is_revoked
        assert (len(plan), NO_CHANGE in plan) == (kept or 1, not kept), plan

    def walk(self, seed):
        random, taken = Random(seed), []
        try:
            for step in random.choices(list(_STEPS), _STEPS.values(), k=random.randint(1, 5)):
                taken.append(step)
                getattr(self, step)(random)
                self.counts[step] += 1
                if step.startswith(("fail", "kill_apply", "restore")):
                    self.check_plan()
            self.check_plan()
            self.apply(random)
        except AssertionError as error:
            error.add_note(f"walk {seed}: {', '.join(taken)}; {self.file}")
            raise


@contextmanager
def running_model(folder, file=None):
    with ExitStack() as ending:
        yield Exchange(folder, ending, file)


def run(folder, seeds):
    """Take these walks on one exchange, and then compare it with a new one from its last file."""
    with running_model(folder / "old") as old:
        for seed in seeds:
            old.walk(seed)
        with running_model(folder / "new", old.file) as new:
            assert old.limits() == new.limits() | old.by_hand
            assert old.programs().keys() | {"payer"} == new.programs().keys() | {"payer"}
            assert old.served_names() == new.served_names()
        return old.counts


if __name__ == "__main__":
    walks, first = int(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 0
    counts = Counter()
    for start in range(first, first + walks, 20):
        with tempfile.TemporaryDirectory() as scratch:
            counts += run(Path(scratch), seeds := range(start, min(start + 20, first + walks)))
        print(f"the walks up to {seeds[-1]} hold: {dict(counts)}", flush=True)  # noqa: T201
