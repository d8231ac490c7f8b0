// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Quorum} from "../../src/Quorum.sol";
import {DailyLimitV3} from "../../src/v3/DailyLimitV3.sol";
import {MigrationV3} from "../../src/v3/MigrationV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// The promises that version 2 breaks. docs/operate/old-vaults.md lists them as its known limits.
/// forge-config: default.isolate = true
contract PromisesV3Test is FixtureV3 {
    function test_owners_have_14_days_against_guardian_and_quorum() external {
        wait(7 days);
        exit(THIEF);
        bytes memory loot = steal();
        wait(3 days);
        more.freeze(T);
        load(loot);
        more.escape(T);
        refused(DailyLimitV3.CapReached.selector);
        more.escape(T);
        same("one limit", usdc.balanceOf(THIEF), HELD / 5);
    }

    /// The guardian ends the vault as planned, a second after a batch of stolen keys.
    function test_a_move_does_not_make_a_fresh_batch_payable() external {
        announce(address(deployV3(10 minutes)));
        wait(14 days);
        bytes32 expected = main.lastBatch();
        steal();
        wait(1);
        vm.prank(GUARDIAN);
        refused(MigrationV3.OtherBatch.selector);
        more.beginMove(expected);
    }

    /// A move was called off; its signatures are public.
    function test_the_guardian_cannot_revive_a_cancelled_move() external {
        address to = address(deployV3(10 minutes));
        bytes memory signatures = announce(to);
        vm.prank(GUARDIAN);
        more.withdrawMove();
        vm.prank(GUARDIAN);
        refused(Quorum.BadQuorum.selector);
        more.announceMove(to, START + 30 days, signatures);
        wait(14 days);
        vm.prank(GUARDIAN);
        refused(MigrationV3.NoMove.selector);
        more.beginMove(0);
    }

    function test_stolen_withdrawals_are_harmless_for_less_gas_than_they_cost() external {
        bytes memory rows;
        for (uint32 account = T + 1; account <= T + 100; ++account) {
            give(address(uint160(0x100000 + account)), LEAST);
            rows = bytes.concat(rows, row(account, LEAST / 2, false));
        }
        batch(rows);
        uint256 thiefs = vm.lastCallGas().total;
        pause();
        cancel(0);
        uint256 operators = vm.lastCallGas().total;
        replaceKeys();
        send(next(), undoOf(0, 100, 50 * LEAST, 0));
        operators += vm.lastCallGas().total;
        so("a tenth of the thief's gas", operators < thiefs / 10);
        so("void", main.isVoid(1) && main.isVoid(100));
        same("pending", main.totals().pending, 0);
    }
}
