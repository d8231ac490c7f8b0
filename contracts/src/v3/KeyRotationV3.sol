// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {VaultStateV3} from "./VaultStateV3.sol";

/// @title KeyRotationV3: a quorum and the guardian name the keys that follow
/// @notice Anybody can install them a day after the proposal. There are two kinds, and the quorum signs which one it wants:
/// - Ordinary: anybody proposes, and the guardian approves. Batches settle meanwhile.
/// - After a theft: the guardian proposes. No batch settles and nobody can freeze the vault until the keys are installed
///   or vetoed. Open exits then have three days again, in which the new keys undo the theft.
abstract contract KeyRotationV3 is VaultStateV3 {
    /// @notice Keys that were proposed, and from when they can be installed.
    struct Rotation {
        uint40 readyAt;
        uint8 threshold;
        address[] signers;
    }

    uint256 public constant ROTATION_DELAY = 1 days;
    bytes32 public constant ROTATION_TYPEHASH = keccak256(
        "Rotation(address proposer,uint64 number,uint8 threshold,bytes32 signersHash,uint40 deadline)"
    );

    event RotationProposed(
        address indexed proposer, uint64 indexed number, uint8 threshold, address[] signers, uint40 readyAt
    );
    event RotationApproved(bytes32 indexed digest);
    event RotationVetoed(address indexed proposer, uint64 indexed number);

    error NoRotation();
    error NotApproved();
    error GuardianProposed();

    /// @notice Propose keys, in ascending order. Takes the place of a proposal that waits, but only the guardian can
    /// replace one that has the guardian's consent.
    /// @param deadline Until when a quorum wants these keys to be installed, in seconds. The guardian's proposal must be
    /// made by then, and does not expire afterwards: stolen keys must not come back by themselves.
    function proposeRotation(
        uint8 threshold_,
        address[] calldata signers,
        uint40 deadline,
        bytes calldata signatures
    ) external {
        _checkKeys(threshold_, signers);
        if (block.timestamp > deadline) revert Expired();
        bool isGuardians = msg.sender == guardian;
        if (!isGuardians && _waiting.isApproved && !_hasExpired()) revert GuardianProposed();
        address proposer = isGuardians ? guardian : address(0);
        uint64 number = ++_rotations[proposer];
        bytes32 digest = rotationDigest(proposer, number, threshold_, signers, deadline);
        _checkQuorum(digest, signatures);
        uint40 readyAt = uint40(block.timestamp + ROTATION_DELAY);
        _waiting = Waiting(readyAt, deadline, threshold_, proposer, digest, isGuardians, signers);
        if (isGuardians) recovering = true;
        emit RotationProposed(proposer, number, threshold_, signers, readyAt);
    }

    /// @notice Consent to the proposal that waits. It is named by its digest, because a quorum can replace it until then.
    function approveRotation(bytes32 digest) external onlyGuardian {
        if (_waiting.readyAt == 0 || _waiting.digest != digest) revert NoRotation();
        _waiting.isApproved = true;
        emit RotationApproved(digest);
    }

    /// @notice Refuse the proposal that waits.
    function vetoRotation() external onlyGuardian {
        if (_waiting.readyAt == 0) revert NoRotation();
        address proposer = _waiting.proposer;
        if (proposer != address(0)) recovering = false;
        _endWaiting();
        emit RotationVetoed(proposer, _rotations[proposer]);
    }

    /// @notice Install the keys that were proposed, once their time has come.
    function rotate() external {
        if (_waiting.readyAt == 0) revert NoRotation();
        if (block.timestamp < _waiting.readyAt) revert TooEarly();
        if (_hasExpired()) revert Expired();
        if (!_waiting.isApproved) revert NotApproved();
        _install(_waiting.threshold, _waiting.signers);
        _endWaiting();
    }

    /// @notice Return what the keys in force sign to propose others.
    function rotationDigest(
        address proposer,
        uint64 number,
        uint8 threshold_,
        address[] calldata signers,
        uint40 deadline
    ) public view returns (bytes32) {
        bytes32 signersHash = keccak256(abi.encodePacked(signers));
        return _hashTypedDataV4(
            keccak256(abi.encode(ROTATION_TYPEHASH, proposer, number, threshold_, signersHash, deadline))
        );
    }

    /// @notice Return how many rotations somebody has proposed: the guardian, or zero for everybody else. A proposal is
    /// signed with its number, so it cannot be made again, and nobody can use up the guardian's numbers.
    function rotations(address proposer) external view returns (uint64) {
        return _rotations[proposer];
    }

    /// @notice Return the proposal that waits; `readyAt` is 0 if there is none.
    function rotationProposed() external view returns (Rotation memory) {
        return Rotation(_waiting.readyAt, _waiting.threshold, _waiting.signers);
    }

    /// @notice Return who has made it: the guardian, or zero for anybody else.
    function rotationProposer() external view returns (address) {
        return _waiting.proposer;
    }

    /// @notice Return the deadline that was signed.
    function rotationDeadline() external view returns (uint40) {
        return _waiting.deadline;
    }

    /// @notice Return its digest.
    function rotationWaiting() external view returns (bytes32) {
        return _waiting.digest;
    }

    /// @notice Return whether it has the guardian's consent.
    function rotationApproved() external view returns (bool) {
        return _waiting.isApproved;
    }

    /// @dev The exchange could serve no exit while the guardian's proposal waited, so their time starts again.
    function _endWaiting() private {
        if (keysChanging()) {
            _keysChangedAt = uint40(block.timestamp);
            _overdue = 0;
        }
        delete _waiting;
    }

    function _hasExpired() private view returns (bool) {
        return !keysChanging() && block.timestamp > _waiting.deadline;
    }
}
