// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {Guardian} from "../../src/Guardian.sol";
import {Ledger} from "../../src/Ledger.sol";
import {Quorum} from "../../src/Quorum.sol";
import {BatchesV3} from "../../src/v3/BatchesV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

contract BatchesV3Test is FixtureV3 {
    function test_a_batch_stores_its_root_and_its_block() external {
        bytes memory alice = add(cashLeaf(A, -5));
        add(cashLeaf(B, 5));
        vm.roll(77);
        batch("");
        so("verified", main.verify(hashOf(alice), proofOf(hashOf(alice))));
        so("not another leaf", !main.verify(hashOf(cashLeaf(A, 5)), proofOf(hashOf(alice))));
        same("accounts", main.accountsInRoot(), 5);
        same("block", main.settledIn(1), 77);
    }

    function test_a_batch_needs_a_quorum() external {
        (Batches.Header memory h, bytes memory payload) = (next(), payloadOf(0, ""));
        bytes memory signatures = quorum(vault.batchDigest(h, payloadOf(1, "")));
        refused(Quorum.BadQuorum.selector);
        vault.settle(h, payload, signatures);
    }

    function test_a_batch_follows_the_last_one_and_the_inbox() external {
        batch("");
        bytes memory payload = payloadOf(1, "");
        Batches.Header memory h = next();
        h.sequence = 1;
        refuseHeader(h, payload, BatchesV3.BadSequence.selector);
        (h = next()).previous = 0;
        refuseHeader(h, payload, BatchesV3.BadPrevious.selector);
        (h = next()).logIndex = 0;
        refuseHeader(h, payload, BatchesV3.BadLogIndex.selector);
        (h = next()).inboxHash = 0;
        refuseHeader(h, payload, BatchesV3.BadInbox.selector);
        h.inboxCursor = 0;
        refuseHeader(h, payload, BatchesV3.BadInbox.selector);
        h.inboxCursor = 5;
        refuseHeader(h, payload, BatchesV3.BadInbox.selector);
    }

    function test_every_chunk_is_published_before_its_batch() external {
        bytes memory payload =
            abi.encodePacked(uint8(0), uint32(5), uint16(2), keccak256(CHUNK), keccak256("more"), uint16(0));
        refuseBytes(payload, BatchesV3.NotPublished.selector);
        main.publish("more");
        settleBytes(payload);
        refuseBytes(abi.encodePacked(uint8(0), uint32(5), uint32(0)), BatchesV3.BadPayload.selector);
    }

    function test_a_chunk_keeps_the_block_of_its_event() external {
        vm.roll(50);
        main.publish("more");
        vm.roll(60);
        main.publish("more");
        same("block", main.publishedIn(keccak256("more")), 50);
        refused(BatchesV3.BadChunk.selector);
        main.publish(new bytes(90_001));
        refused(BatchesV3.BadChunk.selector);
        main.publish("");
    }

    function test_a_payload_has_one_form() external {
        refuseBytes(payloadOf(2, ""), BatchesV3.BadPayload.selector);
        refuseBytes(bytes.concat(payloadOf(0, ""), hex"00"), BatchesV3.BadPayload.selector);
        refuseBytes(
            abi.encodePacked(uint8(0), uint32(5), uint16(1), keccak256(CHUNK)), BatchesV3.BadPayload.selector
        );
        refuseBytes(
            payloadOf(0, bytes.concat(row(A, 1, false), row(A, 1, false))), Ledger.NotCanonical.selector
        );
        refuseBytes(payloadOf(0, row(0, 1, false)), Ledger.NotCanonical.selector);
        refuseBytes(payloadOf(0, abi.encodePacked(A, uint64(1), uint8(2))), Ledger.NotCanonical.selector);
    }

    function test_a_batch_names_only_accounts_that_exist() external {
        refuseBytes(payloadOf(0, row(6, 1, false)), Ledger.UnknownAccount.selector);
        bytes memory payload = payloadOf(0, "");
        payload[4] = 0x06;
        refuseBytes(payload, Ledger.UnknownAccount.selector);
    }

    function test_no_more_is_queued_than_the_vault_holds() external {
        refuseBytes(
            payloadOf(0, bytes.concat(row(A, HELD, false), row(B, 1, false))), BatchesV3.Overdrawn.selector
        );
        bytes memory wrapping = bytes.concat(row(A, type(uint64).max, false), row(B, 2, false));
        refuseBytes(payloadOf(0, wrapping), BatchesV3.Overdrawn.selector);
        batch(row(A, HELD, false));
        same("cash", main.totals().cash, 0);
        same("pending", main.totals().pending, HELD);
    }

    function test_no_batch_settles_after_a_freeze() external {
        freeze();
        refuseBytes(payloadOf(0, ""), Guardian.IsFrozen.selector);
    }
}
