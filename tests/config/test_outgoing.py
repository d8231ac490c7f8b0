"""The blocking and the asynchronous HTTP client follow one policy."""

import asyncio
import gzip
import socket
import ssl
import traceback
from collections.abc import Callable
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.config.outgoing import asynchronous, blocking, certificates, retries
from quorumbook.config.outgoing.course import Course
from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, Retry, shown
from quorumbook.config.outgoing.proxies import proxy_of
from tests.support.web_server import Act, answers, drips, name_proxy, sends, web_server

pytestmark = pytest.mark.integration

Fetch = Callable[[Request], Answer]
ELSEWHERE = "http://elsewhere.invalid"
SECRET = "s3cr3t"  # noqa: S105 - of no service


@pytest.fixture(params=["blocking", "asynchronous"])
def fetch(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Fetch:
    monkeypatch.setattr(retries, "FIRST_PAUSE_SECONDS", 0.001)
    if request.param == "blocking":
        return blocking.fetch
    return lambda one: asyncio.run(asynchronous.fetch(one))


def failure_of(fetch: Fetch, request: Request) -> Failure:
    """Return why a request fails, and check that its traceback has no secret."""
    with pytest.raises(RequestError) as raised:
        fetch(request)
    assert SECRET not in "".join(traceback.format_exception(raised.value))
    return raised.value.failure


def test_proxy_gets_its_own_password_and_never_a_request_for_loopback(
    fetch: Fetch, monkeypatch: pytest.MonkeyPatch
) -> None:
    with web_server(answers(content=b"proxy")) as proxy, web_server(answers()) as server:
        name_proxy(monkeypatch, f"me:p%40ss@127.0.0.1:{proxy.port}")
        assert fetch(Request(f"{ELSEWHERE}/a?b=1")).content == b"proxy"
        assert fetch(Request(server.url)).content == b"ok"

    [asked] = proxy.asked
    assert asked.target == f"{ELSEWHERE}/a?b=1"
    assert asked.headers["Proxy-Authorization"] == "Basic bWU6cEBzcw=="


def test_faults_of_a_proxy_are_named(fetch: Fetch, monkeypatch: pytest.MonkeyPatch) -> None:
    request = Request(f"https://elsewhere.invalid/{SECRET}")
    with web_server(answers(403)) as proxy, socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        for address, failure in (
            (proxy.url, Failure.PROXY_REFUSES),
            (f"http://me:{SECRET}@127.0.0.1:{deaf.getsockname()[1]}", Failure.PROXY_SILENT),
            (f"socks5://127.0.0.1:{proxy.port}", Failure.PROXY_KIND),
        ):
            name_proxy(monkeypatch, address)
            assert failure_of(fetch, request) is failure


@pytest.mark.parametrize(
    ("no_proxy", "url", "is_direct"),
    [
        ("*", "https://a.invalid", True),
        ("x.invalid, CORP.invalid", "https://a.corp.invalid", True),
        (".corp.invalid", "https://corp.invalid", True),
        ("*.corp.invalid", "https://a.corp.invalid.", True),
        ("corp.invalid", "https://notcorp.invalid", False),
        ("a.invalid:443", "https://a.invalid", True),
        ("a.invalid:443", "http://a.invalid", False),
        ("192.0.2.0/24", "http://192.0.2.7", True),
        ("2001:db8::/32", "http://[2001:db8::7]", True),
        ("2001:db8::7", "http://[2001:db8::7]", True),
        ("[2001:db8::7]:81", "http://[2001:db8::7]:81", True),
        (",.", "http://a.invalid", False),
    ],
)
def test_no_proxy_names_domains_networks_and_ports(
    monkeypatch: pytest.MonkeyPatch, no_proxy: str, url: str, is_direct: bool
) -> None:
    name_proxy(monkeypatch, "proxy.invalid:3128", no_proxy)
    assert proxy_of(url) == (None if is_direct else "http://proxy.invalid:3128")


def test_processes_of_the_exchange_are_asked_directly(monkeypatch: pytest.MonkeyPatch) -> None:
    name_proxy(monkeypatch, "proxy.invalid:3128")
    assert Course(Request(ELSEWHERE, is_internal=True)).next().proxy is None


@pytest.mark.parametrize(
    ("act", "failure"),
    [
        (drips(), Failure.TIMEOUT),
        (drips(b"HTTP/1.1 200 OK\r\nSlow: "), Failure.TIMEOUT),
        (sends(b""), Failure.DROPPED),
        (sends(b"SSH-2.0\r\n\r\n"), Failure.NOT_HTTP),
        (sends(b"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"), Failure.CUT_SHORT),
        (answers(200, gzip.compress(bytes(1 << 20)), Content_Encoding="gzip"), Failure.TOO_LONG),
        (answers(302, Location="/again"), Failure.REDIRECTS),
        (answers(302, Location="ftp://127.0.0.1/"), Failure.UNUSABLE),
    ],
)
def test_bad_answer_is_named_without_the_address(fetch: Fetch, act: Act, failure: Failure) -> None:
    with web_server(act) as server:
        url = f"http://me:{SECRET}@127.0.0.1:{server.port}/{SECRET}?key={SECRET}"
        seconds = 0.3 if failure is Failure.TIMEOUT else 60
        request = Request(url, seconds=seconds, bytes_max=10_000, follows_redirects=True)
        assert failure_of(fetch, request) is failure


@pytest.mark.parametrize(
    ("method", "retry", "act", "count"),
    [
        ("GET", Retry.PASSING, answers(503), 3),
        ("GET", Retry.PASSING, answers(404), 1),
        ("GET", Retry.PASSING, answers(429, Retry_After="3600"), 1),
        ("GET", Retry.NEVER, answers(503), 1),
        ("GET", Retry.DROPPED, answers(503), 1),
        ("POST", Retry.PASSING, answers(503), 1),
        ("POST", Retry.PASSING, answers(429), 3),
    ],
)
def test_request_is_repeated_only_if_that_may_help_and_does_no_harm(
    fetch: Fetch, method: str, retry: Retry, act: Act, count: int
) -> None:
    with web_server(act) as server:
        assert fetch(Request(server.url, method, retry=retry)).status >= 400
    assert len(server.asked) == count


def test_dropped_write_is_repeated_only_if_it_is_idempotent(fetch: Fetch) -> None:
    with web_server(sends(b""), sends(b""), answers()) as server:
        assert failure_of(fetch, Request(server.url, "POST", b"1")) is Failure.DROPPED
        again = Request(server.url, "POST", b"2", retry=Retry.DROPPED, is_idempotent=True)
        assert fetch(again).content == b"ok"
    assert [one.body for one in server.asked] == [b"1", b"2", b"2"]


@pytest.mark.parametrize(
    "header", ["7", "Sun, 06 Nov 1994 08:49:44 GMT", "Sun Nov  6 08:49:44 1994"]
)
def test_retry_after_has_seconds_or_a_date_by_the_servers_clock(header: str) -> None:
    answer = Answer(503, {"Retry-After": header, "Date": "Sun, 06 Nov 1994 08:49:37 GMT"}, b"")
    assert retries.pause_after(answer, 1) == 7


def test_redirect_to_another_server_takes_no_secret_along(fetch: Fetch) -> None:
    with web_server(answers()) as other, web_server(answers(307, Location=other.url)) as first:
        url = f"http://me:pw@127.0.0.1:{first.port}"
        assert fetch(Request(url)).status == 307
        assert fetch(Request(url, headers={"X-Key": SECRET}, follows_redirects=True)).status == 200

    assert first.asked[1].headers["Authorization"] == "Basic bWU6cHc="
    assert {"Authorization", "X-Key"}.isdisjoint(other.asked[0].headers)


@pytest.mark.parametrize("variable", ["SSL_CERT_FILE", "REQUESTS_CA_BUNDLE"])
def test_private_authority_is_trusted_once_a_variable_names_it(
    fetch: Fetch, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, variable: str
) -> None:
    signer, own, authority = make_authority(), tmp_path / "own.pem", tmp_path / "authority.pem"
    own.write_bytes(make_client_port(signer, "127.0.0.1"))
    authority.write_bytes(signer.certificate.public_bytes(Encoding.PEM))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(own)
    with web_server(answers(), tls=tls) as server:
        request = Request(f"https://127.0.0.1:{server.port}/{SECRET}")
        assert failure_of(fetch, request) is Failure.CERTIFICATE
        monkeypatch.setenv(variable, str(authority))
        assert fetch(request).content == b"ok"


def test_systems_list_of_authorities_replaces_that_of_python(
    fetch: Fetch, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    signer, own, bundle = make_authority(), tmp_path / "own.pem", tmp_path / "bundle.crt"
    own.write_bytes(make_client_port(signer, "127.0.0.1"))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(own)
    for name in ("SSL_CERT_FILE", "SSL_CERT_DIR", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(certificates, "_SYSTEM_BUNDLES", (str(bundle),))
    with web_server(answers(), tls=tls) as server:
        request = Request(f"https://127.0.0.1:{server.port}/")
        assert failure_of(fetch, request) is Failure.CERTIFICATE
        bundle.write_bytes(signer.certificate.public_bytes(Encoding.PEM))
        assert fetch(request).content == b"ok"
    assert len(certificates.tls_context().get_ca_certs()) == 1  # A removed one counts no longer.


def test_only_the_server_of_an_address_is_shown() -> None:
    assert shown("https://me:pw@a.invalid:81/key?k=v#f") == "https://a.invalid:81"
    assert shown("https://me:p/w@a.invalid") == shown("key") == "an invalid address"
