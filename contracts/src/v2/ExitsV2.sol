// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IUsdc} from "../IUsdc.sol";
import {VaultState} from "./VaultState.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title ExitsV2: the way out without the replicas
/// @notice An owner asks to leave. If that is not served within three days, anyone may freeze the vault, for good: then
/// no batch settles, and everybody takes their cash and redeems settled positions from this ledger.
abstract contract ExitsV2 is VaultState {
    using SafeERC20 for IUsdc;

    uint256 public constant EXIT_DELAY = 3 days;

    /// @notice The vault to which balances move after a planned end; zero: none was planned.
    address public successor;

    event ExitRequested(uint32 indexed account, uint40 since);
    event Frozen(uint32 indexed account);
    event Escaped(uint32 indexed account, address owner, uint64 amount);

    error ExitPending();
    error NoExit();
    error NotOwner();

    /// @notice Ask to take all of the caller's cash out. It changes no balance, and so no batch.
    function requestExit() external whenNotFrozen {
        uint32 account = accountOf[msg.sender];
        if (account == 0) revert UnknownAccount(account);
        if (isLeaving(account)) revert ExitPending();
        if (cashOf(account) < leastAmount) revert TooLittle();
        _accounts[account].exitAt = uint40(block.timestamp);
        emit ExitRequested(account, uint40(block.timestamp));
        _enter(Kind.EXIT_REQUESTED, account, msg.sender, 0);
    }

    /// @notice Freeze the vault because an exit was not served in time. No pause stops this.
    function freeze(uint32 account) external whenNotFrozen {
        if (!isLeaving(account)) revert NoExit();
        if (block.timestamp < _accounts[account].exitAt + EXIT_DELAY) revert TooEarly();
        _checkNotBetweenParts();
        _freeze();
        emit Frozen(account);
    }

    /// @notice Once frozen, pay an account's cash to its owner. Anyone may send it, as often as there is cash; after a
    /// planned end only the owner, whose cash moves to the next vault otherwise.
    function escape(uint32 account) external nonReentrant whenFrozen returns (uint64 amount) {
        Account memory whose = _accounts[account];
        if (successor != address(0) && whose.exitAt == 0 && msg.sender != whose.owner) revert NotOwner();
        amount = _takeAll(account);
        emit Escaped(account, whose.owner, amount);
        usdc.safeTransfer(whose.owner, amount);
    }

    /// @notice Return whether an exit waits to be served.
    function isLeaving(uint32 account) public view returns (bool) {
        uint40 exitAt = _accounts[account].exitAt;
        return exitAt != 0 && exitAt != LEFT;
    }

    /// @dev Take an account's cash off the ledger, for the caller to send where it belongs.
    function _takeAll(uint32 account) internal returns (uint64 amount) {
        amount = cashOf(account);
        if (amount == 0) revert NothingQueued();
        _change(CASH, account, -int256(uint256(amount)));
        _totals.cash -= amount;
    }
}
