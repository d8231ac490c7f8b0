"""Checks which code the exchange's vault has, and names what an older code cannot do."""

from collections.abc import Sequence
from typing import Final

from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.contracts import deploy

NOT_CHECKED: Final = "not checked"
_CHECK: Final = "vault"
_MOVE: Final = "move to a new vault: docs/operate/settlement.md#move-to-another-vault"
_NO_FALLBACK_PRICES: Final = (
    "after a freeze, a market without a signed result pays half of its face value to each side",
    "sign the results of all open markets within 30 days of a freeze",
)
_LIMITS: Final = {
    deploy.Code(3, 1): (
        (
            "once an exit is overdue, stolen signer keys can settle and freeze in one block",
            "never leave an exit unserved for three days",
        ),
        (
            "after a freeze, an even split can overtake signed prices and spoil their whole list",
            "make prices final within 30 days of a freeze",
        ),
        (
            "after large withdrawals, the daily limit can be far above a fifth of the vault",
            "keep the guardian ready to pause within the withdrawal delay",
        ),
        _NO_FALLBACK_PRICES,
    ),
    deploy.Code(3, 2): (_NO_FALLBACK_PRICES,),
}
"""What each outdated code cannot do, and what helps until the exchange has moved."""


def check_vault(urls: Sequence[str], vault: str) -> list[Finding]:
    """Read the vault's code, and return the findings."""
    try:
        with deploy.connect(" ".join(urls)) as web3:
            return _judge(deploy.code_at(web3, vault), vault)
    except deploy.FAILURES as error:
        return [Finding(_CHECK, "warning", f"{NOT_CHECKED}: {error}", "start or replace that node")]


def _judge(code: deploy.Code | None, vault: str) -> list[Finding]:
    if code is None:
        problem = f"{vault} has no code that this program knows"
        return [Finding(_CHECK, "warning", problem, "check the address and the chain node")]
    name = f"version {code.version}, revision {code.revision}"
    if not code.is_outdated:
        return [Finding(_CHECK, "ok", name)]
    limits = [Finding(_CHECK, "warning", *one) for one in _LIMITS[code]]
    return [Finding(_CHECK, "warning", f"{name} has known limits", _MOVE), *limits]
