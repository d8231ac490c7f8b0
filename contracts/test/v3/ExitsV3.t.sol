// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {Guardian} from "../../src/Guardian.sol";
import {Ledger} from "../../src/Ledger.sol";
import {Pools} from "../../src/Pools.sol";
import {ExitsV3} from "../../src/v3/ExitsV3.sol";
import {Loading} from "../../src/v3/Loading.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

contract ExitsV3Test is FixtureV3 {
    function test_an_exit_needs_gas_only() external {
        batch(row(A, DEPOSIT, false));
        pause();
        exit(ALICE);
        exit(FEES);
        vm.prank(ALICE);
        refused(VaultStateV3.ExitPending.selector);
        more.requestExit();
        refused(Ledger.UnknownAccount.selector);
        more.requestExit();
    }

    function test_an_unserved_exit_freezes_the_vault_after_three_days() external {
        exit(ALICE);
        batch(row(A, 1, false));
        wait(3 days - 1);
        refused(VaultStateV3.TooEarly.selector);
        more.freeze(A);
        wait(1);
        refused(ExitsV3.NoExit.selector);
        more.freeze(B);
        more.freeze(A);
    }

    function test_an_owner_who_has_left_can_ask_again() external {
        exit(ALICE);
        batch(bytes.concat(row(A, 0, true), row(B, 0, true)));
        same("left", main.accounts(A).exitAt, main.LEFT());
        same("has not asked", main.accounts(B).exitAt, 0);
        same("withdrawals", main.withdrawalCount(), 0);
        exit(ALICE);
        same("freezable", more.freezableAt(A), START + 3 days);
    }

    function test_a_batch_cannot_end_an_exit_that_it_has_not_seen() external {
        Batches.Header memory h = next();
        exit(ALICE);
        send(h, payloadOf(0, row(A, DEPOSIT, true)));
        so("open", main.isLeaving(A));
        batch(row(A, 0, true));
        so("served", !main.isLeaving(A));
    }

    function test_a_returned_withdrawal_starts_an_exit_again() external {
        batch(row(A, 50e6, false));
        exit(ALICE);
        Batches.Header memory h = next();
        wait(1 days);
        pause();
        vm.prank(GUARDIAN);
        main.returnWithdrawal(1);
        send(h, payloadOf(0, row(A, DEPOSIT - 50e6, true)));
        same("freezable", more.freezableAt(A), START + 4 days);
    }

    function test_a_flood_of_exits_freezes_no_vault_whose_batches_are_full() external {
        bytes memory rows;
        for (uint32 account = T + 1; account <= T + 255; ++account) {
            give(address(uint160(0x100000 + account)), LEAST);
            rows = bytes.concat(rows, row(account, 0, true));
        }
        exit(ALICE);
        wait(3 days);
        batch(rows);
        same("255 rows", more.freezableAt(A), START + 3 days);
        rows = bytes.concat(row(B, 0, true), rows);
        batch(rows);
        refused(VaultStateV3.TooEarly.selector);
        more.freeze(A);
        same("256 rows", more.freezableAt(A), START + 4 days);
        wait(27 days);
        batch(rows);
        more.freeze(A);
        wait(3 days);
        more.freeze(A);
        same("frozen", main.frozenAt(), START + 33 days);
    }

    function test_nothing_is_loaded_or_paid_before_a_freeze() external {
        bytes memory alice = add(cashLeaf(A, 5));
        PoolLeaf memory pool = add(poolOf(7, 1, 0));
        batch("");
        refused(Guardian.NotFrozen.selector);
        load(alice);
        refused(Guardian.NotFrozen.selector);
        load(pool);
        refused(Guardian.NotFrozen.selector);
        more.escape(A);
        refused(Guardian.NotFrozen.selector);
        main.positionOf(A, 7);
        refused(VaultStateV3.NotLoaded.selector);
        main.cashOf(6);
    }

    function test_deposits_are_not_paid_before_the_account_s_cash_is_loaded() external {
        bytes memory alice = add(cashLeaf(A, 7 - EACH));
        bytes memory second = add(abi.encodePacked(A, pair(200, 1)));
        batch("");
        freeze();
        load(second);
        refused(VaultStateV3.NotLoaded.selector);
        more.escape(A);
        load(alice);
        same("paid", more.escape(A), 7);
    }

    function test_deposits_after_the_last_root_are_paid() external {
        bytes memory alice = add(cashLeaf(A, -EACH));
        batch("");
        give(ALICE, 5e6);
        uint32 newcomer = give(address(0xD0), 6e6);
        freeze();
        same("without a proof", more.escape(newcomer), 6e6);
        load(alice);
        same("with a proof", more.escape(A), 5e6);
    }

    function test_a_leaf_counts_once_and_only_with_its_proof() external {
        bytes memory alice = add(cashLeaf(A, 5));
        PoolLeaf memory pool = add(poolOf(7, 1, 9));
        batch("");
        freeze();
        refused(Loading.BadProof.selector);
        load(cashLeaf(A, 6));
        refused(Loading.BadProof.selector);
        load(poolOf(7, 1, 10));
        for (uint256 i = 0; i < 2; ++i) {
            load(alice);
            load(pool);
        }
        same("cash", main.cashOf(A), DEPOSIT + 5);
        same("locked", main.totals().locked, 9);
        same("total cash", main.totals().cash, HELD - 9);
    }

    function test_malformed_leaves_are_refused() external {
        bytes[3] memory contents =
            [add(cashLeaf(6, 5)), add(cashLeaf(0, 5)), add(bytes.concat(cashLeaf(A, 5), hex"00"))];
        PoolLeaf memory dear = poolOf(20, 2, 0);
        (dear.prices[0], dear.prices[1]) = (10_000, 1);
        PoolLeaf[4] memory pools =
            [add(poolOf(7, 2, 0)), add(poolOf(8, 1, 0)), add(poolOf(0, 1, 0)), add(dear)];
        batch("");
        freeze();
        for (uint256 i = 0; i < contents.length; ++i) {
            refused(Loading.BadLeaf.selector);
            load(contents[i]);
        }
        load(pools[0]);
        for (uint256 i = 1; i < pools.length; ++i) {
            refused(i == 3 ? Pools.BadPrice.selector : Pools.BadMarket.selector);
            load(pools[i]);
        }
    }

    function test_a_root_cannot_pay_out_queued_withdrawals() external {
        bytes memory loot = add(cashLeaf(T, 3 * EACH));
        batch(row(A, 1, false));
        freeze();
        wait(14 days);
        load(loot);
        vm.expectRevert();
        more.escape(T);
    }

    function test_no_pool_pays_more_than_its_leaf_holds() external {
        bytes memory alice = add(bytes.concat(cashLeaf(A, 0), pair(7, 2)));
        PoolLeaf memory pool = poolOf(7, 1, 10_000);
        pool.prices[0] = 10_000;
        add(pool);
        PoolLeaf memory other = add(poolOf(8, 1, 10_000));
        batch("");
        freeze();
        load(alice);
        load(pool);
        load(other);
        vm.expectRevert();
        more.redeem(A, 7);
    }

    /// Alice holds 100 YES of the last of three outcomes, and Bob the NO. The first outcome has lost.
    function test_an_open_event_is_split_evenly_after_its_date() external {
        bytes memory alice = add(bytes.concat(cashLeaf(A, -300_000), pair(22, 100)));
        bytes memory bob = add(bytes.concat(cashLeaf(B, -700_000), pair(22, -100)));
        PoolLeaf memory pool = poolOf(20, 3, 1e6);
        pool.prices[0] = 0;
        add(pool);
        batch("");
        freeze();
        load(alice);
        load(bob);
        load(pool);
        vm.warp(RESOLVE_BY + 30 days - 1);
        refused(VaultStateV3.TooEarly.selector);
        more.settleEvenly(20, pool.markets);
        wait(1);
        more.settleEvenly(20, pool.markets);
        more.redeem(A, 22);
        more.redeem(B, 22);
        same("Alice", more.escape(A), DEPOSIT + 200_000);
        same("Bob", more.escape(B), DEPOSIT - 200_000);
    }

    function test_a_pool_s_date_is_at_most_five_years_after_the_freeze() external {
        PoolLeaf memory pool = poolOf(7, 1, 0);
        pool.resolveBy = type(uint40).max;
        add(pool);
        batch("");
        freeze();
        load(pool);
        same("date", more.pools(7).resolveBy, block.timestamp + 1826 days);
    }

    function test_a_frozen_vault_keeps_the_limit_until_14_days_after_its_last_batch() external {
        wait(7 days);
        bytes memory loot = add(cashLeaf(T, 2 * EACH));
        batch(row(A, DEPOSIT, false));
        freeze();
        load(loot);
        same("one limit", more.escape(T), HELD / 5);
        same("the reserve of overdue withdrawals", main.claim(1), HELD / 50);
        wait(11 days - 1);
        so("a limit", main.available() < HELD / 5);
        wait(1);
        more.escape(T);
        main.claim(1);
        same("left", usdc.balanceOf(address(main)), 0);
    }
}
