"""The authorities whose certificates are accepted from web servers."""

import os
import ssl
from contextlib import suppress
from functools import lru_cache
from importlib import import_module
from pathlib import Path

from quorumbook.config.outgoing.messages import Failure, RequestError


def tls_context() -> ssl.SSLContext:
    """Return a context that trusts the system's authorities, and those that variables name.

    Raises RequestError if `REQUESTS_CA_BUNDLE` or `CURL_CA_BUNDLE` names something unreadable.
    """
    bundle = os.environ.get("REQUESTS_CA_BUNDLE") or os.environ.get("CURL_CA_BUNDLE", "")
    try:
        return _context(bundle, ssl.get_default_verify_paths())
    except OSError:
        raise RequestError(Failure.AUTHORITIES) from None


@lru_cache(maxsize=4)  # Reading the system's authorities takes longer than most requests.
def _context(bundle: str, system: ssl.DefaultVerifyPaths) -> ssl.SSLContext:
    context = ssl.create_default_context()  # It reads SSL_CERT_FILE and SSL_CERT_DIR.
    if system.cafile is None and not {"SSL_CERT_FILE", "SSL_CERT_DIR"} & os.environ.keys():
        with suppress(ImportError):  # Small images of containers have no authorities.
            context.load_verify_locations(import_module("certifi").where())
    if bundle and Path(bundle).is_dir():
        context.load_verify_locations(capath=bundle)
    elif bundle:
        context.load_verify_locations(cafile=bundle)
    return context
