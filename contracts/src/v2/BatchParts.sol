// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BatchesV2} from "./BatchesV2.sol";

/// @title BatchParts: a batch that needs more gas than a transaction may have
/// @notice A quorum signs parts that together change what the batch changes. After the last one, `settle` takes the batch
/// itself, and changes no balance again. So its number and its digest stay as they are, and later batches follow it. In
/// between, this batch cannot settle. The vault does not check that the parts add up to the batch, because a quorum can sign
/// any batch as well. Settlers check it, with the events.
abstract contract BatchParts is BatchesV2 {
    bytes32 public constant PART_TYPEHASH =
        keccak256("Part(bytes32 batch,bytes32 previous,bool isLast,bytes32 payloadHash)");

    /// @notice How long the first part of a batch keeps the vault from being frozen, and how long no other batch can after
    /// that. So a quorum delays a freeze by one day at most.
    uint256 public constant PARTS_PROTECTION = 1 days;

    /// @dev It has the payload, which a contract that calls the vault could hide from readers of transactions.
    event PartSettled(uint64 indexed number, bytes32 batch, bytes32 previous, bool isLast, bytes payload);

    /// @notice Settle the next part of a batch. What is checked of a batch is checked of each part.
    /// @param batch The batch's digest.
    /// @param isLast Whether `settle` comes next.
    /// @param payload What the part changes, written as a batch's payload is.
    /// @param signatures As those of a batch.
    function settlePart(bytes32 batch, bool isLast, bytes calldata payload, bytes calldata signatures)
        external
        whenNotFrozen
    {
        bytes32 previous = lastBatch;
        bytes32 digest = partDigest(batch, previous, isLast, payload);
        _checkQuorum(digest, signatures);
        lastBatch = isLast ? _applied(batch) : digest;
        uint64 number = _countPart();
        _apply(payload);
        emit PartSettled(number, batch, previous, isLast, payload);
    }

    /// @notice Return what the replicas sign.
    /// @param previous What `lastBatch` returns before the part.
    function partDigest(bytes32 batch, bytes32 previous, bool isLast, bytes calldata payload)
        public
        view
        returns (bytes32)
    {
        return _hashTypedDataV4(
            keccak256(abi.encode(PART_TYPEHASH, batch, previous, isLast, keccak256(payload)))
        );
    }

    /// @dev Give a part of the next batch its number, and return that.
    function _countPart() private returns (uint64 number) {
        number = ++partCount;
        Parts storage parts = partsOf[_progress.sequence + 1];
        parts.last = number;
        if (parts.first != 0) return number;
        (parts.first, parts.withdrawalsBefore) = (number, withdrawalCount);
        if (block.timestamp >= partsProtectedUntil + PARTS_PROTECTION) {
            partsProtectedUntil = uint40(block.timestamp + PARTS_PROTECTION);
        }
    }
}
