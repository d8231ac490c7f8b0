"""Bugs in what is new in version 2 of the vault."""

from typing import Final

from quorumbook.contracts.mutants.mutant import Mutant

VERSION_2: Final = (
    Mutant(
        "guardians-keys-replaced", "a thief's proposal takes the place of the guardian's", "v2/KeyRotationV2.sol",
        "if (isGuardians && proposer == address(0)) revert GuardianProposed();", "", "v2/KeysV2",
    ),
    Mutant(
        "signed-keys-last", "signed keys can be proposed for ever", "v2/KeyRotationV2.sol",
        "if (block.timestamp > deadline) revert Expired();", "", "v2/KeysV2",
    ),
    Mutant(
        "proposed-keys-last", "proposed keys can be installed for ever", "v2/KeyRotationV2.sol",
        "if (block.timestamp > waiting.deadline) revert Expired();", "", "v2/KeysV2",
    ),
    Mutant(
        "exit-not-restarted", "a returned withdrawal does not restart an exit", "v2/Cancellations.sol",
        "if (exitAt != 0 && exitAt != LEFT) _accounts[account].exitAt = uint40(block.timestamp);",
        "", "v2/GuardianV2",
    ),
    Mutant(
        "cancel-without-pause", "withdrawals are cancelled without a pause", "v2/Cancellations.sol",
        "if (!paused()) revert NotPaused();\n        uint64 last", "uint64 last", "v2/GuardianV2",
    ),
    Mutant(
        "cancelled-forgotten", "what was cancelled first is payable again", "v2/Cancellations.sol",
        "if (cancelledUpTo == 0 || after_ < cancelledAfter) cancelledAfter = after_;",
        "cancelledAfter = after_;", "v2/GuardianV2",
    ),
    Mutant(
        "anybody-returns", "anybody returns withdrawals that are not cancelled", "v2/Cancellations.sol",
        "if (!isCancelled(id)) {", "if (id == 0) {", "v2/GuardianV2",
    ),
    Mutant(
        "cancelled-is-paid", "a cancelled withdrawal is paid", "v2/WithdrawalsV2.sol",
        "if (isCancelled(id)) revert Cancelled();", "", "v2/GuardianV2",
    ),
    Mutant(
        "blocks-not-counted", "a clock alone makes a withdrawal payable", "v2/WithdrawalsV2.sol",
        " || _block() < withdrawal.payableFrom", "", "v2/Arbitrum",
    ),
    Mutant(
        "limit-at-once", "a deposit raises the daily limit at once", "v2/DailyLimit.sol",
        "average = (_average * (AVERAGE_TIME - weight) + held * weight) / AVERAGE_TIME;",
        "average = held;", "v2/DailyLimit",
    ),
    Mutant(
        "limit-stays-used", "deposits do not give back what withdrawals used", "v2/DailyLimit.sol",
        "_store(used > amount ? used - amount : 0, average);", "_store(used, average);",
        "v2/DailyLimit",
    ),
    Mutant(
        "limit-all-given-back", "any deposit gives back all that was used", "v2/DailyLimit.sol",
        "_store(used > amount ? used - amount : 0, average);", "_store(0, average);",
        "v2/DailyLimit",
    ),
    Mutant(
        "crumbs-arrive", "less than the minimum arrives and is credited", "v2/DepositsV2.sol",
        "if (arrived == 0 || arrived < leastAmount) revert TooLittle();", "", "v2/DepositsV2",
    ),
    Mutant(
        "stranger-brings-back", "anybody's deposit brings an owner back who has left", "v2/DepositsV2.sol",
        "if (exitAt != LEFT || payer != owner) revert IsLeaving();",
        "if (exitAt != LEFT) revert IsLeaving();", "v2/DepositsV2",
    ),
    Mutant(
        "prices-at-once", "prices are final at once after a freeze", "v2/LatePrices.sol",
        "if (block.timestamp < proposal.proposedAt + PRICES_DELAY) revert TooEarly();", "",
        "v2/LatePrices",
    ),
    Mutant(
        "prices-of-old-keys", "prices of keys that were replaced become final", "v2/LatePrices.sol",
        " || proposal.keySet != keySet", "", "v2/LatePrices",
    ),
    Mutant(
        "vetoed-again", "the guardian vetoes prices as often as it likes", "v2/LatePrices.sol",
        "if (pricesVetoedSet == keySet) revert AlreadyVetoed();", "", "v2/LatePrices",
    ),
    Mutant(
        "vetoed-prices-return", "vetoed prices come again with the same signatures", "v2/LatePrices.sol",
        "if (pricesProposed[digest].proposedAt != 0) revert AlreadyProposed();", "",
        "v2/LatePrices",
    ),
    Mutant(
        "veto-splits-evenly", "a veto leaves no time for other prices", "v2/LatePrices.sol",
        "if (pricesVetoedAt > since) since = pricesVetoedAt;", "", "v2/LatePrices",
    ),
    Mutant(
        "move-at-once", "balances move without notice", "v2/Migration.sol",
        "if (block.timestamp < moveAt) revert TooEarly();", "", "v2/Migration",
    ),
    Mutant(
        "move-without-quorum", "the guardian alone announces a move", "v2/Migration.sol",
        "_checkQuorum(moveDigest(to, deadline), signatures);", "", "v2/Migration",
    ),
    Mutant(
        "leavers-move", "who has asked to leave is moved", "v2/Migration.sol",
        "if (whose.exitAt != 0) revert IsLeavingForGood();", "", "v2/Migration",
    ),
    Mutant(
        "move-spoilt", "anybody has owners paid out who are to be moved", "v2/ExitsV2.sol",
        "if (successor != address(0) && whose.exitAt == 0 && msg.sender != whose.owner) revert NotOwner();",
        "", "v2/Migration",
    ),
    Mutant(
        "dates-come-earlier", "a batch brings a market's date forward", "v2/BatchesV2.sol",
        "if (resolveBy <= pool.resolveBy) continue;", "", "v2/Postponed",
    ),
    Mutant(
        "parts-twice", "what has settled in parts settles again", "v2/BatchesV2.sol",
        "if (!isApplied) _apply(payload);", "_apply(payload);", "v2/BatchParts",
    ),
    Mutant(
        "parts-skipped", "a batch settles after some of its parts", "v2/BatchParts.sol",
        "lastBatch = isLast ? _applied(batch) : digest;", "lastBatch = _applied(batch);",
        "v2/BatchParts",
    ),
    Mutant(
        "parts-repeated", "a part settles as often as somebody sends it", "v2/BatchParts.sol",
        "bytes32 digest = partDigest(batch, previous, isLast, payload);",
        "bytes32 digest = partDigest(batch, batch, isLast, payload);", "v2/BatchParts",
    ),
    Mutant(
        "frozen-between-parts", "a freeze makes temporary balances final", "v2/ExitsV2.sol",
        "_checkNotBetweenParts();", "", "v2/BatchParts",
    ),
    Mutant(
        "parts-protect-for-ever", "a quorum prevents a freeze with parts", "v2/BatchParts.sol",
        "block.timestamp >= partsProtectedUntil + PARTS_PROTECTION", "true", "v2/BatchParts",
    ),
)  # fmt: skip
