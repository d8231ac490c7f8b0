"""The OpenAPI document and the server say the same: Schemathesis sends what the one allows."""

import os
import subprocess
import sys
from importlib.util import find_spec

import pytest

from quorumbook.cluster.web.reference import make_page
from tests.cluster.web.conftest import Venue

SECONDS = os.environ.get("SCHEMATHESIS_SECONDS", "")
CHECKS = (
    *("not_a_server_error", "status_code_conformance", "content_type_conformance"),
    *("response_schema_conformance", "negative_data_rejection", "unsupported_method"),
    *("allow_header_conformance", "ignored_auth"),
)


def test_the_reference_has_every_operation(venue: Venue) -> None:
    """As text, without scripts."""
    document = venue.reader("GET", "/v1/openapi.json").json
    page = venue.reader("GET", "/docs")
    assert page.content.decode() == make_page(document)
    for path, methods in document["paths"].items():
        for method in methods:
            assert f"{method.upper()} {path}" in page.content.decode()
    assert b"<script" not in page.content


@pytest.mark.skipif(not SECONDS, reason="SCHEMATHESIS_SECONDS is not set; `make soak` sets it")
@pytest.mark.skipif(find_spec("schemathesis") is None, reason="schemathesis is not installed")
def test_the_server_keeps_to_its_document(venue: Venue) -> None:
    """No request that it allows, and none that it forbids, ends in a mistake of the server."""
    alice = venue.trader()
    words = [
        *(sys.executable, "-m", "schemathesis.cli", "run", f"{venue.url}/v1/openapi.json"),
        *("-H", f"Cookie: {alice.cookie}", "-H", f"X-CSRF-Token: {alice.token}"),
        *("--phases", "coverage,fuzzing", "--checks", ",".join(CHECKS)),
        *("--exclude-path-regex", "log(in|out)", "--max-time", SECONDS, "--continue-on-failure"),
    ]
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-10_000:]
