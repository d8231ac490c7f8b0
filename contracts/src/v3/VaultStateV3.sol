// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../Guardian.sol";
import {IUsdc} from "../IUsdc.sol";
import {Inbox} from "../Inbox.sol";
import {Ledger} from "../Ledger.sol";
import {Quorum} from "../Quorum.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @title VaultStateV3: the storage that both parts of the vault share
/// @notice `VaultV3` runs `VaultV3Extension` on its own storage. So both inherit this contract first, and `VaultV3`
/// declares no variable of its own beside constants and immutables.
/// @dev Until an account is loaded after a freeze, its cash in the ledger is the sum of all that the inbox has credited to
/// it. Its leaf has the cash less these credits. `Totals.cash` includes the collateral of pools that are not loaded.
abstract contract VaultStateV3 is Quorum, Guardian, Ledger, Inbox, ReentrancyGuardTransient {
    /// @notice What waits to be paid to an account's owner.
    struct Withdrawal {
        uint32 account;
        uint64 amount;
        uint40 payableAt; // seconds
        uint64 payableFrom; // block of Arbitrum; 0 on other chains
    }

    /// @notice The withdrawals after the first number, up to the second.
    struct Range {
        uint64 after_;
        uint64 upTo;
    }

    /// @notice Keys that were proposed.
    struct Waiting {
        uint40 readyAt; // from when they can be installed; 0: none wait
        uint40 deadline; // until when, unless the guardian has proposed them
        uint8 threshold;
        address proposer; // the guardian after a theft, or zero for anybody else
        bytes32 digest;
        bool isApproved;
        address[] signers;
    }

    uint256 public constant VERSION = 3;

    /// @notice The `exitAt` of an account whose owner has left. Only the owner can deposit to it.
    uint40 public constant LEFT = type(uint40).max;

    IUsdc public immutable usdc;

    /// @notice The least that is deposited, in micro-USDC.
    uint64 public immutable leastAmount;

    /// @notice The daily withdrawal limit is never below this, in micro-USDC.
    uint64 public immutable leastCap;

    /// @notice The digest of the last batch.
    bytes32 public lastBatch;

    /// @notice The root of the tree of accounts and pools after the last batch.
    bytes32 public root;

    /// @notice How many accounts that tree has.
    uint32 public accountsInRoot;

    /// @notice When the last batch has settled.
    uint40 public lastBatchAt;

    /// @dev When the last batch that was full of withdrawals has settled.
    uint40 internal _fullBatchAt;

    /// @dev When the last change of keys after a theft has ended. Open exits count from then.
    uint40 internal _keysChangedAt;

    /// @notice True from the guardian's proposal of keys until the next batch or a veto.
    bool public recovering;

    /// @notice How many withdrawals there were; each has a number from 1.
    uint64 public withdrawalCount;

    /// @dev The account whose overdue exit stops all batches that do not serve it; 0: none. See `freeze`.
    uint32 internal _overdue;

    /// @dev What is used of the daily limit, and the average of what the vault held, both as of `_limitAt`.
    uint64 internal _used;
    uint64 internal _average;
    uint40 internal _limitAt;

    /// @notice Withdrawals after the first number, up to the second, are cancelled.
    uint64 public cancelledAfter;
    uint64 public cancelledUpTo;

    /// @dev The last entry of the inbox that has returned a withdrawal.
    uint64 internal _lastReturn;

    /// @notice The vault to which balances move after a planned end; zero: none was planned.
    address public successor;

    /// @dev Only the vault has its getter: a copy in the extension would make the deployment too large.
    mapping(uint64 id => Withdrawal) internal _withdrawals;

    /// @dev One range for each undo.
    Range[] internal _voided;

    /// @dev Only the vault has its getter, as for `_withdrawals`.
    mapping(bytes32 hash => uint64 blockNumber) internal _publishedIn;

    /// @notice The block whose events have a batch. After an undo, numbers above the last batch's are out of date.
    mapping(uint64 sequence => uint64 blockNumber) public settledIn;

    /// @dev The entry of the inbox that a batch must have consumed to end an account's exit.
    mapping(uint32 account => uint64 index) internal _exitEntry;

    mapping(uint32 account => bool) internal _isCashLoaded;

    /// @dev Only the vault has its getter, as for `_withdrawals`.
    mapping(address proposer => uint64) internal _rotations;

    Waiting internal _waiting;

    error TooLittle();
    error TooEarly();
    error NothingQueued();
    error BadToken();
    error BadCap();
    error Expired();
    error KeysChanging();
    error ExitPending();
    error NotLoaded(uint32 account);

    constructor(IUsdc usdc_, uint64 leastAmount_, uint64 leastCap_) {
        if (address(usdc_).code.length == 0) revert BadToken();
        if (leastCap_ == 0) revert BadCap();
        (usdc, leastAmount, leastCap) = (usdc_, leastAmount_, leastCap_);
    }

    /// @notice Return an account's cash in micro-USDC. The vault knows it only after a freeze, once it is loaded.
    function cashOf(uint32 account) public view virtual override returns (uint64) {
        if (!isCashLoaded(account)) revert NotLoaded(account);
        return super.cashOf(account);
    }

    /// @notice Return an account's net position in a market, in lots, if its leaf was loaded after a freeze.
    function positionOf(uint32 account, uint32 market) public view virtual override returns (int64) {
        _checkFrozen();
        return super.positionOf(account, market);
    }

    /// @notice Return whether the vault knows an account's cash. An account that is newer than the root needs no proof.
    function isCashLoaded(uint32 account) public view returns (bool) {
        return frozenAt != 0 && (account > accountsInRoot || _isCashLoaded[account]);
    }

    /// @notice Return whether an exit waits to be served.
    function isLeaving(uint32 account) public view returns (bool) {
        uint40 exitAt = _accounts[account].exitAt;
        return exitAt != 0 && exitAt != LEFT;
    }

    /// @notice Return whether keys wait that the guardian has proposed. The keys in force count as stolen meanwhile.
    function keysChanging() public view returns (bool) {
        return _waiting.proposer != address(0);
    }

    /// @dev Start an exit's three days. Call it after the entry that the exchange has to answer.
    function _startExit(uint32 account) internal {
        _accounts[account].exitAt = uint40(block.timestamp);
        _exitEntry[account] = _progress.inboxCount;
    }

    function _checkKeysNotChanging() internal view {
        if (keysChanging()) revert KeysChanging();
    }
}
