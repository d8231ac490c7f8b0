"""Reads `database` under [hosts]: one host, two hosts, or the address of an existing database."""

import re
from typing import Final
from urllib.parse import parse_qsl

from quorumbook.cluster.operations.public_file import exchange_fields as fields

_URL: Final = re.compile(
    r"postgres(?:ql)?://(?P<owner>[\w.-]{1,63})@(?P<servers>[\w.,:\[\]-]+)/(?P<name>[\w-]{1,63})"
    r"(?:\?(?P<options>[\w=&./-]+))?",
    re.ASCII,
)
_SERVER: Final = re.compile(r"(\[[0-9a-fA-F:.]+\]|[^:\[\]]+)(?::([0-9]{1,5}))?")
_OPTIONS: Final = {
    "sslmode": "disable|prefer|require|verify-ca|verify-full",
    "sslrootcert": r"/(etc|usr)(/[\w-][\w.-]*)+",
    "channel_binding": "disable|prefer|require",
    "target_session_attrs": "read-write",
}
"""Other options could make a server read its own secret files, or run with other settings."""


def read(value: object) -> dict[str, str]:
    """Return the fields of `Hosts` that a value stands for. Raises ValueError."""
    if isinstance(value, str) and "://" in value:
        return {"database_url": _url(fields.text(value))}
    if isinstance(value, str):
        return {"database": fields.optional(fields.host)(value)}
    if isinstance(value, list) and any("://" in str(one) for one in value):
        raise ValueError("name all servers in one address: postgresql://OWNER@HOST1,HOST2/NAME")
    hosts = fields.hosts(value)
    if len(hosts) not in {1, 2}:
        raise ValueError("name one server, or a primary and one standby")
    if len(set(hosts)) < len(hosts):
        raise ValueError("the standby needs a machine of its own")
    return dict(zip(("database", "standby"), hosts, strict=False))


def _url(text: str) -> str:
    """Return the address with its defaults. The text is never repeated: it may have a password."""
    if re.search(r"://[^/@]*:.*@|password=", text):
        raise ValueError("the file is public: leave the password out, and `join` will ask for it")
    found = _URL.fullmatch(text)
    if not found:
        raise ValueError("write postgresql://OWNER@HOST/NAME, with commas between several hosts")
    if found["owner"].startswith("quorumbook_"):
        raise ValueError("roles named quorumbook_... are for the programs: choose another owner")
    for server in found["servers"].split(","):
        parts = _SERVER.fullmatch(server)
        if not parts or not 0 < int(parts[2] or 1) < 65_536:
            raise ValueError("write each server as HOST or HOST:PORT")
        fields.host(parts[1])
    given = dict(parse_qsl(found["options"] or "", keep_blank_values=True))
    for name, value in given.items():
        if name not in _OPTIONS:
            raise ValueError(f"the address may have only these options: {', '.join(_OPTIONS)}")
        if not re.fullmatch(_OPTIONS[name], value):
            is_path = name == "sslrootcert"
            wanted = "a file below /etc or /usr" if is_path else _OPTIONS[name].replace("|", " or ")
            raise ValueError(f"{name} must be {wanted}")
    options = {"sslmode": "require", "target_session_attrs": "read-write"} | given
    query = "&".join(f"{name}={value}" for name, value in options.items())
    return f"postgresql://{found['owner']}@{found['servers']}/{found['name']}?{query}"
