"""Invariants of the keys that an owner's wallet registers."""

from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.node.audit.registrations import check_registrations
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry


class KeysFollowWallets(Invariant):
    """Confirmed key registrations are in effect: none is lost, undone or invented."""

    name = "keys follow wallets"

    def ended(self) -> None:
        """Compare the log and the wallet's last registration with the state."""
        cluster = self.cluster
        wallet = cluster.wallet
        if wallet is None:
            return
        log = [JournalEntry(one.index, one.term, 0, one.entry) for one in cluster.log.in_order()]
        self.require(not (found := check_registrations(log)), "; ".join(found[:3]))
        if not wallet.taken or wallet.taken[-1] is not wallet.last:
            return  # Nobody knows what became of the last word.
        last, venue = wallet.taken[-1], cluster.replay.venue
        key = venue.key_by_public(last.public_key)
        if key is None:
            self.require(last.rights == 0, "a key is forgotten that its owner's wallet lets act")
        elif key.revoked:
            ended = last.rights == 0 or last.expiry_ns <= venue.stamp_ns
            self.require(ended, f"key {key.number} has ended, and its owner has not revoked it")
        else:
            message = f"key {key.number} has rights {key.rights}, its owner gave {last.rights}"
            self.require(key.rights == last.rights, message)
