// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {VaultStateV3} from "./VaultStateV3.sol";

/// @title DailyLimitV3: how much may leave in a day
/// @notice A fifth of what the vault has held on average, and of no more than it holds now, so that stolen keys cannot
/// empty it before somebody looks. What was used becomes available again evenly, one limit a day, and in no other way. A
/// large deposit raises the limit over days. A freeze does not lift the limit, because a thief can cause one.
abstract contract DailyLimitV3 is VaultStateV3 {
    uint256 public constant CAP_DIVISOR = 5;

    /// @notice After this time without deposits and payments, the average is what the vault holds.
    uint256 public constant AVERAGE_TIME = 7 days;

    /// @dev How long after its last batch a frozen vault keeps the limit.
    uint256 private constant _LIMIT_LASTS = 14 days;

    /// @dev Overdue withdrawals may exceed the limit by this part of it. Then the refill is theirs first, so money that
    /// goes in and out cannot keep them waiting.
    uint256 private constant _RESERVE_DIVISOR = 10;

    error CapReached();

    /// @notice Return from when a frozen vault pays without a limit; 0: it is not frozen.
    function limitEndsAt() public view returns (uint256) {
        if (frozenAt == 0 || successor != address(0)) return frozenAt;
        return lastBatchAt + _LIMIT_LASTS;
    }

    /// @dev Use up to `amount`, at least something. Call it before the payment changes the totals.
    function _useLimit(uint64 amount, bool isOverdue) internal returns (uint64) {
        if (_hasLimitEnded()) return amount;
        (uint256 cap, uint256 used, uint256 average) = _limit();
        if (isOverdue) cap += cap / _RESERVE_DIVISOR;
        if (used >= cap) revert CapReached();
        if (amount > cap - used) amount = uint64(cap - used);
        _store(used + amount, average);
        return amount;
    }

    /// @dev Bring the average up to date. Call it before a deposit changes the totals.
    function _updateAverage() internal {
        (, uint256 used, uint256 average) = _limit();
        _store(used, average);
    }

    function _store(uint256 used, uint256 average) private {
        // Both are at most what the vault holds or a limit, which have 64 bits.
        _used = uint64(used);
        _average = uint64(average);
        _limitAt = uint40(block.timestamp);
    }

    function _hasLimitEnded() internal view returns (bool) {
        return frozenAt != 0 && block.timestamp >= limitEndsAt();
    }

    function _limit() internal view returns (uint256 cap, uint256 used, uint256 average) {
        Totals memory sums = _totals;
        uint256 held = uint256(sums.cash) + sums.locked + sums.pending;
        uint256 elapsed = block.timestamp - _limitAt;
        uint256 weight = elapsed < AVERAGE_TIME ? elapsed : AVERAGE_TIME;
        average = (_average * (AVERAGE_TIME - weight) + held * weight) / AVERAGE_TIME; // rounds down
        uint256 refilled = _capOf(average) * elapsed / 1 days; // rounds down
        used = _used > refilled ? _used - refilled : 0;
        // Money that has left counts only while it uses the limit, or a payment would count against the limit twice.
        // The lower average is stored, so a deposit cannot bring the old limit back.
        if (average > held + used) average = held + used;
        cap = _capOf(average);
    }

    function _capOf(uint256 average) private view returns (uint256 cap) {
        cap = average / CAP_DIVISOR; // rounds down
        if (cap < leastCap) cap = leastCap;
    }
}
