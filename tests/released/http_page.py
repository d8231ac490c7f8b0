"""Describes what nodes serve over HTTP: names of metrics and fields, without their values."""

import json
import re
import tomllib
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

_TYPE = re.compile(r"^# TYPE (\w+) (\w+)$")
_SAMPLE = re.compile(r"^(\w+?)(?:_bucket|_sum|_count|_created)?(?:\{(.*)\})? ")


def fetched(url: str) -> tuple[str, str]:
    """Return the type and the text of a page."""
    try:
        with urllib.request.urlopen(url, timeout=60) as answer:  # noqa: S310 - a node's page
            return answer.headers["Content-Type"].partition(";")[0], answer.read().decode()
    except urllib.error.HTTPError as error:
        return f"code {error.code}", ""


def metrics_in(page: str, found: dict[str, Any]) -> None:
    """Add each metric with its type and the names of its labels."""
    for line in page.splitlines():
        if kind := _TYPE.match(line):
            found.setdefault(kind[1], {"type": kind[2], "labels": {}})
        elif (sample := _SAMPLE.match(line)) and sample[1] in found:
            for label in re.findall(r'(\w+)="', sample[2] or ""):
                found[sample[1]]["labels"][label] = True


def names_in(value: Any) -> Any:
    """Return an object's names without its values, and without names that are numbers or codes."""
    if not isinstance(value, dict):
        return True
    return {name: names_in(one) for name, one in value.items() if re.fullmatch(r"[a-z_]+", name)}


def served(data: Path) -> dict[str, Any]:
    """Return what the running nodes of the cluster in `data` serve."""
    members = tomllib.loads((data / "node-1" / "node.toml").read_text())["members"]
    routes: dict[str, str] = {}
    metrics: dict[str, Any] = {}
    status: dict[str, Any] = {}
    for member in members:
        root = f"http://{member['host']}:{member['http_port']}"
        for route in ("/metrics", "/status", "/healthz"):
            routes[route], page = fetched(root + route)
            if route == "/metrics":
                metrics_in(page, metrics)
            elif route == "/status" and page:
                status.update(names_in(json.loads(page)))
    return {"routes": routes, "metrics": metrics, "status": status}
