"""Conservation, locks and books of a whole state, by an independent walk over its pages."""

from quorumbook.chaos.checkers.finding import CONSERVED, Findings
from quorumbook.chaos.checkers.log_replay import Pages
from quorumbook.node.audit.canonical import CanonicalStateError, read_state
from quorumbook.node.audit.conservation import check_conservation


def check_state(pages: Pages, where: str, findings: Findings) -> None:
    """Add every contradiction in the state in `pages` (key order) to `findings`.

    `where` describes whose state it is. The state counts as checked if it can be read.
    """
    try:
        state = read_state(pages)
    except CanonicalStateError as error:
        findings.add(CONSERVED, f"{where}: {error}")
        return
    findings.add_checked("states conserved")
    findings.add_checked("orders in them", len(state.orders))
    findings.add_checked("accounts in them", len(state.accounts))
    for what in check_conservation(state).findings:
        findings.add(CONSERVED, f"{where}: {what}")
