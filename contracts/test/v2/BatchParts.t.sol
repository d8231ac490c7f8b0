// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {Guardian} from "../../src/Guardian.sol";
import {Quorum} from "../../src/Quorum.sol";
import {BatchParts} from "../../src/v2/BatchParts.sol";
import {VaultState} from "../../src/v2/VaultState.sol";
import {Payload, Sections} from "../Payload.sol";
import {FixtureV2} from "./FixtureV2.sol";

/// A batch that no transaction can carry settles in parts.
contract BatchPartsTest is FixtureV2 {
    BatchParts private parts;
    Batches.Header private next;
    bytes private whole;
    bytes32 private batch;

    /// Alice buys of Bob in market 7, which she wins; then she withdraws.
    function setUp() public override {
        super.setUp();
        parts = BatchParts(address(vault));
        Sections memory s = trade();
        (s.prices, s.payouts) = (final7(10_000).prices, paid());
        s.withdrawals = withdraw(A, DEPOSIT).withdrawals;
        (next, whole) = (header(), Payload.join(s));
        batch = vault.batchDigest(next, whole);
    }

    function paid() private pure returns (bytes memory) {
        return Payload.list(1, abi.encodePacked(uint32(7), uint16(2), A, B));
    }

    function settled() private pure returns (Sections memory s) {
        s = final7(10_000);
        s.payouts = paid();
    }

    function part(bool isLast, Sections memory s) private {
        bytes memory payload = Payload.join(s);
        bytes memory signatures = quorum(parts.partDigest(batch, vault.lastBatch(), isLast, payload));
        parts.settlePart(batch, isLast, payload, signatures);
        checkSolvent();
    }

    function refusePart(Sections memory s, bytes4 why) private {
        bytes memory payload = Payload.join(s);
        bytes memory signatures = quorum(parts.partDigest(batch, vault.lastBatch(), false, payload));
        vm.expectPartialRevert(why);
        parts.settlePart(batch, false, payload, signatures);
    }

    function refuseWhole(bytes4 why) private {
        bytes memory signatures = quorum(batch);
        vm.expectPartialRevert(why);
        vault.settle(next, whole, signatures);
    }

    function test_a_batch_that_settled_in_parts_changes_nothing_again() external {
        part(false, trade());
        refuseWhole(Batches.BadPrevious.selector);
        part(false, settled());
        part(true, withdraw(A, DEPOSIT));
        same("it has not settled yet", vault.progress().sequence, next.sequence - 1);

        vault.settle(next, whole, quorum(batch));
        same("now it has", vault.progress().sequence, next.sequence);
        so("later ones follow it", vault.lastBatch() == batch);
        same("alice has won", vault.cashOf(A), 400_000);
        same("bob has lost", vault.cashOf(B), DEPOSIT - 400_000);
        same("one withdrawal", vault.withdrawalCount(), 1);
        refuseWhole(Batches.BadSequence.selector);
        settle(withdraw(B, 1));
        checkSolvent();
    }

    function test_a_part_settles_once_and_only_with_a_quorum() external {
        bytes memory payload = Payload.join(trade());
        bytes32 digest = parts.partDigest(batch, vault.lastBatch(), false, payload);
        bytes memory one = signature(keys[0], digest);
        vm.expectPartialRevert(Quorum.BadQuorum.selector);
        parts.settlePart(batch, false, payload, one);
        bytes memory signatures = quorum(digest);
        vm.expectPartialRevert(Quorum.BadQuorum.selector);
        parts.settlePart(batch, true, payload, signatures);
        parts.settlePart(batch, false, payload, signatures);
        vm.expectPartialRevert(Quorum.BadQuorum.selector);
        parts.settlePart(batch, false, payload, signatures);
    }

    function test_parts_are_counted_with_the_withdrawals_before_them() external {
        settle(withdraw(B, 1));
        part(false, withdraw(A, 1));
        part(false, withdraw(A, 1));
        (uint64 first, uint64 last, uint64 before) = parts.partsOf(vault.progress().sequence + 1);
        same("first", first, 1);
        same("last", last, 2);
        same("withdrawals before", before, 1);
    }

    function test_a_last_part_cannot_put_back_the_digest_of_the_batch_before() external {
        bytes32 honest = vault.lastBatch();
        bytes32[2] memory names = [~honest, honest];
        for (uint256 i; i < names.length; ++i) {
            batch = names[i];
            part(true, Payload.none());
            so("the part shows", vault.lastBatch() != honest);
        }
    }

    function test_the_vault_is_not_frozen_between_parts() external {
        makeExitDue();
        part(false, trade());
        vm.warp(block.timestamp + 1 days - 1);
        vm.expectPartialRevert(VaultState.BetweenParts.selector);
        vault.freeze(C);
        part(true, settled());
        vault.settle(next, whole, quorum(batch));
        vault.freeze(C);
    }

    function test_parts_delay_a_freeze_by_one_day_at_most() external {
        makeExitDue();
        part(true, trade());
        vm.warp(block.timestamp + 1 days);
        vault.settle(next, whole, quorum(batch));
        part(false, Payload.none());
        vault.freeze(C);
    }

    function makeExitDue() private {
        vm.prank(CAROL);
        vault.requestExit();
        vm.warp(block.timestamp + 3 days);
    }

    function test_a_part_is_checked_as_a_batch_is() external {
        Sections memory s = Payload.none();
        s.cash = Payload.list(1, Payload.delta(A, 1));
        refusePart(s, Batches.NotConserved.selector);
        freeze();
        refusePart(Payload.none(), Guardian.IsFrozen.selector);
    }
}
