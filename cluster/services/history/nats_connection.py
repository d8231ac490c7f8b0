"""Connects to NATS with credentials and TLS, and tells a wrong setup from an outage."""

import asyncio
import re
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.publisher import BrokerSetupError
from quorumbook.config.outgoing.certificates import new_tls_context
from quorumbook.config.outgoing.proxies import THIS_MACHINE

try:
    from nats.aio.client import Client
    from nats.errors import Error as NatsError
    from nats.js.errors import APIError, NotFoundError
except ImportError as error:
    raise DeploymentError("NATS needs its client: pip install 'quorumbook[nats]'") from error

__all__ = ["NatsConnection", "NatsOptions", "NotFoundError"]
ANSWER_SECONDS: Final = 10.0
_SETUP_WORDS: Final = ("authorization violation", "permissions violation", "secure connection")
_SETUP_CODES: Final = {
    10039: "JetStream is not enabled for this account",
    10047: "the server has too little storage for the stream",
    10054: "an event is larger than the stream's max_msg_size",
    10065: "another stream has the same subjects",
    10074: "replicas need a cluster of NATS servers",
    10076: "JetStream is not enabled",
    10113: "this account needs --max-bytes",
}
"""JetStream's errors with which waiting does not help."""


class NatsOptions(NamedTuple):
    """The options of `quorumbook history publish`; None where one is not given."""

    credentials: Path | None = None
    authorities: Path | None = None
    certificate: Path | None = None
    key: Path | None = None
    replicas: int | None = None
    max_age: int | None = None
    """In nanoseconds."""
    max_bytes: int | None = None


class NatsConnection:
    """One connection. It does not reconnect: whoever lost it asks the server where to go on."""

    def __init__(self) -> None:
        """Prepare; `open` connects."""
        self.client: Any = Client()
        self.jetstream: Any = self.client.jetstream(timeout=ANSWER_SECONDS)
        self._reported: Exception | None = None

    async def open(self, servers: str, options: NatsOptions) -> None:
        """Connect to one of the comma-separated `servers`. Raises ConnectionError."""
        addresses = [one.strip() for one in servers.split(",")]
        async with self.errors_named():
            try:
                # For a server that asks for TLS. As an argument, it would demand TLS of every one.
                self.client.options["tls"] = new_tls_context()
                await self.client.connect(
                    addresses,
                    name="quorumbook history",
                    allow_reconnect=False,
                    max_reconnect_attempts=1,
                    reconnect_time_wait=0,
                    connect_timeout=ANSWER_SECONDS / 2,
                    error_cb=self._report,
                    **_tls(options, addresses),
                    **_login(options.credentials),
                )
            except BaseException as error:
                await self.close()
                if isinstance(error, NatsError) and "url" in str(error).lower():
                    raise BrokerSetupError("SERVER is not like nats://HOST:PORT") from error
                raise

    async def close(self) -> None:
        """Close the connection, in whatever state it is."""
        with suppress(NatsError, OSError, AssertionError):  # The client asserts that it was open.
            async with asyncio.timeout(ANSWER_SECONDS):
                await self.client.close()

    async def _report(self, error: Exception) -> None:
        self._reported = error

    @asynccontextmanager
    async def errors_named(self) -> AsyncIterator[None]:
        """Raise ConnectionError or BrokerSetupError in place of the client's errors."""
        try:
            yield
        except BrokerSetupError:
            raise
        except APIError as error:
            advice = _SETUP_CODES.get(error.err_code)
            if advice:
                raise BrokerSetupError(f"NATS: {advice} ({error.description})") from error
            reason = error.description or "JetStream does not answer"
            raise ConnectionError(f"NATS: {reason}") from error
        except (NatsError, OSError) as error:
            # A missing permission only shows as a timeout; its reason is reported on the side.
            cause, self._reported = self._reported or error, None
            reason = str(cause).removeprefix("nats: ") or type(cause).__name__
            is_setup = _is_refusal_of_tls(cause) or any(
                words in reason.lower() for words in _SETUP_WORDS
            )
            raise (BrokerSetupError if is_setup else ConnectionError)(f"NATS: {reason}") from error
        finally:
            # Several of the client's methods catch a cancellation, and do not pass it on.
            task = asyncio.current_task()
            if task is not None and task.cancelling():
                raise asyncio.CancelledError


def _is_refusal_of_tls(error: Exception) -> bool:
    return isinstance(error, ssl.SSLError) and not isinstance(error, ssl.SSLEOFError)


def _sends_secret_away(address: str) -> bool:
    """Return whether an address has a password or a token for another machine."""
    login, _, server = address.rpartition("@")
    host = re.sub(r":\d+/?$", "", server).strip("[]")
    return bool(login) and host not in THIS_MACHINE


def _tls(options: NatsOptions, addresses: list[str]) -> dict[str, Any]:
    """Return the client's settings for TLS. The files are read anew for each connection."""
    if options.key and not options.certificate:
        raise BrokerSetupError("--tls-key needs --certificate")
    if not (options.authorities or options.certificate or any(map(_sends_secret_away, addresses))):
        return {}
    try:
        context = (
            ssl.create_default_context(cafile=options.authorities)
            if options.authorities
            else new_tls_context()
        )
        if options.certificate:
            context.load_cert_chain(options.certificate, options.key, password="")
    except OSError as error:
        raise BrokerSetupError(f"the files for TLS cannot be used: {error}") from error
    return {"tls": context}


def _login(file: Path | None) -> dict[str, Any]:
    """Return the client's settings for a .creds file or an NKey seed."""
    if file is None:
        return {}
    if find_spec("nkeys") is None:
        raise BrokerSetupError("--credentials needs a library: pip install 'quorumbook[nats]'")
    content = file.read_text(encoding="ascii", errors="replace")
    seed = re.search(r"^SU[A-Z2-7]{56}$", content, re.MULTILINE)
    if seed is None:
        raise BrokerSetupError(f"{file} is neither a .creds file nor the NKey seed of a user")
    return {"user_credentials": str(file)} if "USER JWT" in content else {"nkeys_seed_str": seed[0]}
