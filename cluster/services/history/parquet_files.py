"""Writes records of the history as Parquet files."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import batched
from pathlib import Path
from typing import Any, Final, NamedTuple

from quorumbook.client.history.day_files import BATCH_ROWS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.history_codes import code_name, codes_of
from quorumbook.config.durable_files import sync_file

Texts = Mapping[str, Sequence[str | None]]
PART_BYTES: Final = 32 << 20
"""A part ends with the group of rows that takes it beyond this size."""
_COMPRESSION: Final = "zstd"
_RISING: Final = ("stamp_ns", "log_index")
"""Columns whose differences take less space than their values."""


class Part(NamedTuple):
    """A whole Parquet file."""

    content: bytes
    rows: int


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
    pq.write_table(pa.table(columns), file, compression=_COMPRESSION)
    sync_file(file)


def parquet_parts(
    schema: Any,  # noqa: ANN401 - pyarrow is optional
    rows: Iterable[Sequence[object]],
    part_bytes: int = PART_BYTES,
    group_rows: int = BATCH_ROWS,
) -> Iterator[Part]:
    """Yield rows in the order of the log as one file or more. Only one is in memory at a time."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    groups = batched(rows, group_rows, strict=False)
    group, is_first = next(groups, ()), True
    while group or is_first:
        file, count, is_first = pa.BufferOutputStream(), 0, False
        with pq.ParquetWriter(
            file,
            schema,
            compression=_COMPRESSION,
            use_dictionary=[name for name in schema.names if name not in _RISING],
            column_encoding=dict.fromkeys(_RISING, "DELTA_BINARY_PACKED"),
            write_page_checksum=True,
        ) as writer:
            while group and (not count or file.tell() < part_bytes):
                columns = map(pa.array, zip(*group, strict=True), schema.types, strict=True)
                writer.write_batch(pa.record_batch([*columns], schema=schema))
                count += len(group)
                group = next(groups, ())
        yield Part(file.getvalue().to_pybytes(), count)
