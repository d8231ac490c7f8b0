"""Checks the public keys that machines report, and the fingerprint that people compare."""

import re
from collections.abc import Mapping, Sequence
from typing import Final

from quorumbook.cluster.operations.deploy.programs import KeyKind
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.quoting import quoted
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.runtime.local.secret_files import replace

ANEW: Final = "The first operator begins again, with --anew"
OLD_KEYS: Final = "old-keys.txt"
"""In an operator's folder: the public keys of all earlier agreements."""
_BASE64: Final = "[A-Za-z0-9+/=]+"
_FORMS: Final[dict[KeyKind, str]] = {
    "role": "[0-9a-f]{64}",
    "server": "[0-9a-f]{64}",
    "wallet": "0x[0-9a-fA-F]{40}",
    "password": rf"SCRAM-SHA-256\$4096:{_BASE64}\${_BASE64}:{_BASE64}",
}


def kinds_of(needs: Needs, *, with_copies: bool) -> dict[str, KeyKind]:
    """Return a machine's keys by name. Copies are those that the first web machine makes."""
    kinds = {one.name: one.kind for one in needs.keys if with_copies or not one.made_on}
    return {**kinds, SIGNER: "wallet"} if needs.runs(SIGNER) else kinds


def check_keys(agreement: Agreement, needs: Mapping[str, Needs]) -> None:
    """Raise RefusedError unless each machine has exactly its keys, and none occurs twice."""
    if agreement.machines.keys() != needs.keys():
        raise RefusedError("the list of keys has other machines than the public file")
    holders = {key: name for name, key in agreement.proposal.file.operators.items()}
    for host, machine in agreement.machines.items():
        kinds = kinds_of(needs[host], with_copies=False)
        if machine.keys.keys() != kinds.keys():
            raise RefusedError(f"{host} has other keys than its programs need. {ANEW}")
        for name, public in machine.keys.items():
            own = f"{name} of {host}"
            if not re.fullmatch(_FORMS[kinds[name]], public):
                raise RefusedError(f"{own} is no public key. {ANEW}")
            if (other := holders.setdefault(public.lower(), own)) != own:
                raise RefusedError(f"{other} and {own} are the same key. {ANEW}")


def note_old_keys(agreement: Agreement, old: Safe | None, operator: Operator) -> None:
    """Show which keys change, and save the old ones. Whoever reports a loss may still have them."""
    if old is None:
        return
    before, now = old.agreement.keys, agreement.keys
    if ending := sorted(name for name, public in before.items() if public not in now.values()):
        operator.person.tell(f"These keys end: {', '.join(ending)}.")
    known = {*old.files.get(OLD_KEYS, b"").decode().split(), *before.values()}
    replace(operator.data / OLD_KEYS, "\n".join(sorted(known)).encode())


def compare_fingerprint(agreement: Agreement, operator: Operator, terms: Sequence[str]) -> None:
    """Ask for the administrators' fingerprint. Raises RefusedError if it is another.

    The right one is not shown, so that nobody can confirm it without hearing it. The terms come
    last, so that no text can push them off the screen.
    """
    if agreement.proposal.file.is_on_one_server:  # The operator's own command has made the keys.
        return
    hosts = ", ".join(agreement.proposal.only_hosts or agreement.machines)
    operator.person.tell(
        "Call the administrators of these machines. Each must tell you the fingerprint that `join` "
        "shows on each machine. Go on only if all are the same."
    )
    for line in (*quoted([hosts]), *terms):
        operator.person.tell(line)
    heard = re.sub(r"[\W_]", "", operator.heard(agreement.fingerprint).lower())
    if heard != agreement.fingerprint.replace("-", ""):
        raise RefusedError(
            "the fingerprint differs, and nothing was signed. If you have mistyped it, repeat the "
            f"command. Otherwise somebody has swapped a key or the file: find out who. {ANEW}"
        )
