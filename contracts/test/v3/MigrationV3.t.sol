// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../../src/Guardian.sol";
import {ExitsV3} from "../../src/v3/ExitsV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {VaultV3} from "../../src/v3/VaultV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

contract MigrationV3Test is FixtureV3 {
    bytes private _alice;
    VaultV3 internal _to;

    function setUp() public override {
        super.setUp();
        _alice = add(cashLeaf(A, -5));
        batch("");
        _to = deployV3(10 minutes);
        announce(address(_to));
    }

    function test_loaded_cash_moves_without_a_limit() external {
        wait(14 days);
        batch("");
        so("begun", _begin(GUARDIAN) == 0);
        refused(VaultStateV3.NotLoaded.selector);
        more.move(A);
        load(_alice);
        refused(ExitsV3.NotOwner.selector);
        more.escape(A);
        more.move(A);
        same("credits", _to.creditsOf(_to.accountOf(ALICE)), EACH - 5);
    }

    function test_only_the_guardian_begins_and_only_after_14_days() external {
        wait(14 days - 1);
        so("too early", _begin(GUARDIAN) == VaultStateV3.TooEarly.selector);
        wait(1);
        so("not the guardian", _begin(THIEF) == Guardian.NotGuardian.selector);
        wait(16 days + 1);
        so("too late", _begin(GUARDIAN) == VaultStateV3.Expired.selector);
    }

    function test_no_move_begins_while_keys_count_as_stolen() external {
        wait(14 days);
        propose(GUARDIAN, 1);
        so("refused", _begin(GUARDIAN) == VaultStateV3.KeysChanging.selector);
    }

    function _begin(address sender) private returns (bytes4) {
        return attempt(sender, abi.encodeCall(more.beginMove, (main.lastBatch())));
    }
}
