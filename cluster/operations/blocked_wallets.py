"""The wallets on an exchange's block list, as an operator's folder or that of `up` knows them."""

from pathlib import Path

from quorumbook.cluster.operations.deploy.saved_file import BLOCK_LIST, FILES, read_saved
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.safes import AGREEMENT
from quorumbook.cluster.operations.public_file.named_files import names_of_copies
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.users.admission.block_list import parse_entries, read_entries
from quorumbook.config.text_files import decode


def blocked_wallets(data: Path) -> set[bytes]:
    """Return the wallets. Raises DeploymentError if the list cannot be read."""
    if (data / AGREEMENT).exists():
        content = own_files(data).settings.files.get(BLOCK_LIST, b"")
        found = parse_entries(decode(content, BLOCK_LIST))
    elif name := names_of_copies(read_saved(data)).get(BLOCK_LIST):
        found = read_entries(data / FILES / name)
    else:
        return set()
    if found.problems:
        raise DeploymentError(f"the exchange's block list: {found.failure}")
    return found.wallets
