"""Loads the pictures that a markets file names. Pages show copies, so they ask no other host."""

from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from pathlib import Path
from typing import Final
from urllib.parse import quote
from urllib.request import Request, urlopen

from quorumbook.cluster.catalogue.tables import PICTURE_BYTES_MAX, picture_type
from quorumbook.cluster.markets.columns import ADDRESSES
from quorumbook.cluster.markets.model import MarketPlan
from quorumbook.cluster.output.failure import reason_of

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
    try:
        if name.startswith(ADDRESSES):
            address = quote(name, safe="%/:?#[]@!$&'()*+,;=")
            request = Request(address, headers={"User-Agent": "quorumbook"})  # noqa: S310 - http or https
            with urlopen(request, timeout=_SECONDS) as answer:  # noqa: S310
                content: bytes = answer.read(PICTURE_BYTES_MAX + 1)
        else:
            with Path(name).open("rb") as file:
                content = file.read(PICTURE_BYTES_MAX + 1)
        picture_type(content)
    except (OSError, HTTPException, ValueError) as error:
        reason = getattr(error, "strerror", None) or reason_of(error)
        if hasattr(error, "close"):
            error.close()  # An error of HTTP holds its connection.
        raise ValueError(f"{name} cannot be used: {reason}") from error
    return content
