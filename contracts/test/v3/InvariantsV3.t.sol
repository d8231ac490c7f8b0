// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Ledger} from "../../src/Ledger.sol";
import {AdversaryV3} from "./AdversaryV3.sol";

/// What holds whatever anybody does; and at the end of every run, that everybody gets out with exactly what is theirs.
/// forge-config: default.invariant.fail-on-revert = true
contract InvariantsV3Test is AdversaryV3 {
    struct Target {
        address addr;
        bytes4[] selectors;
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(this);
    }

    function targetSelectors() external view returns (Target[] memory targets) {
        bytes4[10] memory steps = [
            this.deposit.selector,
            this.tradeLots.selector,
            this.withdrawCash.selector,
            this.askToLeave.selector,
            this.claimOne.selector,
            this.returnOne.selector,
            this.pauseAndCancel.selector,
            this.passTime.selector,
            this.forge.selector,
            this.stealAndUndo.selector
        ];
        targets = new Target[](1);
        targets[0] = Target(address(this), abi.decode(abi.encode(32, steps.length, steps), (bytes4[])));
    }

    function invariant_the_vault_holds_what_the_exchange_owes() external view {
        Ledger.Totals memory sums = main.totals();
        same("balance", usdc.balanceOf(address(main)), uint256(sums.cash) + sums.pending);
        (uint256 owed, uint256 waiting) = (locked, 0);
        for (uint32 account = A; account <= T; ++account) {
            same("credits", main.creditsOf(account), credits[account]);
            owed += uint256(cash[account]);
            waiting += withdrawn[account] - usdc.balanceOf(ownerOf(account));
        }
        same("cash and collateral", sums.cash, owed);
        same("pending", sums.pending, waiting);
        uint256 available = main.available();
        so("a fifth at most", available <= LEAST_CAP || available <= usdc.balanceOf(address(main)) / 5);
    }

    /// The exchange is gone. In about half of the runs, its signers still give the market a result, which
    /// counts whether or not somebody makes it final.
    function afterInvariant() external {
        if (!main.isLeaving(C)) exit(CAROL);
        wait(3 days);
        more.freeze(C);
        load(marketLeaf());
        int256 price = fallbackPrice % 2 == 0 ? _signResult() : _awaitFallback();
        for (uint64 id = 1; id <= main.withdrawalCount(); ++id) {
            attempt(THIEF, abi.encodeCall(main.claim, (id)));
            returnOne(id, false);
        }
        for (uint32 account = A; account <= T; ++account) {
            load(contents[account]);
            more.redeem(account, 7);
            if (main.cashOf(account) != 0) more.escape(account);
            int256 payout = lots[account] > 0 ? lots[account] * price : -lots[account] * (10_000 - price);
            same(
                "paid", usdc.balanceOf(ownerOf(account)), withdrawn[account] + uint256(cash[account] + payout)
            );
        }
        same("left", usdc.balanceOf(address(main)), 0);
    }

    function _signResult() private returns (int256) {
        (bytes memory prices, uint40 deadline) =
            (abi.encodePacked(uint16(1), uint32(7), uint16(2_500)), uint40(block.timestamp + 14 days));
        more.proposePrices(prices, deadline, quorum(more.pricesDigest(prices, deadline)));
        wait(11 days);
        if (fallbackPrice % 4 == 0) more.settlePrices(prices, deadline);
        else _awaitFallback();
        return 2_500;
    }

    function _awaitFallback() private returns (int256) {
        wait(RESOLVE_BY - START + 30 days);
        more.settleEvenly(7, marketLeaf().markets);
        return int256(uint256(fallbackPrice));
    }
}
