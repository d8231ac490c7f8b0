"""The real OpenClaw, with a scripted model in place of a language model."""

import json
import os
import shutil
import subprocess
import threading
from collections.abc import Generator, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final

VERSION: Final = "2026.9.6"
NODE_VERSION: Final = "24"
Script = Generator[tuple[str, dict[str, Any]], Any, str]
"""Receives each request to the model, yields each tool call, and returns the final answer."""


def install(folder: Path) -> str | None:
    """Install OpenClaw unless it is there. Return the PATH for it, or None without Node.js 24."""
    path = os.pathsep.join(
        [f"{folder}/node_modules/.bin", f"{folder}/node/bin", os.environ["PATH"]]
    )
    if not _has_node(path):
        if not shutil.which("micromamba"):
            return None
        create = ["micromamba", "create", "-qy", "-p", f"{folder}/node", "-c", "conda-forge"]
        subprocess.run([*create, f"nodejs={NODE_VERSION}"], check=True)
    if not (folder / "node_modules" / ".bin" / "openclaw").exists():
        words = [
            "npm",
            "install",
            "--ignore-scripts",
            "--prefix",
            str(folder),
            f"openclaw@{VERSION}",
        ]
        subprocess.run(words, check=True, env={**os.environ, "PATH": path})
    return path


def _has_node(path: str) -> bool:
    node = shutil.which("node", path=path)
    shown = subprocess.run([node, "--version"], capture_output=True, check=True) if node else None
    return shown is not None and shown.stdout.startswith(f"v{NODE_VERSION}.".encode())


@contextmanager
def scripted_model(script: Script) -> Iterator[str]:
    """Answer OpenAI's streamed chat completions as a script says, and yield the address."""
    next(script)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            try:
                name, arguments = script.send(request)
                function = {"name": name, "arguments": json.dumps(arguments)}
                call = {"index": 0, "id": f"call{len(request['messages'])}", "function": function}
                delta, reason = {"tool_calls": [{**call, "type": "function"}]}, "tool_calls"
            except StopIteration as end:
                delta, reason = {"content": end.value}, "stop"
            choice = {"index": 0, "delta": {"role": "assistant", **delta}, "finish_reason": reason}
            self.send_response(200)
            self.send_header("Content-Type", "text/event-stream")
            self.end_headers()
            self.wfile.write(
                f"data: {json.dumps({'choices': [choice]})}\n\ndata: [DONE]\n\n".encode()
            )

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/v1"
        finally:
            server.shutdown()


class OpenClaw:
    """OpenClaw with a home folder of its own, whose only model is at `model_url`."""

    def __init__(self, path: str, home: Path, model_url: str) -> None:
        """Write its settings. Everything that they do not name has its default."""
        self._environment = {"PATH": path, "HOME": str(home)}
        self.workspace = home / ".openclaw" / "workspace"
        self.workspace.mkdir(parents=True)
        model = {"id": "script", "name": "Script", "contextWindow": 120_000, "maxTokens": 8_192}
        provider = {"baseUrl": model_url, "apiKey": "none", "models": [model]}
        settings = {
            "update": {"checkOnStart": False},
            "agents": {"defaults": {"model": {"primary": "local/script"}}},
            "models": {"catalogRefresh": {"enabled": False}, "providers": {"local": provider}},
        }
        (home / ".openclaw" / "openclaw.json").write_text(json.dumps(settings))

    def run(self, command: str) -> str:
        """Run a line of shell in the workspace, as a user would paste it."""
        done = subprocess.run(
            ["sh", "-c", command],
            env=self._environment,
            cwd=self.workspace,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout
