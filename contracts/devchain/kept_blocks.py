"""What the chain's blocks held, in a file from which a chain like it is made again."""

from pathlib import Path
from typing import Any, Final

from quorumbook.config.json_text import decode_json, encode_json
from quorumbook.contracts.devchain.blocks import Blocks


class KeptBlocks:
    """Writes each block that holds anything, a line of JSON each; empty ones are forgotten.

    The file outlives the process, not the machine: nothing waits for a disk.
    """

    def __init__(self, file: Path, blocks: Blocks) -> None:
        """Execute what `file` holds on top of new `blocks`, if there is one."""
        self._file: Final = file
        self._blocks: Final = blocks
        self._next = 1  # of the chain's blocks; the first holds nothing
        self._last = blocks.head.hash
        self._load()

    def _load(self) -> None:
        whole = 0
        lines = self._file.read_bytes().splitlines(keepends=True) if self._file.exists() else []
        for line in lines:
            if not line.endswith(b"\n"):
                break  # The chain was killed while it wrote this one.
            block: dict[str, Any] = decode_json(line)
            transactions = [bytes.fromhex(one) for one in block["transactions"]]
            self._blocks.repeat(block["seconds"], block["base_fee"], transactions)
            whole += len(line)
        self._file.touch(mode=0o600)
        with self._file.open("rb+") as opened:
            opened.truncate(whole)
        self._note()

    def save(self) -> None:
        """Write what came since the last time; all of it anew if blocks were undone."""
        chain = self._blocks.chain
        undone = len(chain) < self._next or chain[self._next - 1].hash != self._last
        if undone:
            self._next = 1
        lines = [
            encode_json(
                {
                    "seconds": block.seconds,
                    "base_fee": block.base_fee,
                    "transactions": [one.transaction.encode().hex() for one in block.mined],
                }
            )
            for block in chain[self._next :]
            if block.mined
        ]
        if lines or undone:
            with self._file.open("wb" if undone else "ab") as opened:
                opened.write(b"".join(line + b"\n" for line in lines))
        self._note()

    def _note(self) -> None:
        self._next = len(self._blocks.chain)
        self._last = self._blocks.head.hash
