// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {BatchesV3} from "../../src/v3/BatchesV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {WithdrawalsV3} from "../../src/v3/WithdrawalsV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// The exchange's batch 1 queues withdrawal 1. A thief's batch 2 queues withdrawal 2, with all other money.
contract UndoV3Test is FixtureV3 {
    uint64 private constant LOOT = HELD - 50e6;
    bytes private _alice;
    bytes32 private _last;
    Batches.Header private _correct;

    function setUp() public override {
        super.setUp();
        _alice = add(cashLeaf(A, -50e6));
        _correct = next();
        send(_correct, payloadOf(0, row(A, 50e6, false)));
        _last = main.lastBatch();
        exit(THIEF);
        Batches.Header memory h = header();
        h.logIndex = type(uint64).max;
        send(h, payloadOf(0, row(T, LOOT, false)));
        _correct.previous = main.lastBatch();
        pause();
    }

    function test_one_batch_undoes_a_theft_and_the_exchange_goes_on() external {
        cancel(1);
        replaceKeys();
        send(_correct, undoOf(1, 2, LOOT, _last));
        same("cash", main.totals().cash, LOOT);
        same("pending", main.totals().pending, 50e6);
        same("sequence", main.progress().sequence, 1);
        so("last batch", main.lastBatch() == _last);
        batch("");
        freeze();
        load(_alice);
        same("Alice's withdrawal", main.claim(1), 50e6);
        same("Alice's cash", main.cashOf(A), DEPOSIT - 50e6);
    }

    function test_a_void_withdrawal_is_never_paid_or_returned() external {
        cancel(1);
        replaceKeys();
        send(_correct, undoOf(1, 2, LOOT, _last));
        batch(row(B, LOOT, false)); // Enough is pending again, so no total runs out.
        freeze();
        refused(WithdrawalsV3.Cancelled.selector);
        main.claim(2);
        refused(VaultStateV3.NothingQueued.selector);
        main.returnWithdrawal(2);
        so("the next one is not cancelled", !main.isCancelled(3));
    }

    function test_withdrawals_before_the_theft_stay_returnable() external {
        cancel(0);
        replaceKeys();
        send(_correct, undoOf(1, 2, LOOT, _last));
        same("cancelled up to", main.cancelledUpTo(), 1);
        main.returnWithdrawal(1);
    }

    function test_an_undo_voids_only_what_the_guardian_has_cancelled() external {
        cancel(1);
        replaceKeys();
        refuseHeader(_correct, undoOf(0, 2, LOOT, 0), BatchesV3.BadUndo.selector);
        refuseHeader(_correct, undoOf(1, 3, LOOT, 0), BatchesV3.BadUndo.selector);
        refuseHeader(_correct, undoOf(3, 2, LOOT, 0), BatchesV3.BadUndo.selector);
        refuseHeader(_correct, undoOf(1, 2, HELD + 1, 0), BatchesV3.BadUndo.selector);
    }

    function test_only_the_first_batch_after_the_guardian_s_change_can_be_an_undo() external {
        cancel(1);
        Batches.Header memory h = _correct;
        refuseHeader(h, undoOf(1, 2, 0, 0), BatchesV3.BadSequence.selector);
        replaceKeys();
        refuseHeader(h, payloadOf(0, ""), BatchesV3.BadSequence.selector);
        h.sequence = 4;
        refuseHeader(h, undoOf(1, 2, 0, 0), BatchesV3.BadSequence.selector);
        h.sequence = 0;
        refuseHeader(h, undoOf(1, 2, 0, 0), BatchesV3.BadSequence.selector);
        h.sequence = 3;
        send(h, payloadOf(1, ""));
        refuseBytes(undoOf(1, 2, 0, 0), BatchesV3.BadPayload.selector);
    }

    function test_a_batch_that_goes_back_has_the_section_of_an_undo() external {
        replaceKeys();
        bytes memory payload = payloadOf(1, "");
        bytes memory signatures = quorum(vault.batchDigest(_correct, payload));
        so("refused", attempt(ALICE, abi.encodeCall(vault.settle, (_correct, payload, signatures))) != 0);
        send(_correct, undoOf(0, 0, 0, _last));
    }

    function test_no_withdrawal_is_returned_while_an_undo_is_prepared() external {
        cancel(1);
        replaceKeys();
        refused(WithdrawalsV3.Recovering.selector);
        main.returnWithdrawal(2);
        wait(3 days);
        more.freeze(T);
        main.returnWithdrawal(2);
    }

    function test_an_undo_must_know_of_every_returned_withdrawal() external {
        cancel(1);
        main.returnWithdrawal(2);
        replaceKeys();
        refuseHeader(_correct, undoOf(1, 2, 0, 0), BatchesV3.BadUndo.selector);
    }
}
