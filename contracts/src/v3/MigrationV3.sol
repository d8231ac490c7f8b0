// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IUsdc} from "../IUsdc.sol";
import {IVault} from "../v2/Migration.sol";
import {ExitsV3} from "./ExitsV3.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title MigrationV3: a planned end, after which balances move to another vault
/// @notice Guardian and quorum announce it together. After two weeks, in which whoever does not want to move can leave,
/// the guardian ends this vault as a freeze does, but without a limit. Then anybody can load and move any account's cash.
abstract contract MigrationV3 is ExitsV3 {
    using SafeERC20 for IUsdc;

    uint256 public constant MOVE_DELAY = 14 days;
    bytes32 public constant MOVE_TYPEHASH =
        keccak256("Move(address successor,uint64 number,uint40 deadline)");

    /// @notice The vault to which balances are to move, from when on, and until when it can begin.
    address public moveTo;
    uint40 public moveAt;
    uint40 public moveDeadline;

    /// @notice How many moves were announced. Each is signed with its number, so its signatures work once.
    uint64 public moves;

    event MoveAnnounced(address indexed successor, uint40 readyAt, uint40 deadline);
    event MoveWithdrawn(address indexed successor);
    event MoveBegun(address indexed successor);
    event Moved(uint32 indexed account, address owner, uint64 amount);

    error BadSuccessor();
    error NoMove();
    error OtherBatch();
    error IsLeavingForGood();

    /// @notice Announce that balances will move to another vault. Takes the place of an earlier announcement.
    /// @param deadline Until when the quorum wants the move to begin, in seconds.
    function announceMove(address to, uint40 deadline, bytes calldata signatures)
        external
        onlyGuardian
        whenNotFrozen
    {
        if (block.timestamp > deadline) revert Expired();
        if (to == address(this) || address(IVault(to).usdc()) != address(usdc)) revert BadSuccessor();
        _checkQuorum(moveDigest(to, ++moves, deadline), signatures);
        (moveTo, moveAt, moveDeadline) = (to, uint40(block.timestamp + MOVE_DELAY), deadline);
        emit MoveAnnounced(to, moveAt, deadline);
    }

    /// @notice Take the announcement back.
    function withdrawMove() external onlyGuardian {
        if (moveTo == address(0)) revert NoMove();
        emit MoveWithdrawn(moveTo);
        moveTo = address(0);
    }

    /// @notice End this vault for good, once the announced time has come: no batch settles any more.
    /// @param expectedLastBatch The digest of the last batch that the guardian knows to be the exchange's own.
    function beginMove(bytes32 expectedLastBatch) external onlyGuardian whenNotFrozen {
        if (moveTo == address(0)) revert NoMove();
        if (block.timestamp < moveAt) revert TooEarly();
        if (block.timestamp > moveDeadline) revert Expired();
        _checkKeysNotChanging();
        if (lastBatch != expectedLastBatch) revert OtherBatch();
        successor = moveTo;
        _freeze();
        emit MoveBegun(moveTo);
    }

    /// @notice Deposit an account's cash in the next vault, for the same owner. Anyone may send it, as often as there is
    /// cash. Who has asked to leave is paid by `escape` instead.
    function move(uint32 account) external nonReentrant returns (uint64 amount) {
        if (successor == address(0)) revert NoMove();
        Account memory whose = _accounts[account];
        if (whose.exitAt != 0) revert IsLeavingForGood();
        amount = _take(account);
        emit Moved(account, whose.owner, amount);
        usdc.forceApprove(successor, amount);
        IVault(successor).deposit(whose.owner, amount);
    }

    /// @notice Return what a quorum signs to announce a move.
    function moveDigest(address to, uint64 number, uint40 deadline) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(MOVE_TYPEHASH, to, number, deadline)));
    }
}
