// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../../src/Guardian.sol";
import {Quorum} from "../../src/Quorum.sol";
import {BatchesV3} from "../../src/v3/BatchesV3.sol";
import {KeyRotationV3} from "../../src/v3/KeyRotationV3.sol";
import {LatePricesV3} from "../../src/v3/LatePricesV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

contract KeysV3Test is FixtureV3 {
    function test_new_keys_need_the_guardian_s_consent() external {
        uint256[] memory fresh = propose(THIEF, 1);
        bytes32 digest = main.rotationWaiting();
        wait(1 days);
        refused(KeyRotationV3.NotApproved.selector);
        main.rotate();
        refused(Guardian.NotGuardian.selector);
        main.approveRotation(digest);
        _approve();
        main.rotate();
        refuseBytes(payloadOf(0, ""), Quorum.BadQuorum.selector);
        keys = fresh;
        batch("");
    }

    function test_the_guardian_alone_installs_no_keys() external {
        (keys,) = makeKeys(9, 3);
        (, bytes memory call) = signKeys(GUARDIAN, 9);
        so("refused", attempt(GUARDIAN, call) == Quorum.BadQuorum.selector);
    }

    function test_consent_is_for_one_proposal_which_nobody_else_can_replace() external {
        propose(ALICE, 1);
        bytes32 replaced = main.rotationWaiting();
        propose(THIEF, 2);
        vm.prank(GUARDIAN);
        refused(KeyRotationV3.NoRotation.selector);
        main.approveRotation(replaced);
        _approve();
        (, bytes memory call) = signKeys(THIEF, 3);
        so("refused", attempt(THIEF, call) == KeyRotationV3.GuardianProposed.selector);
        wait(3 days + 1);
        refused(VaultStateV3.Expired.selector);
        main.rotate();
        propose(THIEF, 3);
        so("no consent", !main.rotationApproved());
    }

    function test_an_ordinary_change_interrupts_no_batch_and_delays_no_freeze() external {
        exit(ALICE);
        propose(ALICE, 1);
        _approve();
        batch("");
        wait(1 days - 1);
        refused(VaultStateV3.TooEarly.selector);
        main.rotate();
        wait(1);
        main.rotate();
        same("freezable", more.freezableAt(A), START + 3 days);
    }

    /// Otherwise the guardian could stop batches with the signatures of an ordinary change.
    function test_the_quorum_decides_whether_a_change_stops_batches() external {
        (, bytes memory call) = signKeys(ALICE, 1);
        so("refused", attempt(GUARDIAN, call) == Quorum.BadQuorum.selector);
    }

    function test_after_a_theft_no_batch_settles_and_no_exit_freezes_the_vault() external {
        exit(THIEF);
        propose(GUARDIAN, 1);
        wait(100 days);
        refuseBytes(payloadOf(0, ""), VaultStateV3.KeysChanging.selector);
        refused(VaultStateV3.KeysChanging.selector);
        more.freeze(T);
        (, bytes memory call) = signKeys(THIEF, 2);
        so("not replaced", attempt(THIEF, call) == KeyRotationV3.GuardianProposed.selector);
    }

    function test_the_guardian_cannot_keep_owners_from_leaving_by_a_change() external {
        exit(ALICE);
        (, bytes memory call) = signKeys(GUARDIAN, 1);
        so("proposed", attempt(GUARDIAN, call) == 0);
        wait(1 days);
        main.rotate();
        so("not twice", attempt(GUARDIAN, call) != 0);
        wait(3 days - 1);
        refused(VaultStateV3.TooEarly.selector);
        more.freeze(A);
        wait(1);
        more.freeze(A);
    }

    function test_the_guardian_cannot_end_the_vault_by_a_change_and_a_veto() external {
        exit(THIEF);
        propose(GUARDIAN, 1);
        wait(3 days);
        refused(Guardian.NotGuardian.selector);
        main.vetoRotation();
        vm.prank(GUARDIAN);
        main.vetoRotation();
        refused(VaultStateV3.TooEarly.selector);
        more.freeze(T);
        refuseBytes(undoOf(0, 0, 0, 0), BatchesV3.BadPayload.selector);
        batch(row(T, LEAST, true));
    }

    function test_prices_of_stolen_keys_never_become_final() external {
        PoolLeaf memory pool = add(poolOf(7, 1, 0));
        batch("");
        freeze();
        load(pool);
        (bytes memory prices, uint40 deadline) =
            (abi.encodePacked(uint16(1), uint32(7), uint16(1)), RESOLVE_BY);
        more.proposePrices(prices, deadline, quorum(more.pricesDigest(prices, deadline)));
        refused(VaultStateV3.TooEarly.selector);
        more.settlePrices(prices, deadline);
        wait(3 days - 1);
        propose(GUARDIAN, 1);
        wait(1 days);
        refused(VaultStateV3.KeysChanging.selector);
        more.settlePrices(prices, deadline);
        main.rotate();
        refused(LatePricesV3.NoPrices.selector);
        more.settlePrices(prices, deadline);
    }

    function test_the_guardian_vetoes_prices_once_for_each_set_of_keys() external {
        PoolLeaf memory pool = add(poolOf(7, 1, 0));
        batch("");
        refused(Guardian.NotFrozen.selector);
        _vetoPrices();
        freeze();
        load(pool);
        bytes memory vetoed = _proposePrice(1);
        refused(Guardian.NotGuardian.selector);
        more.vetoPrices();
        wait(2 days);
        _vetoPrices();
        wait(1 days);
        refused(LatePricesV3.NoPrices.selector);
        more.settlePrices(vetoed, RESOLVE_BY);

        _proposePrice(2);
        refused(LatePricesV3.AlreadyVetoed.selector);
        _vetoPrices();
        uint256[] memory fresh = propose(GUARDIAN, 1);
        wait(1 days);
        main.rotate();
        keys = fresh;
        _vetoPrices();
        wait(1);
        bytes memory last = _proposePrice(3);
        wait(3 days);
        more.settlePrices(last, RESOLVE_BY);
    }

    /// So a guardian who has lost a bet cannot get half of it back.
    function test_a_veto_leaves_a_quorum_its_thirty_days() external {
        PoolLeaf memory pool = add(poolOf(7, 1, 0));
        batch("");
        freeze();
        load(pool);
        vm.warp(RESOLVE_BY + 32 days);
        _vetoPrices();
        wait(30 days - 1);
        refused(VaultStateV3.TooEarly.selector);
        more.settleEvenly(7, pool.markets);
        wait(1);
        more.settleEvenly(7, pool.markets);
    }

    function _proposePrice(uint16 price) private returns (bytes memory prices) {
        prices = abi.encodePacked(uint16(1), uint32(7), price);
        more.proposePrices(prices, RESOLVE_BY, quorum(more.pricesDigest(prices, RESOLVE_BY)));
    }

    function _vetoPrices() private {
        vm.prank(GUARDIAN);
        more.vetoPrices();
    }

    function _approve() private {
        bytes32 digest = main.rotationWaiting();
        vm.prank(GUARDIAN);
        main.approveRotation(digest);
    }
}
