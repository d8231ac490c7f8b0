// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BatchReader} from "../BatchReader.sol";
import {WithdrawalsV3} from "./WithdrawalsV3.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";

/// @title BatchesV3: a new root and withdrawals, which a quorum of replicas signed
/// @notice The changes behind a root are published first, in chunks. The vault does not read them: settlers check them
/// before they sign, and anybody can afterwards. Nothing that lands on the chain between the cut of a batch and its
/// settlement may block it, but a call of `freeze` or a change of keys after a theft. Anybody may send a batch; it settles
/// once.
abstract contract BatchesV3 is WithdrawalsV3 {
    /// @notice What is signed beside the hash of the payload.
    struct Header {
        uint64 sequence; // of the batch, from 1 without gaps
        uint64 logIndex; // at which the replicas cut it; several may be cut at one
        uint64 inboxCursor; // the last entry of the inbox that they had consumed there
        bytes32 inboxHash; // of that entry
        bytes32 previous; // digest of the batch before
        bytes32 stateDigest; // chain digest at the cut
        bytes32 liabilitiesRoot; // root of the tree of accounts and pools at the cut
    }

    bytes32 public constant BATCH_TYPEHASH = keccak256(
        "Batch(uint64 sequence,uint64 logIndex,uint64 inboxCursor,bytes32 inboxHash,bytes32 previous,bytes32 stateDigest,bytes32 liabilitiesRoot,bytes32 payloadHash)"
    );

    /// @dev Arbitrum takes transactions of up to 95,000 bytes.
    uint256 private constant _CHUNK_MAX = 90_000;

    /// @dev A batch with so many withdrawals shows that the exchange works through a backlog: see `freezableAt`.
    uint256 private constant _FULL_ROWS = 256;

    uint256 private constant _WHOLE_STATE = 1;

    event Published(bytes32 indexed hash, bytes chunk);

    /// @dev It has the payload, which a contract that calls the vault could hide from readers of transactions.
    event BatchData(uint64 indexed sequence, bytes32 indexed digest, Header header, bytes payload);
    event BatchSettled(
        uint64 indexed sequence,
        bytes32 indexed digest,
        uint64 logIndex,
        uint64 inboxCursor,
        bytes32 stateDigest,
        bytes32 liabilitiesRoot
    );
    event ExitServed(uint32 indexed account);
    event WithdrawalsVoided(uint64 after_, uint64 upTo, uint64 amount);

    error BadChunk();
    error BadSequence(uint64 expected);
    error BadPrevious();
    error BadLogIndex();
    error BadInbox();
    error BadPayload();
    error BadUndo();
    error NotPublished(bytes32 hash);
    error Overdrawn();

    /// @notice Return the block whose event has a chunk; 0: it was not published.
    function publishedIn(bytes32 hash) external view returns (uint64 blockNumber) {
        return _publishedIn[hash];
    }

    /// @notice Publish a part of a batch's changes as an event. Anybody may; a second call does nothing.
    function publish(bytes calldata chunk) external {
        if (chunk.length == 0 || chunk.length > _CHUNK_MAX) revert BadChunk();
        // One copy in memory serves the hash and the event: a second one would cost 0.6 gas a byte.
        uint256 data;
        bytes32 hash;
        assembly ("memory-safe") {
            data := mload(0x40)
            mstore(data, 0x20)
            mstore(add(data, 0x20), chunk.length)
            calldatacopy(add(data, 0x40), chunk.offset, chunk.length)
            mstore(add(add(data, 0x40), chunk.length), 0)
            mstore(0x40, add(add(data, 0x40), and(add(chunk.length, 63), not(31))))
            hash := keccak256(add(data, 0x40), chunk.length)
        }
        if (_publishedIn[hash] != 0) return;
        _publishedIn[hash] = _block();
        bytes32 topic = Published.selector;
        assembly ("memory-safe") {
            log2(data, add(0x40, and(add(chunk.length, 31), not(31))), topic, hash)
        }
    }

    /// @notice Settle a batch.
    /// @param header What was signed beside the payload.
    /// @param payload u8 kind, u32 accounts, u16 chunks { bytes32 hash }, u16 withdrawals { u32 account, u64 amount,
    /// u8 endsExit }, and in an undo: u64 after, u64 cancelledUpTo, u64 amount, bytes32 resumes.
    /// @param signatures Exactly `threshold` of 65 bytes, by signers in ascending order.
    function settle(Header calldata header, bytes calldata payload, bytes calldata signatures)
        external
        whenNotFrozen
    {
        _checkKeysNotChanging();
        bytes32 digest = batchDigest(header, payload);
        // Only the first batch after a change of keys that the guardian has proposed may be an undo. With one, a thief
        // could lock money up by a wrong sum, or hide batches from settlers by going back.
        bool mayUndo = recovering && payload.length != 0 && uint8(payload[0]) == _WHOLE_STATE;
        bool goesBack = header.sequence <= _progress.sequence;
        _advance(header, mayUndo);
        _checkQuorum(digest, signatures);
        lastBatch = digest;
        root = header.liabilitiesRoot;
        _apply(payload, mayUndo, goesBack);
        if (_overdue != 0) {
            if (isLeaving(_overdue)) revert ExitPending();
            _overdue = 0;
        }
        settledIn[header.sequence] = _block();
        lastBatchAt = uint40(block.timestamp);
        recovering = false;
        emit BatchData(header.sequence, digest, header, payload);
        emit BatchSettled(
            header.sequence,
            digest,
            header.logIndex,
            header.inboxCursor,
            header.stateDigest,
            header.liabilitiesRoot
        );
    }

    /// @notice Return whether the last root has a leaf. It lets settlers try their proofs before any owner needs one.
    function verify(bytes32 leaf, bytes32[] calldata proof) external view returns (bool) {
        return MerkleProof.verifyCalldata(proof, root, leaf);
    }

    /// @notice Return what the replicas sign.
    function batchDigest(Header calldata header, bytes calldata payload) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(BATCH_TYPEHASH, header, keccak256(payload))));
    }

    /// @dev Check that the batch is the next one, and make it the last. An undo may go back.
    function _advance(Header calldata header, bool mayUndo) private {
        Progress memory now_ = _progress;
        if (mayUndo && header.sequence != 0 && header.sequence <= now_.sequence + 1) {
            now_ = Progress(header.sequence - 1, 0, 0, now_.inboxCount);
        }
        if (header.sequence != now_.sequence + 1) revert BadSequence(now_.sequence + 1);
        if (header.previous != lastBatch) revert BadPrevious();
        if (header.logIndex < now_.logIndex) revert BadLogIndex();
        if (header.inboxCursor < now_.inboxCursor || header.inboxCursor > now_.inboxCount) revert BadInbox();
        if (header.inboxHash != inboxHash[header.inboxCursor]) revert BadInbox();
        _progress = Progress(header.sequence, header.logIndex, header.inboxCursor, now_.inboxCount);
    }

    /// @dev Every section, in order, to the last byte. Whoever signed: no more is queued than the vault holds.
    function _apply(bytes calldata payload, bool mayUndo, bool goesBack) private {
        uint256 offset;
        assembly ("memory-safe") {
            offset := payload.offset
        }
        uint256 end = offset + payload.length;
        if (_byteAt(offset) > _WHOLE_STATE) revert BadPayload();
        uint256 count;
        (count, offset) = BatchReader.u32(offset + 1);
        if (count > _totals.accounts) revert UnknownAccount(count);
        accountsInRoot = uint32(count);
        uint256 queued;
        (offset, queued) = _queueWithdrawals(_checkChunks(offset));
        // Readers know by this section that a batch does not follow the one with the number before its own.
        if (goesBack || (offset < end && mayUndo)) offset = _undo(offset);
        if (offset != end) revert BadPayload();
        if (queued > _totals.cash) revert Overdrawn();
        _totals.cash -= uint64(queued);
        _totals.pending += uint64(queued);
    }

    function _checkChunks(uint256 offset) private view returns (uint256) {
        uint256 count;
        (count, offset) = BatchReader.u16(offset);
        if (count == 0) revert BadPayload();
        for (; count != 0; --count) {
            bytes32 hash = _wordAt(offset);
            if (_publishedIn[hash] == 0) revert NotPublished(hash);
            offset += 32;
        }
        return offset;
    }

    /// @dev Accounts ascend. Returns the sum. An amount of 0 only answers an exit.
    function _queueWithdrawals(uint256 offset) private returns (uint256, uint256 sum) {
        uint256 count;
        (count, offset) = BatchReader.u16(offset);
        if (count >= _FULL_ROWS) _fullBatchAt = uint40(block.timestamp);
        uint64 payableFrom = withdrawalBlocks == 0 ? 0 : _block() + withdrawalBlocks;
        uint256 last = 0;
        for (; count != 0; --count) {
            uint256 account;
            uint256 amount;
            (account, offset) = BatchReader.u32(offset);
            (amount, offset) = BatchReader.u64(offset);
            uint256 endsExit = _byteAt(offset++);
            if (account <= last || endsExit > 1) revert NotCanonical(account);
            last = account;
            sum += amount;
            if (amount != 0) _queue(uint32(account), uint64(amount), payableFrom);
            if (endsExit == 1) _endExit(uint32(account));
        }
        if (last > accountsInRoot) revert UnknownAccount(last);
        return (offset, sum);
    }

    /// @dev A batch cannot answer a request that its replicas had not seen.
    function _endExit(uint32 account) private {
        if (!isLeaving(account) || _exitEntry[account] > _progress.inboxCursor) return;
        _accounts[account].exitAt = LEFT;
        emit ExitServed(account);
    }

    /// @dev Take the cancelled withdrawals after a number back at once, for a root that has their money. The signers say
    /// how much they come to. If they name a digest, the exchange's next batch follows that one instead of the undo.
    function _undo(uint256 offset) private returns (uint256) {
        uint256 after_;
        uint256 upTo;
        uint256 amount;
        (after_, offset) = BatchReader.u64(offset);
        (upTo, offset) = BatchReader.u64(offset);
        (amount, offset) = BatchReader.u64(offset);
        if (after_ < cancelledAfter || after_ > upTo || upTo != cancelledUpTo) revert BadUndo();
        if (amount > _totals.pending || _lastReturn > _progress.inboxCursor) revert BadUndo();
        _voided.push(Range(uint64(after_), uint64(upTo)));
        if (after_ == cancelledAfter) (cancelledAfter, cancelledUpTo) = (0, 0);
        else cancelledUpTo = uint64(after_);
        _totals.pending -= uint64(amount);
        _totals.cash += uint64(amount);
        emit WithdrawalsVoided(uint64(after_), uint64(upTo), uint64(amount));
        bytes32 resumes = _wordAt(offset);
        if (resumes != 0) lastBatch = resumes;
        return offset + 32;
    }

    function _wordAt(uint256 offset) private pure returns (bytes32 value) {
        assembly ("memory-safe") {
            value := calldataload(offset)
        }
    }

    function _byteAt(uint256 offset) private pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := byte(0, calldataload(offset))
        }
    }
}
