"""The reference of the markets file, from the descriptions of its keys."""

from collections.abc import Iterator, Mapping

from generators.markup import markdown_table
from quorumbook.cluster.services.markets import keys


def tables() -> Iterator[str]:
    """Yield the keys of rows, series, matches and programs."""
    return _sections(
        ("The top of a TOML file", keys.OF_THE_FILE),
        ("Rows", keys.ONLY_OF_ROWS),
        ("Series", keys.ONLY_OF_SERIES),
        ("Matches", keys.ONLY_OF_MATCHES),
        ("Keys of rows, series and matches", keys.OF_EVERY_MARKET),
        ("Keys of rows and series", keys.OF_ROWS_AND_SERIES),
        ("`[resolvers]`", keys.OF_RESOLVERS),
        ("`[maker]`", keys.OF_MAKER),
        ("`[parlays]`", keys.OF_PARLAYS),
    )


def sources() -> Iterator[str]:
    """Yield the keys of the tables that say where a value, a match or its odds are read."""
    return _sections(
        ("A JSON source", keys.OF_JSON),
        ("A Chainlink source", keys.OF_CHAINLINK),
        ("Keys of JSON and Chainlink sources", keys.OF_REAL_SOURCES),
        ("A simulated source", keys.OF_SIMULATED),
        ("Keys of `[matches.source]` and `[matches.odds]`", keys.OF_EVERY_LIST),
        ("`[matches.source]`", keys.OF_FEED),
        ("`[matches.odds]`", keys.OF_ODDS),
    )


def _sections(*sections: tuple[str, Mapping[str, str]]) -> Iterator[str]:
    for title, meanings in sections:
        rows = ((f"`{key}`", meaning) for key, meaning in meanings.items())
        yield from (f"## {title}", markdown_table(("key", "meaning"), rows))
