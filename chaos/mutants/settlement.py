"""Planted bugs in settlement: what replicas read, seal, sign and send."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.simulation.disasters import HALTS

_FIRST_VAULT: Final = ("--rules", "1")
"""Few seeds draw these rules, under which a chain has version 1 of the vault."""
SETTLEMENT: Final = (
    Mutant(
        "unfinal-entry-told",
        "a settler tells the venue of deposits that the chain may still forget",
        "cluster/services/settlement/settler/chain_watcher.py",
        "seen[self._depth].inbox_count",
        'seen["latest"].inbox_count',
        breaks=("batches settle",),
    ),
    Mutant(
        "one-replica-believed",
        "what a single replica says of the inbox is taken: a lying chain node makes money",
        "node/engine/settlement/inbox.py",
        "    needed = state.registers.replica_count // 2 + 1  # Rounds down: more than half.\n",
        "    needed = 1\n",
        breaks=("batches settle",),
    ),
    Mutant(
        "stale-inbox-hash",
        "a batch names the inbox's cursor with the hash of an older entry",
        "node/engine/settlement/inbox.py",
        "        vault.inbox_hash = entry.hash\n",
        "        vault.inbox_hash = vault.inbox_hash if entry.index > 3 else entry.hash\n",
        breaks=("batches settle",),
    ),
    Mutant(
        "payout-made-twice",
        "a position that was paid stays, and the next change of its lane pays it again",
        "node/engine/settlement/batch_builder.py",
        "        vault_account.cash += worth\n        position_change.before = 0\n",
        "        vault_account.cash += worth\n",
        breaks=("money is conserved", "batches settle"),
        options=_FIRST_VAULT,
    ),
    Mutant(
        "withdrawal-queued-twice",
        "a request stays open once a batch has carried it, and so does the next one",
        "node/engine/settlement/batch_builder.py",
        "        state.registers.withdrawals.remove(request)\n",
        "",
        breaks=("no node contradicts itself", "money is conserved"),
        options=_FIRST_VAULT,
    ),
    Mutant(
        "fees-left-out",
        "a batch takes fees from traders and gives them to nobody",
        "node/engine/settlement/batch_builder.py",
        "        house.cash_change = vault.fees\n",
        "        house.cash_change = 0\n",
        breaks=("no node contradicts itself", "money is conserved"),
        options=_FIRST_VAULT,
    ),
    Mutant(
        "cut-differs-by-replica",
        "a replica that starts anew signs its next batch as if it were the first",
        "cluster/services/settlement/settler/batch_verifier.py",
        "        header = complete(ledger, header_of(record, ledger.last_batch), batch.payload)\n",
        "        last = self.verified.get(sequence - 1)\n"
        "        previous = last.digest if last is not None else bytes(32)\n"
        "        header = complete(ledger, header_of(record, previous), batch.payload)\n",
        breaks=("batches settle",),
        options=_FIRST_VAULT,
    ),
    Mutant(
        "root-of-another-moment",
        "the liabilities root is that of the cash before the batch, on every replica",
        "cluster/services/settlement/ledger/ledger.py",
        "        self.settle(header, payload)\n"
        "        assert header.inbox_cursor == self.inbox_count\n"
        "        header = msgspec.structs.replace(header, liabilities_root=self.liabilities().root)\n",
        "        root = self.liabilities().root\n"
        "        self.settle(header, payload)\n"
        "        header = msgspec.structs.replace(header, liabilities_root=root)\n",
        breaks=("batches settle",),
        options=_FIRST_VAULT,
    ),
    Mutant(
        "threshold-off-by-one",
        "a batch is sent with one signature less than the vault asks for",
        "cluster/services/settlement/settler/batch_submitter.py",
        '        together = b"".join(signatures[: terms.threshold])\n',
        '        together = b"".join(signatures[: terms.threshold - 1])\n',
        breaks=("batches settle",),
    ),
    Mutant(
        "signatures-as-they-came",
        "signatures are sent in the order in which replicas left them, not by signer",
        "cluster/services/settlement/settler/batch_submitter.py",
        "[found[address] for address in sorted(found)]",
        "list(found.values())",
        breaks=("batches settle",),
    ),
    Mutant(
        "sender-skips",
        "after a reorganisation the sender goes on after what was lost",
        "cluster/services/settlement/settler/batch_submitter.py",
        '        self._posted = (await self._chain.progress("latest")).sequence\n',
        '        newest = (await self._chain.progress("latest")).sequence\n'
        "        self._posted = max(newest, self._posted)\n",
        breaks=("batches settle",),
    ),
    Mutant(
        "posted-is-final",
        "a settler calls batches final as soon as a block has them, and the venue forgets them",
        "cluster/services/settlement/settler/chain_watcher.py",
        "posted, min(safe, posted), min(final, safe, posted)",
        "posted, posted, posted",
        breaks=("batches settle",),
    ),
    Mutant(
        "exit-unanswered",
        "an owner who asks to leave loses the orders, and gets nothing until something else moves",
        "node/engine/settlement/exits.py",
        "            purge_account(state, account, terms.CLOSE_BY_LEAVING)\n    schedule_exit_job(state, vault_account)\n",
        "            purge_account(state, account, terms.CLOSE_BY_LEAVING)\n",
        breaks=("batches settle",),
    ),
    Mutant(
        "first-piece-left-out",
        "a settler nets a batch without its first piece",
        "cluster/services/settlement/settler/root_verifier.py",
        "[*pieces, batch.payload]",
        "[*pieces[1:], batch.payload]",
        breaks=("batches settle",),
    ),
    Mutant(
        "stale-account-leaf",
        "the root has an account's old leaf, so its owner could not prove the new one",
        "cluster/services/settlement/state_tree/tree.py",
        "            *difference.amounts.values(),\n",
        "",
        breaks=("batches settle",),
    ),
    Mutant(
        "exit-never-ended",
        "a batch pays an owner who leaves, and does not tell the vault that the exit has ended",
        "cluster/services/settlement/state_tree/root_ledger.py",
        "ends_exit=ledger.balances.get(CASH, account) == 0",
        "ends_exit=False",
        breaks=("batches settle",),
    ),
    Mutant(
        "freeze-unnoticed",
        "a settler sees that the vault is frozen, and lets the exchange go on trading",
        "cluster/services/settlement/settler/freeze_check.py",
        "is_bound and await self._confirm()",
        "not is_bound and await self._confirm()",
        breaks=(HALTS,),
    ),
    Mutant(
        "lost-deposit-unnoticed",
        "a settler never finds it proven that the chain has removed a credited deposit",
        "cluster/services/settlement/settler/credit_check.py",
        "credit.is_proven and self._inbox.opinions > 1",
        "False",
        breaks=(HALTS,),
    ),
    Mutant(
        "lag-taken-for-a-loss",
        "a settler halts the exchange because its providers are behind",
        "cluster/services/settlement/settler/credit_check.py",
        "            any(found.hash)\n",
        "            True\n",
        breaks=("no settler halts without a reason",),
    ),
    Mutant(
        "signed-ahead-of-backups",
        "a settler signs a batch that a restore from the backups would not have",
        "cluster/services/settlement/settler/backup_wait.py",
        "                return False\n",
        "                pass\n",
        breaks=("batches wait for the backups",),
    ),
)
