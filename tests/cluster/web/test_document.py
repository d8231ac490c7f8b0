"""The server conforms to its OpenAPI document."""

import os
import re
import shutil
import subprocess
import sys
from importlib.util import find_spec

import pytest

from quorumbook.cluster.web.app import OPERATIONS
from quorumbook.cluster.web.reference import make_page
from tests.cluster.web.conftest import Venue
from tests.support.paths import ROOT
from tests.support.web.public_clients.environment import needs_clients

pytestmark = pytest.mark.integration

SECONDS = os.environ.get("SCHEMATHESIS_SECONDS", "")
CHECKS = (
    *("not_a_server_error", "status_code_conformance", "content_type_conformance"),
    *("response_schema_conformance", "negative_data_rejection", "unsupported_method"),
    *("allow_header_conformance", "ignored_auth"),
)
GENERATOR = ("openapi-typescript@7.13.0", "typescript@5.9.3")
PROGRAM = """
import type { components, paths } from "./api.js";
type Order = paths["/v1/orders"]["post"]["requestBody"]["content"]["application/json"];
const order: Order = ORDER;
// @ts-expect-error
const withoutPrice: Order = { market: 1, side: "buy", outcome: "yes", shares: "1" };
const query: paths["/v1/fills"]["get"]["parameters"]["query"] = { from: 0 };
const problem: components["schemas"]["ProblemAnswer"] = { status: "", code: "", message: "" };
const repeated = (placed: components["schemas"]["Placed"]): boolean => placed.repeated;
"""


def test_api_reference_page_lists_every_operation_without_scripts(venue: Venue) -> None:
    document = venue.reader("GET", "/v1/openapi.json").json
    page = venue.reader("GET", "/docs")
    assert page.content.decode() == make_page(document)
    for path, methods in document["paths"].items():
        for method in methods:
            assert f"{method.upper()} {path}" in page.content.decode()
    assert b'<section id="StreamPlace">' in page.content
    assert b"<script" not in page.content


@pytest.mark.skipif(not SECONDS, reason="SCHEMATHESIS_SECONDS is not set; `make soak` sets it")
@pytest.mark.skipif(find_spec("schemathesis") is None, reason="schemathesis is not installed")
def test_server_conforms_to_its_openapi_document(venue: Venue) -> None:
    """Schemathesis sends valid and invalid requests. None may cause a server error."""
    alice = venue.trader()
    words = [
        *(sys.executable, "-m", "schemathesis.cli", "run", f"{venue.url}/v1/openapi.json"),
        *("-H", f"Cookie: {alice.cookie}", "-H", f"X-CSRF-Token: {alice.token}"),
        *("--phases", "coverage,fuzzing", "--checks", ",".join(CHECKS)),
        *("--exclude-path-regex", "log(in|out)", "--max-time", SECONDS, "--continue-on-failure"),
    ]
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-10_000:]


def test_optional_openapi_field_has_no_default(venue: Venue) -> None:
    """Client generators treat a field with a default as required."""
    schemas = venue.reader("GET", "/v1/openapi.json").json["components"]["schemas"]
    bodies = [one.body.__name__ for one in OPERATIONS if one.body]
    for name in (*bodies, "ProblemAnswer"):
        assert not any("default" in one for one in schemas[name]["properties"].values()), name
    assert (
        schemas["OrderRequest"]["properties"]["time_in_force"]["description"] == 'Default: `"gtc"`'
    )


@pytest.mark.slow
@needs_clients
@pytest.mark.skipif(shutil.which("npm") is None, reason="npm is not installed")
def test_documented_order_compiles_with_openapi_typescript(
    venue: Venue, request: pytest.FixtureRequest
) -> None:
    """An order without a price must fail to compile."""
    assert request.config.cache is not None
    folder = request.config.cache.mkdir("openapi-typescript")
    tools = folder / "node_modules" / ".bin"
    install = ["npm", "install", "--silent", "--no-audit", "--prefix", str(folder), *GENERATOR]
    if not tools.exists() and subprocess.run(install, check=False).returncode:
        pytest.skip(f"cannot install {', '.join(GENERATOR)}")
    (folder / "openapi.json").write_bytes(venue.reader("GET", "/v1/openapi.json").content)
    (order,) = re.findall(
        r"^body='(.*)'$", (ROOT / "docs/traders/web-api.md").read_text(), re.MULTILINE
    )
    (folder / "program.ts").write_text(PROGRAM.replace("ORDER", order))
    for words in (
        ("openapi-typescript", "openapi.json", "--output", "api.ts"),
        ("tsc", "--strict", "--noEmit", "--target", "es2022", "--module", "nodenext", "program.ts"),
    ):
        done = subprocess.run(
            [tools / words[0], *words[1:]], cwd=folder, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
