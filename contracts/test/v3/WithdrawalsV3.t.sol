// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../../src/Guardian.sol";
import {Lanes} from "../../src/Lanes.sol";
import {Vault} from "../../src/Vault.sol";
import {DailyLimitV3} from "../../src/v3/DailyLimitV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {WithdrawalsV3} from "../../src/v3/WithdrawalsV3.sol";
import {Sequencer} from "../Sequencer.sol";
import {FixtureV3} from "./FixtureV3.sol";

contract WithdrawalsV3Test is FixtureV3 {
    uint64 private constant LIMIT = HELD / 5;

    function test_a_withdrawal_is_paid_to_its_owner_after_the_delay() external {
        batch(row(A, 50e6, false));
        wait(10 minutes - 1);
        refused(VaultStateV3.TooEarly.selector);
        main.claim(1);
        wait(1);
        main.claim(1);
        same("paid", usdc.balanceOf(ALICE), 50e6);
        refused(VaultStateV3.NothingQueued.selector);
        main.claim(1);
    }

    function test_only_a_development_chain_has_a_delay_below_ten_minutes() external {
        same("delay", deployV3(20).WITHDRAWAL_DELAY(), 20);
        vm.chainId(42_161);
        same("delay", deployV3(600).WITHDRAWAL_DELAY(), 600);
        refused(WithdrawalsV3.BadDelay.selector);
        this.deployWith(599);
        refused(WithdrawalsV3.BadDelay.selector);
        this.deployWith(3 days + 1);
    }

    /// The guardian cancels at the end of a pause, and the exchange takes all of its three days to answer.
    function test_the_longest_delay_ends_before_the_guardian_can_cancel_again() external {
        main = deployV3(3 days);
        vault = Vault(address(main));
        give(ALICE, DEPOSIT);
        main.publish(CHUNK);
        batch(row(A, 50e6, false));
        pause();
        wait(3 days - 1);
        cancel(0);
        main.returnWithdrawal(1);
        wait(3 days);
        batch(row(A, 50e6, false));
        wait(3 days);
        vm.prank(GUARDIAN);
        refused(Guardian.PauseTooSoon.selector);
        main.pause(1);
        same("paid", main.claim(2), 50e6);
    }

    function deployWith(uint40 delay) external {
        deployV3(delay);
    }

    function test_arbitrum_s_own_blocks_count_for_delays_chunks_and_batches() external {
        Sequencer sequencer = Sequencer(address(100));
        vm.etch(address(sequencer), type(Sequencer).runtimeCode);
        sequencer.produce(400_000_000);
        setUp();
        batch(row(A, 50e6, false));
        same("chunk", main.publishedIn(keccak256(CHUNK)), 400_000_000);
        same("batch", main.settledIn(1), 400_000_000);
        wait(2 hours);
        sequencer.produce(2_399);
        refused(VaultStateV3.TooEarly.selector);
        main.claim(1);
        sequencer.produce(1);
        main.claim(1);
    }

    /// Arbitrum makes up to eight blocks a second under load.
    function test_fast_blocks_and_a_wrong_clock_leave_half_of_the_delay() external {
        Sequencer sequencer = Sequencer(address(100));
        vm.etch(address(sequencer), type(Sequencer).runtimeCode);
        sequencer.produce(400_000_000);
        setUp();
        batch(row(T, LEAST, false));
        wait(1 days);
        sequencer.produce(5 minutes * 8 - 1);
        refused(VaultStateV3.TooEarly.selector);
        main.claim(1);
    }

    function test_a_pause_stops_payments() external {
        batch(row(A, 50e6, false));
        pause();
        wait(1 days);
        refused(Guardian.IsPaused.selector);
        main.claim(1);
    }

    function test_a_deposit_does_not_refill_the_limit() external {
        wait(7 days);
        batch(row(T, HELD, false));
        wait(10 minutes);
        same("paid", main.claim(1), LIMIT);
        give(address(0xBAD2), LIMIT);
        refused(DailyLimitV3.CapReached.selector);
        main.claim(1);
    }

    function test_a_deposit_does_not_raise_the_limit_at_once() external {
        wait(7 days);
        give(THIEF, 1_000_000e6);
        same("available", main.available(), LIMIT);
    }

    /// Bob takes all that becomes available, and deposits it again.
    function test_money_that_goes_round_delays_others_by_a_day() external {
        wait(7 days);
        batch(row(A, 500e6, false));
        uint256 start = block.timestamp;
        while (usdc.balanceOf(ALICE) < 500e6) {
            batch(row(B, DEPOSIT, false));
            wait(1 hours);
            if (main.available() != 0) give(BOB, main.claim(main.withdrawalCount()));
            attempt(ALICE, abi.encodeCall(main.claim, (1)));
            give(BOB, DEPOSIT);
            so("paid within two days", block.timestamp < start + 2 days);
        }
    }

    function test_only_the_guardian_cancels_and_only_during_a_pause() external {
        batch(row(A, 50e6, false));
        vm.prank(GUARDIAN);
        refused(Guardian.NotPaused.selector);
        main.cancelWithdrawals(0);
        vm.prank(GUARDIAN);
        refused(Guardian.NotPaused.selector);
        main.returnWithdrawal(1);
        pause();
        refused(Guardian.NotGuardian.selector);
        main.cancelWithdrawals(0);
        refused(Guardian.NotGuardian.selector);
        main.returnWithdrawal(1);
    }

    /// Its owner still gets the money, as cash: the guardian cannot take it away.
    function test_a_cancelled_withdrawal_stays_cancelled_after_a_freeze() external {
        bytes memory alice = add(cashLeaf(A, -50e6));
        batch(row(A, 50e6, false));
        pause();
        cancel(0);
        freeze();
        refused(WithdrawalsV3.Cancelled.selector);
        main.claim(1);
        main.returnWithdrawal(1);
        load(alice);
        same("cash", main.cashOf(A), DEPOSIT);
        same("pending", main.totals().pending, 0);
    }

    function test_an_account_s_credits_stay_below_2_to_the_63() external {
        uint64 half = 1 << 62;
        give(ALICE, half);
        batch(row(A, half, false));
        pause();
        vm.prank(GUARDIAN);
        refused(Lanes.LaneOverflow.selector);
        main.returnWithdrawal(1);
        same("credits", main.creditsOf(A), int256(uint256(half + DEPOSIT)));
    }
}
