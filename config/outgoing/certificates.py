"""The authorities whose certificates are accepted from web servers."""

import os
import ssl
from contextlib import suppress
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from typing import Final

from quorumbook.config.outgoing.messages import Failure, RequestError

_SYSTEM_BUNDLES: Final = (
    "/etc/ssl/certs/ca-certificates.crt",  # Debian, Ubuntu, Alpine and Arch
    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  # Fedora and Red Hat
    "/etc/ssl/ca-bundle.pem",  # SUSE
)
_VARIABLES: Final = frozenset({"SSL_CERT_FILE", "SSL_CERT_DIR"})


def system_bundle() -> str | None:
    """Return the file with the authorities that the system's administrator maintains.

    A Python that brings its own OpenSSL, as conda-forge's does, would read its own list instead.
    Return None if there is no such file, or if a variable of OpenSSL names other authorities.
    """
    if _VARIABLES & os.environ.keys():
        return None
    return next((one for one in _SYSTEM_BUNDLES if Path(one).is_file()), None)


def new_tls_context() -> ssl.SSLContext:
    """Return a context that trusts the system's authorities, for a caller that changes it."""
    if bundle := system_bundle():
        # The folder has single authorities by their hashes, as the system's OpenSSL reads them.
        return ssl.create_default_context(cafile=bundle, capath=Path(bundle).parent)
    context = ssl.create_default_context()  # It reads SSL_CERT_FILE and SSL_CERT_DIR.
    if ssl.get_default_verify_paths().cafile is None and not _VARIABLES & os.environ.keys():
        with suppress(ImportError):  # Small images of containers have no authorities.
            context.load_verify_locations(import_module("certifi").where())
    return context


def tls_context() -> ssl.SSLContext:
    """Return a context that trusts the system's authorities, and those that variables name.

    Raises RequestError if `REQUESTS_CA_BUNDLE` or `CURL_CA_BUNDLE` names something unreadable.
    """
    bundle = os.environ.get("REQUESTS_CA_BUNDLE") or os.environ.get("CURL_CA_BUNDLE", "")
    try:
        return _context(bundle, (system_bundle(), ssl.get_default_verify_paths()))
    except OSError:
        raise RequestError(Failure.AUTHORITIES) from None


@lru_cache(maxsize=4)  # Reading the system's authorities takes longer than most requests.
def _context(bundle: str, _system: object) -> ssl.SSLContext:
    context = new_tls_context()
    if bundle and Path(bundle).is_dir():
        context.load_verify_locations(capath=bundle)
    elif bundle:
        context.load_verify_locations(cafile=bundle)
    return context
