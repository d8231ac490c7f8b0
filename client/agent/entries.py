"""What an owner pastes into an MCP client, so that it starts the server for an agent."""

import json
import shlex
import sys
from typing import Any

from quorumbook.client.agent.start import KEY_VARIABLE, SKILL_FOLDER, URL_VARIABLE


def mcp_servers(url: str, key: str, *, real_money: bool, confirm: bool) -> dict[str, Any]:
    """Return the entries under `mcpServers`. A client's PATH may lack this Python."""
    switches = [*(["--real-money"] if real_money else []), *(["--confirm"] if confirm else [])]
    entry = {
        "command": sys.executable,
        # Without -P, a folder `quorumbook` where the client runs would hide the package.
        "args": ["-P", "-m", "quorumbook.client.agent", *switches],
        "env": {URL_VARIABLE: url, KEY_VARIABLE: key},
    }
    return {"quorumbook": entry}


def instructions(servers: dict[str, Any]) -> list[str]:
    """Return the lines that show entries for each kind of client."""
    variables = servers["quorumbook"]["env"].items()
    return [
        "For Claude Desktop, Claude Code, Cursor and most other MCP clients:",
        "",
        *json.dumps({"mcpServers": servers}, indent=2).splitlines(),
        "",
        "For the example agents:",
        "",
        *(f"export {name}={shlex.quote(value)}" for name, value in variables),
        "",
        "For OpenClaw:",
        "",
        # On standard input, because other users of a machine can read arguments.
        "openclaw config patch --stdin <<'END'",
        json.dumps({"mcp": {"servers": servers}}),
        "END",
        f"openclaw skills install {shlex.quote(str(SKILL_FOLDER))} --force",
    ]
