"""The server conforms to its OpenAPI document."""

import json
import os
import re
import subprocess
import sys
from collections import defaultdict
from importlib.util import find_spec
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest

from quorumbook.cluster.services.web.api.reference import make_page
from quorumbook.cluster.services.web.app import OPERATIONS
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration

SECONDS = os.environ.get("SCHEMATHESIS_SECONDS", "")
SIZE = (
    ("--phases", "coverage,fuzzing", "--max-time", SECONDS)
    if SECONDS
    else ("--phases", "fuzzing", "--max-examples", "8", "--generation-deterministic")
)
SUCCEEDING = 50
"""Of about 90 operations. The others need an operator, a wallet's signature, or an id."""
CHECKS = (
    *("not_a_server_error", "status_code_conformance", "content_type_conformance"),
    *("response_schema_conformance", "negative_data_rejection", "unsupported_method"),
    "allow_header_conformance",
)


def test_api_reference_page_lists_every_operation_without_scripts(venue: Venue) -> None:
    document = venue.reader("GET", "/v1/openapi.json").json
    page = venue.reader("GET", "/docs")
    assert page.content.decode() == make_page(document)
    for path, methods in document["paths"].items():
        for method in methods:
            assert f"{method.upper()} {path}" in page.content.decode()
    assert b'<section id="StreamPlace">' in page.content
    assert b"<script" not in page.content


def without_logins(content: bytes) -> Any:
    """Return the document for Schemathesis, which would invent an API key and only get 401."""
    # Schemathesis 4.32 rewrites `prefixItems` to an older form, and then refuses that form.
    document = json.loads(content.replace(b"prefixItems", b"x-places"))
    del document["components"]["securitySchemes"]
    for methods in document["paths"].values():
        for operation in methods.values():
            operation.pop("security", None)
    return document


def statuses_by_operation(document: Any, recording: Path) -> dict[str, set[int]]:
    """Return the HTTP statuses that each operation has answered with."""
    paths = sorted(document["paths"], key=lambda path: path.count("{"))
    patterns = {path: re.compile(re.sub(r"\{\w+\}", "[^/]+", path)) for path in paths}
    found = defaultdict(set)
    for entry in json.loads(recording.read_bytes())["log"]["entries"]:
        method, asked = entry["request"]["method"], urlsplit(entry["request"]["url"]).path
        path = next((path for path, one in patterns.items() if one.fullmatch(asked)), "")
        if method.lower() in document["paths"].get(path, ()):
            found[f"{method} {path}"].add(entry["response"]["status"])
    return found


def test_operations_with_security_refuse_a_caller_without_a_login(venue: Venue) -> None:
    paths, nobody = venue.reader("GET", "/v1/openapi.json").json["paths"], Browser(venue.url)
    statuses = {
        nobody(method.upper(), re.sub(r"\{\w+\}", "1", path)).status
        for path, methods in paths.items()
        for method, operation in methods.items()
        if operation.get("security") and all(operation["security"])
    }
    assert statuses == {401}


@pytest.mark.slow
@pytest.mark.skipif(find_spec("schemathesis") is None, reason="schemathesis is not installed")
def test_server_conforms_to_its_openapi_document(venue: Venue, tmp_path: Path) -> None:
    """Schemathesis sends valid and invalid requests. None may cause a server error."""
    alice = venue.trader()
    document = without_logins(venue.reader("GET", "/v1/openapi.json").content)
    (file := tmp_path / "openapi.json").write_text(json.dumps(document))
    recording = tmp_path / "requests.har"
    words = [
        *(sys.executable, "-m", "schemathesis.cli", "run", str(file), "--url", venue.url),
        *("-H", f"Cookie: {alice.cookie}", "-H", f"X-CSRF-Token: {alice.token}"),
        *(*SIZE, "--report-har-path", str(recording), "--checks", ",".join(CHECKS)),
        *("--exclude-path-regex", "log(in|out)", "--continue-on-failure"),
    ]
    done = subprocess.run(words, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-10_000:]
    statuses = statuses_by_operation(document, recording)
    assert [name for name, found in statuses.items() if 401 in found] == []
    failing = {name: found for name, found in statuses.items() if min(found) >= 300}
    assert len(statuses) - len(failing) >= SUCCEEDING, failing


def test_optional_openapi_field_has_no_default(venue: Venue) -> None:
    """Client generators treat a field with a default as required."""
    schemas = venue.reader("GET", "/v1/openapi.json").json["components"]["schemas"]
    bodies = [one.body.__name__ for one in OPERATIONS if one.body]
    for name in (*bodies, "ProblemAnswer"):
        assert not any("default" in one for one in schemas[name]["properties"].values()), name
    assert (
        schemas["OrderRequest"]["properties"]["time_in_force"]["description"] == 'Default: `"gtc"`'
    )
