"""Loads the pictures that a markets file names. Pages show copies, so they ask no other host."""

from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from http.client import responses
from pathlib import Path
from typing import Final
from urllib.parse import quote

from quorumbook.cluster.runtime.catalogue.tables import PICTURE_BYTES_MAX, picture_type
from quorumbook.cluster.runtime.output.failure import reason_of
from quorumbook.cluster.services.markets.columns import ADDRESSES
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request, shown

_SECONDS: Final = 10.0
_THREADS: Final = 8


def load_pictures(markets: Iterable[MarketPlan]) -> tuple[dict[str, bytes], list[str]]:
    """Return the pictures by their path or address, and a note for each address that failed.

    Raises MarketsFileError for a file that is missing or not a picture. An address may work later,
    so it does not keep markets from being created.
    """
    places = {one.texts.picture: one.place for one in reversed([*markets]) if one.texts.picture}
    pictures, notes = {}, []
    with ThreadPoolExecutor(_THREADS) as threads:
        loading = {name: threads.submit(load_picture, name) for name in reversed(places)}
        for name, content in loading.items():
            try:
                pictures[name] = content.result()
            except ValueError as error:
                if not name.startswith(ADDRESSES):
                    threads.shutdown(cancel_futures=True)
                    raise places[name].error("picture", str(error)) from error
                notes.append(f"{places[name].of('picture')}: {error}; it is left out for now")
    return pictures, notes


def load_picture(name: str) -> bytes:
    """Return the picture at a path or an address. Raises ValueError."""
    is_address = name.startswith(ADDRESSES)
    try:
        if is_address:
            content = _download(name)
        else:
            with Path(name).open("rb") as file:
                content = file.read(PICTURE_BYTES_MAX + 1)
        picture_type(content)
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or reason_of(error)
        named = f"the picture at {shown(name)}" if is_address else name
        raise ValueError(f"{named} cannot be used: {reason}") from error
    return content


def _download(url: str) -> bytes:
    address = quote(url, safe="%/:?#[]@!$&'()*+,;=")
    request = Request(
        address, seconds=_SECONDS, bytes_max=PICTURE_BYTES_MAX, follows_redirects=True
    )
    try:
        answer = fetch(request)
    except OSError as error:
        raise OSError(f"its server {error}") from error
    if answer.status != HTTPStatus.OK:
        raise OSError(f"HTTP Error {answer.status}: {responses.get(answer.status, 'unknown')}")
    return answer.content
