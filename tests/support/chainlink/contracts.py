"""Installs Chainlink's contracts from npm, and compiles them once."""

import hashlib
import json
import subprocess
import tarfile
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from quorumbook.contracts.toolchain import install

FOLDER: Final = Path(__file__).parent
_PACKAGE: Final = "@chainlink/contracts@1.4.0"
"""It is not in package.json, because one of its dependencies is not on npm. None is needed."""
_SHA256: Final = "ce1c6b2fea3f4fa07d1a23d53f0b9582c2adb99226d9201a33ee49e93810ddd3"
_SOURCES: Final = (
    "shared/mocks/MockV3Aggregator.sol",
    "data-feeds/test/helpers/DataFeedsLegacyAggregatorProxy.sol",
    "l2ep/arbitrum/ArbitrumSequencerUptimeFeed.sol",
    "l2ep/Flags.sol",
    "shared/access/SimpleWriteAccessController.sol",
)
_COMPILE: Final = """
const fs = require('fs');
const read = (path) => ({ contents: fs.readFileSync(`${process.argv[1]}/${path}`, 'utf8') });
process.stdout.write(require('solc').compile(fs.readFileSync(0, 'utf8'), { import: read }));
"""


def compiled() -> dict[str, Any]:
    """Return the ABI and the bytecode of each contract, by its name."""
    install(FOLDER)
    kept = (
        FOLDER / "node_modules" / f"{hashlib.sha256(Path(__file__).read_bytes()).hexdigest()}.json"
    )
    if not kept.exists():
        with TemporaryDirectory(dir=kept.parent) as folder:
            made = Path(folder) / "contracts.json"
            made.write_text(json.dumps(_compile(_download(Path(folder)))))
            made.replace(kept)
    contracts: dict[str, Any] = json.loads(kept.read_text())
    return contracts


def _download(folder: Path) -> Path:
    subprocess.run(["npm", "pack", "--silent", _PACKAGE], cwd=folder, check=True)
    (archive,) = folder.glob("*.tgz")
    assert hashlib.sha256(archive.read_bytes()).hexdigest() == _SHA256
    with tarfile.open(archive) as files:
        for member in files:
            content = files.extractfile(member) if member.name.endswith(".sol") else None
            if content is not None:
                (folder / member.name).parent.mkdir(parents=True, exist_ok=True)
                (folder / member.name).write_bytes(content.read())
    return folder / "package/src/v0.8"


def _compile(root: Path) -> dict[str, Any]:
    request = {
        "language": "Solidity",
        "sources": {name: {"content": (root / name).read_text()} for name in _SOURCES},
        "settings": {
            "outputSelection": {name: {"*": ["abi", "evm.bytecode.object"]} for name in _SOURCES}
        },
    }
    done = subprocess.run(
        ["node", "-e", _COMPILE, str(root)],
        cwd=FOLDER,
        input=json.dumps(request),
        capture_output=True,
        text=True,
        check=True,
    )
    output = json.loads(done.stdout)
    assert "contracts" in output, output
    return {name: one for file in output["contracts"].values() for name, one in file.items()}
