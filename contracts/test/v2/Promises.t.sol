// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// What the vault should guarantee, and version 2 does not: each test fails. foundry.toml leaves them out, and
// tests/contracts/test_forge.py runs them as expected failures. docs/security.md lists these limits.

import {Batches} from "../../src/Batches.sol";
import {Payload} from "../Payload.sol";
import {FixtureV2} from "./FixtureV2.sol";

/// forge-config: default.isolate = true
contract PromisesTest is FixtureV2 {
    /// Guardian and quorum should get one daily limit a day, and the rest only after the 14 days of a move.
    function test_owners_have_14_days_against_guardian_and_quorum() external {
        uint32 thief = give(THIEF, LEAST);
        uint40 start = rest();
        vm.prank(THIEF);
        vault.requestExit();
        settle(take(thief, EACH));
        vm.warp(start + 3 days);
        try vault.freeze(thief) {
            vault.escape(thief);
        } catch {}
        so("four limits at most after three days", usdc.balanceOf(THIEF) <= 4 * (3 * DEPOSIT + LEAST) / 5);
    }

    /// The guardian ends the vault as planned, a second after a batch of stolen keys.
    function test_a_move_does_not_make_a_fresh_batch_payable() external {
        uint32 thief = give(THIEF, LEAST);
        announce(address(deploy(2, signers)));
        vm.warp(START + 14 days);
        settle(take(thief, EACH));
        vm.warp(START + 14 days + 1);
        vm.prank(GUARDIAN);
        try more.beginMove() {} catch {}
        vm.prank(THIEF);
        try vault.escape(thief) {} catch {}
        same("paid to the thief after a second", usdc.balanceOf(THIEF), 0);
    }

    /// The guardian alone should not be able to end the vault. A move was called off; its signatures are public.
    function test_the_guardian_cannot_revive_a_cancelled_move() external {
        address next = address(deploy(2, signers));
        bytes memory signatures = announce(next);
        vm.prank(GUARDIAN);
        more.withdrawMove();
        vm.prank(GUARDIAN);
        try more.announceMove(next, START + 30 days, signatures) {} catch {}
        vm.warp(START + 14 days);
        vm.prank(GUARDIAN);
        try more.beginMove() {} catch {}
        same("frozen at", vault.frozenAt(), 0);
    }

    /// A freeze pays cancelled withdrawals to the thief. So each must be returned before, which must not cost more than
    /// it has cost the thief to queue it.
    function test_stolen_withdrawals_are_harmless_for_less_gas_than_they_cost() external {
        bytes memory rows;
        for (uint32 account = C + 1; account <= C + 100; ++account) {
            give(address(uint160(0x100000 + account)), LEAST);
            rows = bytes.concat(rows, Payload.amount(account, LEAST / 2));
        }
        bytes memory payload = bytes.concat(new bytes(10), Payload.list(100, rows));
        Batches.Header memory h = header();
        bytes memory signatures = quorum(vault.batchDigest(h, payload));
        vault.settle(h, payload, signatures);
        uint256 thiefs = vm.lastCallGas().total;
        vm.prank(GUARDIAN);
        vault.pause(3 days);
        vm.prank(GUARDIAN);
        more.cancelWithdrawals(0);
        uint256 operators = 0;
        for (uint64 id = 1; id <= 100; ++id) {
            vault.returnWithdrawal(id);
            operators += vm.lastCallGas().total;
        }
        if (operators > thiefs) same("gas of the operators, and of the thief", operators, thiefs);
    }

    function announce(address to) private returns (bytes memory signatures) {
        signatures = quorum(more.moveDigest(to, START + 30 days));
        vm.prank(GUARDIAN);
        more.announceMove(to, START + 30 days, signatures);
    }
}
