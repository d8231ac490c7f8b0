"""Writes records of the history as a Parquet file."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.history_codes import code_name, codes_of
from quorumbook.config.durable_files import sync_file

Texts = Mapping[str, Sequence[str | None]]


def require_parquet() -> None:
    """Raise DeploymentError if the optional library is missing."""
    try:
        import pyarrow.parquet  # noqa: F401
    except ImportError as error:
        raise DeploymentError(
            "Parquet needs a library: pip install 'quorumbook[parquet]'"
        ) from error


def code_names(record: type[Any], rows: Sequence[Sequence[int]]) -> Texts:
    """Return each column of codes as names, such as `buy_yes`."""
    found = {}
    for place, field in enumerate(record._fields):
        if codes := codes_of(record, field):
            names = {code: code_name(codes, code) for code in {row[place] for row in rows}}
            found[field] = [names[row[place]] for row in rows]
    return found


def write_parquet(
    file: Path, record: type[Any], rows: Sequence[Sequence[int]], texts: Texts
) -> None:
    """Write rows durably. The columns in `texts` are added, or replace those of the same name."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    columns = {}
    for place, field in enumerate(record._fields):
        kind = pa.timestamp("ns", tz="UTC") if field.endswith("_ns") else pa.int64()
        columns[field] = pa.array([row[place] for row in rows], type=kind)
    columns |= {name: pa.array(values, type=pa.string()) for name, values in texts.items()}
    pq.write_table(pa.table(columns), file, compression="zstd")
    sync_file(file)
