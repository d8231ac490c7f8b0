// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../Guardian.sol";
import {IUsdc} from "../IUsdc.sol";
import {Inbox} from "../Inbox.sol";
import {Pools} from "../Pools.sol";
import {Quorum} from "../Quorum.sol";
import {RotationState} from "./RotationState.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @title VaultState: the storage that both parts of the vault share
/// @notice `VaultV2` runs `VaultV2Extension` on its own storage. So both inherit this contract first, and `VaultV2`
/// declares no variable of its own beside constants and immutables.
abstract contract VaultState is Quorum, Guardian, RotationState, Pools, Inbox, ReentrancyGuardTransient {
    /// @notice What waits to be paid to an account's owner.
    struct Withdrawal {
        uint32 account;
        uint64 amount;
        uint40 payableAt; // seconds
        uint64 payableFrom; // block of Arbitrum; 0 on other chains
    }

    /// @notice The parts in which a batch has settled so far, by their numbers. All zero if there are none.
    struct Parts {
        uint64 first;
        uint64 last;
        uint64 withdrawalsBefore; // `withdrawalCount` before the first one
    }

    /// @notice Version 1 has no such function.
    uint256 public constant VERSION = 2;

    /// @notice The `exitAt` of an account whose owner has left. Only the owner can deposit to it.
    uint40 public constant LEFT = type(uint40).max;

    IUsdc public immutable usdc;

    /// @notice The least that is deposited, and the least cash with which to request an exit, in micro-USDC.
    uint64 public immutable leastAmount;

    /// @notice The daily withdrawal limit is never below this, in micro-USDC.
    uint64 public immutable leastCap;

    /// @notice How many withdrawals there were; each has a number from 1.
    uint64 public withdrawalCount;

    /// @dev What is used of the daily limit, and the average of what the vault held, both as of `_limitAt`.
    uint64 internal _used;
    uint64 internal _average;
    uint40 internal _limitAt;

    /// @notice Withdrawals after the first number, up to the second, are cancelled.
    uint64 public cancelledAfter;
    uint64 public cancelledUpTo;

    /// @notice The digest of the last batch, or of the last part if the next one settles in parts.
    bytes32 public lastBatch;

    mapping(uint64 id => Withdrawal) public withdrawals;

    /// @notice How many parts of batches have settled; each has a number from 1.
    uint64 public partCount;

    /// @notice Until this time the vault cannot be frozen between the parts of a batch.
    uint40 public partsProtectedUntil;

    mapping(uint64 sequence => Parts) public partsOf;

    error TooLittle();
    error TooEarly();
    error NothingQueued();
    error BadToken();
    error BadCap();
    error Expired();
    error BetweenParts();

    constructor(IUsdc usdc_, uint64 leastAmount_, uint64 leastCap_) {
        if (address(usdc_).code.length == 0) revert BadToken();
        if (leastCap_ == 0) revert BadCap();
        (usdc, leastAmount, leastCap) = (usdc_, leastAmount_, leastCap_);
    }

    /// @notice Return whether a withdrawal is cancelled: it is not paid, and anybody can return it to its owner's cash.
    function isCancelled(uint64 id) public view returns (bool) {
        return id > cancelledAfter && id <= cancelledUpTo;
    }

    /// @dev Balances are temporary between the parts of a batch, and a freeze would make them final.
    function _checkNotBetweenParts() internal view {
        if (partsOf[_progress.sequence + 1].first != 0 && block.timestamp < partsProtectedUntil) {
            revert BetweenParts();
        }
    }
}
