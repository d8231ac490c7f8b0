// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IUsdc} from "../IUsdc.sol";
import {Loading} from "./Loading.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title ExitsV3: the way out without the replicas
/// @notice An owner asks to leave. If that is not served in time, anyone may freeze the vault, for good: then no batch
/// settles, and everybody loads their leaves, takes their cash and redeems settled positions.
abstract contract ExitsV3 is Loading {
    using SafeERC20 for IUsdc;

    uint256 public constant EXIT_DELAY = 3 days;

    /// @dev An exit costs only gas, so anybody can request more than the exchange serves in three days. Therefore the
    /// vault is not frozen within this time of a full batch, until the exit is `_EXIT_DELAY_MAX` old.
    uint256 private constant _BACKLOG_DELAY = 1 days;
    uint256 private constant _EXIT_DELAY_MAX = 30 days;

    event ExitRequested(uint32 indexed account, uint40 since);
    event Frozen(uint32 indexed account);
    event Escaped(uint32 indexed account, address owner, uint64 amount);

    error NoExit();
    error NotOwner();

    /// @notice Ask to take all of the caller's cash out. It changes no balance, and so no batch.
    function requestExit() external whenNotFrozen {
        uint32 account = accountOf[msg.sender];
        if (account == 0) revert UnknownAccount(account);
        if (isLeaving(account)) revert ExitPending();
        emit ExitRequested(account, uint40(block.timestamp));
        _enter(Kind.EXIT_REQUESTED, account, msg.sender, 0);
        _startExit(account);
    }

    /// @notice Freeze the vault because an exit was not served in time. No pause stops this. A change of keys after a
    /// theft does, but anybody can complete that with `rotate` after a day.
    /// Within three days of a batch, this does not freeze yet: the root may be a thief's, and only a vault that is not
    /// frozen can undo it. It stops all batches that do not serve the exit, so that the root gets three days old. Call
    /// it again at `freezableAt`.
    function freeze(uint32 account) external whenNotFrozen {
        if (!isLeaving(account)) revert NoExit();
        _checkKeysNotChanging();
        if (block.timestamp < freezableAt(account)) revert TooEarly();
        if (block.timestamp < lastBatchAt + EXIT_DELAY) {
            _overdue = account;
            return;
        }
        _freeze();
        emit Frozen(account);
    }

    /// @notice Once frozen, pay an account's cash to its owner, as far as the limit allows. Anyone may send it, as often as
    /// there is cash; after a planned end only the owner, whose cash moves to the next vault otherwise.
    function escape(uint32 account) external nonReentrant whenFrozen returns (uint64 amount) {
        Account memory whose = _accounts[account];
        if (successor != address(0) && whose.exitAt == 0 && msg.sender != whose.owner) revert NotOwner();
        amount = _take(account);
        emit Escaped(account, whose.owner, amount);
        usdc.safeTransfer(whose.owner, amount);
    }

    /// @notice Return from when an account's exit lets anybody call `freeze`, as things stand; 0: it has no open exit.
    function freezableAt(uint32 account) public view returns (uint256) {
        if (!isLeaving(account)) return 0;
        uint256 since = Math.max(_accounts[account].exitAt, _keysChangedAt);
        uint256 due =
            Math.max(since + EXIT_DELAY, Math.min(_fullBatchAt + _BACKLOG_DELAY, since + _EXIT_DELAY_MAX));
        return _overdue == 0 ? due : Math.max(due, lastBatchAt + EXIT_DELAY);
    }

    /// @dev Take an account's cash off the ledger as far as the limit allows, for the caller to send where it belongs.
    function _take(uint32 account) internal returns (uint64 amount) {
        amount = cashOf(account);
        if (amount == 0) revert NothingQueued();
        amount = _useLimit(amount, false);
        _change(CASH, account, -int256(uint256(amount)));
        _totals.cash -= amount;
    }
}
