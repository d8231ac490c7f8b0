"""A fork server: imports the modules of side processes once, and then forks each of them.

Most of a start is spent on imports, and the chain, the settlers and the web process need nearly the
same ones. The command itself must not fork them: it has threads, and the operator's key in memory.
So the server is a new process that reads no key, and it ends when all programs have been started.

A forked process is like one that was started alone: it has its own session, lock, log and
environment, and its own command line, which `ps` shows and `quorumbook upgrade` reads.
"""

import ctypes
import gc
import json
import os
import socket
import subprocess
import sys
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster._compiled import use_compiled_services

LATE_IMPORTS: Final[dict[tuple[str, ...], tuple[str, ...]]] = {
    ("settlement", "devchain"): ("quorumbook.contracts.devchain.server", "eth_account.hdaccount"),
    ("settlement", "run"): ("quorumbook.cluster.services.settlement.settler.running",),
    ("history", "record"): ("quorumbook.cluster.services.history.running",),
    ("web", "run"): (
        "quorumbook.cluster.services.web.server",
        "quorumbook.contracts.node_provider",
    ),
}
"""What commands import only when they run. If a module is missing here, the start is slower."""
_SERVER: Final = f"from {__name__} import serve; serve()"
_PROGRAM: Final = "from quorumbook.cluster.cli.app import main; main()"
_SPARE_BYTES: Final = 100
"""How much longer than the first command line a later one may be."""
_MESSAGE_BYTES: Final = 1 << 16
_ARGUMENTS_FIELD: Final = 45
"""Where `arg_start` and `arg_end` are in /proc/self/stat, counted after the process's name."""


class ForkServer:
    """The command's side of a fork server. The server starts when it is first needed."""

    def __init__(self, python: str, variables: Mapping[str, str]) -> None:
        """Use this interpreter, with this environment."""
        self._python: Final = python
        self._variables: Final = variables
        self._socket, self._other_end = socket.socketpair(type=socket.SOCK_SEQPACKET)
        self._process: subprocess.Popen[bytes] | None = None
        self._line_bytes = 0

    def prepare(self, words: Sequence[str]) -> bool:
        """Import what a command needs. Return False if it must be started in the usual way."""
        needed = len(_encoded(self._command_line(words)))
        if self._process is None:
            self._start(needed + _SPARE_BYTES)
        self.import_ahead(words)
        return needed <= self._line_bytes and bool(self._ask({}))

    def import_ahead(self, words: Sequence[str]) -> None:
        """If the server runs, let it begin to import what a command needs."""
        modules = ["quorumbook.cluster.cli.app", f"quorumbook.cluster.cli.commands.{words[0]}"]
        self._import([*modules, *LATE_IMPORTS.get(tuple(words[:2]), ())])

    def call(
        self, function: Callable[..., list[str]], imports: list[str], arguments: Sequence[object]
    ) -> list[str]:
        """Return the result of a call in a fork. It is empty on failure, or if no server runs."""
        if self._process is None:
            return []
        self._import([function.__module__, *imports])
        answer = self._ask({"call": [function.__module__, function.__name__, *arguments]})
        return list(json.loads(answer or b"[]"))

    def fork(self, words: Sequence[str], variables: Mapping[str, str], lock: int, log: int) -> int:
        """Start a prepared command with more variables, and return its process id.

        Raises OSError if the server has ended.
        """
        line = self._command_line(words)
        line[2] += " " * (self._line_bytes - len(_encoded(line)))
        answer = self._ask({"run": line, "variables": dict(variables)}, (lock, log))
        if not answer:
            raise ChildProcessError(None, "the process that starts programs has ended", words[0])
        return int(answer)

    def close(self) -> None:
        """End the server. The forked processes go on."""
        if self._process is not None:
            self._process.kill()
            self._process.wait()
        self._socket.close()
        self._other_end.close()

    def _command_line(self, words: Sequence[str]) -> list[str]:
        return [self._python, "-c", _PROGRAM, *words]

    def _start(self, line_bytes: int) -> None:
        # A process can overwrite its command line, but cannot change its length.
        line = [self._python, "-c", _SERVER]
        line[2] += " " * (line_bytes - len(_encoded(line)))
        self._line_bytes = line_bytes
        with self._other_end:
            self._process = subprocess.Popen(
                line,
                stdin=self._other_end.fileno(),
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,  # After a failure, the usual start reports the error.
                env=self._variables,
                start_new_session=True,
            )

    def _import(self, modules: list[str]) -> None:
        if self._process is not None:
            with suppress(ConnectionError):  # The next question finds out.
                self._socket.send(json.dumps({"import": modules}).encode())

    def _ask(self, request: object, files: Sequence[int] = ()) -> bytes:
        """Return the server's answer, which is empty if it has ended."""
        try:
            socket.send_fds(self._socket, [json.dumps(request).encode()], files)
            return self._socket.recv(_MESSAGE_BYTES)
        except ConnectionError:
            return b""
        except BaseException:
            self.close()  # After Ctrl-C, nothing may be forked behind the command's back.
            raise


