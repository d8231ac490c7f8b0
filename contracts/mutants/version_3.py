"""Bugs in what is new in version 3 of the vault."""

from typing import Final

from quorumbook.contracts.mutants.mutant import Mutant

VERSION_3: Final = (
    Mutant(
        "v3-no-quorum", "a batch needs no signatures", "v3/BatchesV3.sol",
        "_checkQuorum(digest, signatures);", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-root-not-stored", "a batch leaves the root as it was", "v3/BatchesV3.sol",
        "root = header.liabilitiesRoot;", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-unpublished", "a batch settles without its data", "v3/BatchesV3.sol",
        "if (_publishedIn[hash] == 0) revert NotPublished(hash);", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-no-chunks", "a batch names no data at all", "v3/BatchesV3.sol",
        "if (count == 0) revert BadPayload();", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-republished", "a second call moves a chunk's block", "v3/BatchesV3.sol",
        "if (_publishedIn[hash] != 0) return;", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-overdrawn", "withdrawals whose sum overflows are queued", "v3/BatchesV3.sol",
        "if (queued > _totals.cash) revert Overdrawn();", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-trailing", "bytes may follow a payload", "v3/BatchesV3.sol",
        "if (offset != end) revert BadPayload();", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-other-inbox", "a batch settles on another history", "v3/BatchesV3.sol",
        "if (header.inboxHash != inboxHash[header.inboxCursor]) revert BadInbox();", "", "v3/BatchesV3",
    ),
    Mutant(
        "v3-unseen-exit", "a batch ends an exit that it has not seen", "v3/BatchesV3.sol",
        " || _exitEntry[account] > _progress.inboxCursor) return;", ") return;", "v3/ExitsV3",
    ),
    Mutant(
        "v3-always-full", "every batch delays a freeze", "v3/BatchesV3.sol",
        "count >= _FULL_ROWS", "count >= 1", "v3/ExitsV3",
    ),
    Mutant(
        "v3-thief-settles", "stolen keys settle while new ones wait", "v3/BatchesV3.sol",
        "_checkKeysNotChanging();", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-anybody-undoes", "an undo needs no change of keys", "v3/BatchesV3.sol",
        "mayUndo = recovering && ", "mayUndo = ", "v3/UndoV3",
    ),
    Mutant(
        "v3-silent-undo", "a batch goes back without saying so", "v3/BatchesV3.sol",
        "goesBack || (offset", "(goesBack && false) || (offset", "v3/UndoV3",
    ),
    Mutant(
        "v3-undo-twice", "every later batch can be an undo", "v3/BatchesV3.sol",
        "recovering = false;", "", "v3/UndoV3",
    ),
    Mutant(
        "v3-void-forgotten", "void withdrawals are payable again", "v3/BatchesV3.sol",
        "_voided.push(Range(uint64(after_), uint64(upTo)));", "", "v3/UndoV3",
    ),
    Mutant(
        "v3-void-too-much", "an undo voids what was not cancelled", "v3/BatchesV3.sol",
        "after_ < cancelledAfter || ", "", "v3/UndoV3",
    ),
    Mutant(
        "v3-returned-twice", "an undo ignores a returned withdrawal", "v3/BatchesV3.sol",
        " || _lastReturn > _progress.inboxCursor", "", "v3/UndoV3",
    ),
    Mutant(
        "v3-void-returned", "a void withdrawal becomes the thief's cash", "v3/WithdrawalsV3.sol",
        "amount == 0 || isVoid(id)", "amount == 0", "v3/UndoV3",
    ),
    Mutant(
        "v3-undo-obstructed", "returns make an undo out of date", "v3/WithdrawalsV3.sol",
        "if (recovering && frozenAt == 0) revert Recovering();", "", "v3/UndoV3",
    ),
    Mutant(
        "v3-freeze-uncancels", "a freeze pays cancelled withdrawals", "v3/WithdrawalsV3.sol",
        "if (isCancelled(id)) revert Cancelled();", "if (frozenAt == 0 && isCancelled(id)) revert Cancelled();", "v3/WithdrawalsV3",
    ),
    Mutant(
        "v3-short-delay", "any chain takes a short delay", "v3/WithdrawalsV3.sol",
        "delay < _DELAY_MIN && !isDevelopment", "delay < _DELAY_MIN && isDevelopment && delay == 0", "v3/WithdrawalsV3",
    ),
    Mutant(
        "v3-parent-blocks", "blocks of the parent chain count", "v3/WithdrawalsV3.sol",
        "uint64(block.number) : ChainBlocks.number()", "uint64(block.number) : uint64(block.number)", "v3/WithdrawalsV3",
    ),
    Mutant(
        "v3-exit-not-restarted", "a returned withdrawal does not restart an exit", "v3/WithdrawalsV3.sol",
        "if (isLeaving(account)) _startExit(account);", "", "v3/ExitsV3",
    ),
    Mutant(
        "v3-deposit-refills", "a deposit refills the limit", "v3/DailyLimitV3.sol",
        "_store(used, average);", "_store(0 * used, average);", "v3/WithdrawalsV3",
    ),
    Mutant(
        "v3-no-reserve", "money that goes round keeps others waiting", "v3/DailyLimitV3.sol",
        "if (isOverdue) cap += cap / _RESERVE_DIVISOR;", "", "v3/WithdrawalsV3",
    ),
    Mutant(
        "v3-freeze-lifts-limit", "a freeze lifts the limit", "v3/DailyLimitV3.sol",
        "frozenAt != 0 && block.timestamp >= limitEndsAt()", "frozenAt != 0", "v3/PromisesV3",
    ),
    Mutant(
        "v3-no-consent", "a quorum alone installs keys", "v3/KeyRotationV3.sol",
        "if (!_waiting.isApproved) revert NotApproved();", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-consent-to-other", "the guardian's consent goes to a later proposal", "v3/KeyRotationV3.sol",
        " || _waiting.digest != digest", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-consent-replaced", "a thief replaces the guardian's proposal", "v3/KeyRotationV3.sol",
        "if (!isGuardians && _waiting.isApproved && !_hasExpired()) revert GuardianProposed();", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-no-time-to-undo", "a thief's exit freezes right after a change", "v3/KeyRotationV3.sol",
        "_keysChangedAt = uint40(block.timestamp);", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-thief-freezes", "a thief's exit freezes while keys wait", "v3/ExitsV3.sol",
        "_checkKeysNotChanging();", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-backlog-for-ever", "full batches delay a freeze for ever", "v3/ExitsV3.sol",
        "since + _EXIT_DELAY_MAX", "type(uint256).max", "v3/ExitsV3",
    ),
    Mutant(
        "v3-credits-paid", "an account that is not loaded gets its deposits", "v3/VaultStateV3.sol",
        "if (!isCashLoaded(account)) revert NotLoaded(account);", "", "v3/ExitsV3",
    ),
    Mutant(
        "v3-no-proof", "any leaf is loaded", "v3/Loading.sol",
        "if (!MerkleProof.verifyCalldata(proof, root, leaf)) revert BadProof();", "", "v3/ExitsV3",
    ),
    Mutant(
        "v3-loaded-twice", "a leaf counts each time", "v3/Loading.sol",
        "isLoaded[leaf] = true;", "", "v3/ExitsV3",
    ),
    Mutant(
        "v3-any-leaf-unlocks", "a leaf without cash unlocks an account", "v3/Loading.sol",
        "if (market == CASH) _isCashLoaded", "_isCashLoaded", "v3/ExitsV3",
    ),
    Mutant(
        "v3-collateral-is-cash", "collateral also counts as cash", "v3/Loading.sol",
        "_totals.cash -= locked;", "", "v3/ExitsV3",
    ),
    Mutant(
        "v3-thief-prices", "stolen keys' prices become final while keys wait", "v3/LatePricesV3.sol",
        "_checkKeysNotChanging();", "", "v3/KeysV3",
    ),
    Mutant(
        "v3-move-revived", "the signatures of a move work again", "v3/MigrationV3.sol",
        "moveDigest(to, ++moves, deadline)", "moveDigest(to, moves + 1, deadline)", "v3/PromisesV3",
    ),
    Mutant(
        "v3-move-any-batch", "a move begins after a thief's batch", "v3/MigrationV3.sol",
        "if (lastBatch != expectedLastBatch) revert OtherBatch();", "", "v3/PromisesV3",
    ),
    Mutant(
        "v3-fresh-root-final", "a freeze makes a fresh root final", "v3/ExitsV3.sol",
        "block.timestamp < lastBatchAt + EXIT_DELAY", "block.timestamp + 1 < lastBatchAt + EXIT_DELAY", "v3/FreezeV3",
    ),
    Mutant(
        "v3-never-frozen", "batches keep a vault from being frozen", "v3/BatchesV3.sol",
        "if (isLeaving(_overdue)) revert ExitPending();", "", "v3/FreezeV3",
    ),
    Mutant(
        "v3-overdue-kept", "a served exit stops batches when its owner asks again", "v3/BatchesV3.sol",
        "_overdue = 0;", "", "v3/FreezeV3",
    ),
    Mutant(
        "v3-overdue-replaced", "another exit takes the place of the overdue one", "v3/ExitsV3.sol",
        "_overdue == 0 ? due", "_overdue != account ? due", "v3/FreezeV3",
    ),
    Mutant(
        "v3-overdue-stops-undo", "a thief's exit stops the undo", "v3/KeyRotationV3.sol",
        "_overdue = 0;", "", "v3/FreezeV3",
    ),
    Mutant(
        "v3-any-return-resumes", "any return lets batches settle again", "v3/WithdrawalsV3.sol",
        "if (_overdue == account) _overdue", "_overdue", "v3/FreezeV3",
    ),
    Mutant(
        "v3-old-average", "money that has left raises the limit", "v3/DailyLimitV3.sol",
        "if (average > held + used) average = held + used;", "", "v3/DailyLimitV3",
    ),
    Mutant(
        "v3-counted-twice", "a payment also lowers the limit that it uses", "v3/DailyLimitV3.sol",
        "if (average > held + used) average = held + used;", "if (average > held) average = held;", "v3/DailyLimitV3",
    ),
    Mutant(
        "v3-split-first", "a market is split while its price waits", "v3/LatePricesV3.sol",
        "if (block.timestamp < proposedAt + PRICES_DELAY) revert TooEarly();",
        "if (block.timestamp < proposedAt + PRICES_DELAY) return false;", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-result-overruled", "a loser takes the fallback price despite a result", "v3/LatePricesV3.sol",
        "market.price = signed.price;", "", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-result-scaled", "a signed price is scaled like a fallback price", "v3/LatePricesV3.sol",
        "pool.count - pool.settled > 1", "pool.count == 0", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-correction-lost", "a split takes the first price, not its correction", "v3/LatePricesV3.sol",
        "_latestPrices[market] = ", "if (_latestPrices[market].proposedAt == 0) _latestPrices[market] = ", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-wait-for-ever", "a price that does not fit stops a split for ever", "v3/LatePricesV3.sol",
        "signed.price <= PRICE_SCALE - pool.priceSum", "signed.price <= PRICE_SCALE", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-old-keys-price", "the prices of replaced keys count", "v3/LatePricesV3.sol",
        "signedBy != keySet", "signedBy > keySet", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-list-spoiled", "one settled market spoils a list of prices", "v3/LatePricesV3.sol",
        " || known.settled) continue", ") continue", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-veto-ignored", "vetoed prices become final", "v3/LatePricesV3.sol",
        "proposedAt <= pricesVetoedAt", "proposedAt == 0", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-unloaded-spoils", "a pool that is not loaded spoils a list", "v3/LatePricesV3.sol",
        "known.pool == 0 || ", "", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-correction-ignored", "a caller chooses between a price and its correction", "v3/LatePricesV3.sol",
        "if (_latestPrices[market].price == price) ", "", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-result-expires", "an owner who comes late loses a result", "v3/LatePricesV3.sol",
        "revert NoPrices();", "revert NoPrices(); if (block.timestamp > deadline) revert Expired();", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-no-deadline", "prices count that were proposed too late", "v3/LatePricesV3.sol",
        "if (readyAt > deadline) revert Expired();", "", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-proposal-lost", "a proposal replaces the one before it", "v3/LatePricesV3.sol",
        "proposals[proposalCount++]", "proposals[proposalCount++ / 2]", "v3/LatePricesV3",
    ),
    Mutant(
        "v3-fallback-half", "a market pays one half whatever it was worth", "v3/LatePricesV3.sol",
        "unknown == 0 ? known : PRICE_SCALE / 2", "PRICE_SCALE / 2", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-fallback-zero", "a fallback price of 0 counts as none", "v3/Loading.sol",
        "price >= _FALLBACK_BASE", "price > _FALLBACK_BASE", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-fallback-one", "a fallback price of 1 counts as none", "v3/Loading.sol",
        "price <= _FALLBACK_BASE +", "price < _FALLBACK_BASE +", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-long-shot-wins", "a lone long shot is paid as the winner", "v3/LatePricesV3.sol",
        "left > known ? left - known : 0", "0", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-untraded-dilute", "untraded outcomes take from the others", "v3/LatePricesV3.sol",
        "left > known ? left - known : 0", "left", "v3/FallbackPricesV3",
    ),
    Mutant(
        "v3-no-weights", "outcomes that weigh nothing never settle", "v3/LatePricesV3.sol",
        "if (isEven) weight = 1;", "", "v3/FallbackPricesV3",
    ),
)  # fmt: skip
