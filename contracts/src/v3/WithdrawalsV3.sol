// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IUsdc} from "../IUsdc.sol";
import {ChainBlocks} from "../v2/ChainBlocks.sol";
import {DepositsV3} from "./DepositsV3.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title WithdrawalsV3: USDC out, pulled and never pushed
/// @notice A batch queues; after a delay anyone may claim for the owner. An owner whom USDC refuses stops nobody else.
/// What exceeds the daily limit is paid in parts. During a pause, one call of the guardian's cancels all withdrawals after
/// a number. They then go back into their owners' cash, unless an undo makes them void.
abstract contract WithdrawalsV3 is DepositsV3 {
    using SafeERC20 for IUsdc;

    uint256 private constant _DELAY_MIN = 10 minutes;

    /// @dev An exit's three days and this delay end before the next pause can begin. With a longer delay, the guardian
    /// could cancel every withdrawal before it is payable, and so keep owners from leaving.
    uint256 private constant _DELAY_MAX = 3 days;
    uint256 private constant _OVERDUE_AFTER = 1 days;
    uint64 private constant _BLOCKS_PER_SECOND = 4;

    /// @notice How long a withdrawal waits, in seconds.
    uint40 public immutable WITHDRAWAL_DELAY;

    /// @notice How many blocks the chain must make before a withdrawal is payable. Arbitrum's sequencer usually makes
    /// four a second, and eight at most. So while it works, a wrong clock leaves at least half of the delay. 0 on other
    /// chains. This does not hold while the sequencer is down: each message of the parent chain's delayed inbox becomes a
    /// block with the time of its posting, and they all run before any new transaction. Then only the daily limit holds.
    uint64 public immutable withdrawalBlocks;

    event WithdrawalQueued(uint64 indexed id, uint32 indexed account, uint64 amount, uint40 payableAt);
    event WithdrawalPaid(uint64 indexed id, uint32 indexed account, address owner, uint64 amount);
    event WithdrawalsCancelled(uint64 after_, uint64 upTo);
    event WithdrawalReturned(uint64 indexed id, uint32 indexed account, uint64 amount);

    error BadDelay();
    error Cancelled();
    error Recovering();

    constructor(uint40 delay) {
        bool isDevelopment = block.chainid == 1337 || block.chainid == 31_337;
        if (delay > _DELAY_MAX || (delay < _DELAY_MIN && !isDevelopment)) revert BadDelay();
        WITHDRAWAL_DELAY = delay;
        withdrawalBlocks = ChainBlocks.isArbitrum() ? delay * _BLOCKS_PER_SECOND : 0;
    }

    /// @notice Pay what was queued to its owner, as far as the limit allows. Once frozen, there is no delay.
    function claim(uint64 id) external nonReentrant returns (uint64 amount) {
        Withdrawal storage withdrawal = _withdrawals[id];
        uint32 account = withdrawal.account;
        amount = withdrawal.amount;
        if (amount == 0) revert NothingQueued();
        _checkNotPaused();
        if (isCancelled(id)) revert Cancelled();
        bool isEarly = block.timestamp < withdrawal.payableAt || _block() < withdrawal.payableFrom;
        if (isEarly && frozenAt == 0) revert TooEarly();
        amount = _useLimit(amount, block.timestamp >= withdrawal.payableAt + _OVERDUE_AFTER);
        withdrawal.amount -= amount;
        _totals.pending -= amount;
        address owner = _accounts[account].owner;
        emit WithdrawalPaid(id, account, owner, amount);
        usdc.safeTransfer(owner, amount);
    }

    /// @notice While paused, cancel all withdrawals after a number. What was cancelled before stays cancelled, and what
    /// lies between is cancelled, too.
    function cancelWithdrawals(uint64 after_) external onlyGuardian {
        if (!paused()) revert NotPaused();
        uint64 last = withdrawalCount;
        if (after_ >= last) revert NothingQueued();
        if (cancelledUpTo == 0 || after_ < cancelledAfter) cancelledAfter = after_;
        cancelledUpTo = last;
        emit WithdrawalsCancelled(cancelledAfter, last);
    }

    /// @notice Put a withdrawal back into its owner's cash, and nowhere else. Anybody may if it is cancelled; any other
    /// withdrawal can be returned by the guardian, during a pause.
    function returnWithdrawal(uint64 id) external {
        // Each return would make a signed undo out of date.
        if (recovering && frozenAt == 0) revert Recovering();
        if (!isCancelled(id)) {
            if (msg.sender != guardian) revert NotGuardian();
            if (!paused()) revert NotPaused();
        }
        Withdrawal storage withdrawal = _withdrawals[id];
        uint64 amount = withdrawal.amount;
        uint32 account = withdrawal.account;
        if (amount == 0 || isVoid(id)) revert NothingQueued();
        withdrawal.amount = 0;
        _totals.pending -= amount;
        _credit(account, amount);
        emit WithdrawalReturned(id, account, amount);
        _enter(Kind.RETURNED, account, _accounts[account].owner, bytes32(uint256(amount)));
        _lastReturn = _progress.inboxCount;
        // The replicas have yet to hear of it: otherwise returns before each answer would keep an exit open until anybody
        // can freeze the vault.
        if (isLeaving(account)) _startExit(account);
        if (_overdue == account) _overdue = 0;
    }

    /// @notice Return a withdrawal. Its amount is what is not paid or returned yet.
    function withdrawals(uint64 id)
        external
        view
        returns (uint32 account, uint64 amount, uint40 payableAt, uint64 payableFrom)
    {
        Withdrawal storage withdrawal = _withdrawals[id];
        return (withdrawal.account, withdrawal.amount, withdrawal.payableAt, withdrawal.payableFrom);
    }

    /// @notice Return how much could be paid now.
    function available() external view returns (uint256) {
        if (_hasLimitEnded()) return HELD_MAX;
        (uint256 cap, uint256 used,) = _limit();
        return cap > used ? cap - used : 0;
    }

    /// @notice Return whether a withdrawal is cancelled or void: it is never paid, not after a freeze either.
    function isCancelled(uint64 id) public view returns (bool) {
        return (id > cancelledAfter && id <= cancelledUpTo) || isVoid(id);
    }

    /// @notice Return whether an undo has taken a withdrawal back: it cannot be returned, because the root has its money.
    function isVoid(uint64 id) public view returns (bool) {
        uint256 count = _voided.length;
        for (uint256 i = 0; i < count; ++i) {
            Range memory range = _voided[i];
            if (id > range.after_ && id <= range.upTo) return true;
        }
        return false;
    }

    /// @dev Queue a withdrawal; the caller moves the totals.
    function _queue(uint32 account, uint64 amount, uint64 payableFrom) internal {
        uint40 payableAt = uint40(block.timestamp) + WITHDRAWAL_DELAY;
        uint64 id = ++withdrawalCount;
        _withdrawals[id] = Withdrawal(account, amount, payableAt, payableFrom);
        emit WithdrawalQueued(id, account, amount, payableAt);
    }

    /// @dev The number under which nodes of the chain know this block.
    function _block() internal view returns (uint64) {
        return withdrawalBlocks == 0 ? uint64(block.number) : ChainBlocks.number();
    }
}
