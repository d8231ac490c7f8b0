"""The certificate that the proxy serves. Caddy reads a given one only when it is reloaded."""

import os
import socket
import ssl
from datetime import timedelta
from typing import Final
from urllib.parse import urlsplit

from cryptography import x509

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.system.settings import CADDY, CADDYFILE, readable_by
from quorumbook.cluster.operations.machines.server_settings import CERTIFICATE
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.placement import is_address
from quorumbook.cluster.operations.releases.services import systemctl
from quorumbook.cluster.runtime.output.failure import DeploymentError

_ANSWER_SECONDS: Final = 10
_SHORT_LIVED: Final = timedelta(days=31)
"""Caddy renews a certificate when a third of its time is left, and the alert leaves ten days."""


def served_certificate(machine: Machine, file: ExchangeFile) -> x509.Certificate | None:
    """Return what this machine's proxy shows to visitors; None if it makes no connection."""
    site = urlsplit(file.url)
    name = site.hostname or ""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # Nothing is sent, and an expired certificate or a private authority's must be seen too.
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    # For a site without a name, Caddy chooses the certificate by the address that was called.
    address = (name if is_address(name) else machine.host, site.port or 443)
    try:
        with (
            socket.create_connection(address, _ANSWER_SECONDS) as plain,
            context.wrap_socket(plain, server_hostname=name) as connection,
        ):
            return x509.load_der_x509_certificate(connection.getpeercert(binary_form=True) or b"")
    except OSError, ValueError:
        return None


def end_of(machine: Machine, served: x509.Certificate) -> float | None:
    """Return when it expires; None if it is one of Caddy's that live only for days."""
    end = served.not_valid_after_utc
    is_renewed_soon = end - served.not_valid_before_utc < _SHORT_LIVED and not _is_given(machine)
    return None if is_renewed_soon else end.timestamp()


def _is_given(machine: Machine) -> bool:
    settings = machine.root / CADDYFILE
    return settings.exists() and CERTIFICATE in settings.read_text(encoding="utf-8")


def load_new_certificate(machine: Machine, file: ExchangeFile) -> bool:
    """Reload the proxy if its given certificate was replaced, and return whether it was.

    Raises DeploymentError if the proxy could not start with that file after the next reboot.
    """
    if machine.host != file.hosts.proxy or not _is_given(machine):
        return False
    path = machine.root / CERTIFICATE[1:]
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(path, password=b"")
        given = x509.load_pem_x509_certificate(path.read_bytes())
    except OSError, ValueError:
        raise DeploymentError(
            f"{path} must have a certificate, its chain and its key, without a passphrase. The "
            "proxy will not start again until it has"
        ) from None
    mode, owner = readable_by(machine, CADDY)
    if owner and not path.is_symlink():  # A file that was moved here belongs to root alone.
        os.chown(path, *owner)
        path.chmod(mode)
    if served_certificate(machine, file) in {None, given}:
        return False
    systemctl("try-reload-or-restart", CADDY)
    return True