def serve() -> None:
    """Answer the requests on standard input. In each forked process, run its command."""
    gc.disable()  # Imports leave little garbage, and collections would take a tenth of their time.
    use_compiled_services()
    line_address = _command_line_address()
    with socket.socket(fileno=os.dup(0)) as requests:
        while True:
            message, files, _, _ = socket.recv_fds(requests, _MESSAGE_BYTES, 2)
            if not message:
                return
            request = json.loads(message)
            if "import" in request:
                for name in request["import"]:
                    import_module(name)
                assert threading.active_count() == 1, "a fork would lose the other threads"
                gc.freeze()  # Collections then leave these pages alone, so they stay shared.
            elif "call" in request:
                requests.send(_call_in_fork(*request["call"]))
            elif "run" not in request:
                requests.send(b"all is imported")
            elif process := _fork(request, files, line_address):
                requests.send(str(process).encode())
            else:
                break
    gc.enable()
    import_module("quorumbook.cluster.__main__").main()


def _fork(request: Any, files: list[int], line_address: int) -> int:  # noqa: ANN401 - JSON
    """Fork, and return as `os.fork` does, but only when the new process is set up."""
    lock, log = files
    done, working = os.pipe()
    if process := os.fork():
        os.close(working)
        os.read(done, 1)  # It returns when the new process has closed its end too.
        for descriptor in (done, lock, log):
            os.close(descriptor)
        return process
    os.setsid()
    os.pwrite(lock, str(os.getpid()).encode(), 0)  # The lock stays open until the process ends.
    nothing = os.open(os.devnull, os.O_RDONLY)
    for source, target in ((nothing, 0), (log, 1), (log, 2)):
        os.dup2(source, target)
    os.environ.update(request["variables"])
    line = _encoded(request["run"])
    assert len(line) == len(Path("/proc/self/cmdline").read_bytes())
    ctypes.memmove(line_address, line, len(line))
    sys.argv[1:] = request["run"][3:]
    for descriptor in (nothing, log, done, working):
        os.close(descriptor)
    return 0


def _call_in_fork(module: str, name: str, *arguments: object) -> bytes:
    """Return a function's result as JSON. In a fork, it leaves nothing behind in the server."""
    reading, writing = os.pipe()
    if (process := os.fork()) == 0:
        try:
            os.write(writing, json.dumps(getattr(sys.modules[module], name)(*arguments)).encode())
        finally:
            os._exit(0)
    os.close(writing)
    with os.fdopen(reading, "rb") as pipe:
        result = pipe.read()
    os.waitpid(process, 0)
    return result or b"[]"


def _command_line_address() -> int:
    """Return where this process's command line is. Some sandboxes do not tell: then exit."""
    fields = Path("/proc/self/stat").read_text().rpartition(")")[2].split()
    start, end = map(int, fields[_ARGUMENTS_FIELD : _ARGUMENTS_FIELD + 2])
    if end - start != len(Path("/proc/self/cmdline").read_bytes()):
        sys.exit(1)
    return start


def _encoded(line: Sequence[str]) -> bytes:
    return b"".join(os.fsencode(word) + b"\0" for word in line)
