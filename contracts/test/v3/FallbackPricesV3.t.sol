// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// A market that gets no result after a freeze pays the fallback price in its pool's leaf.
contract FallbackPricesV3Test is FixtureV3 {
    uint32 private constant FIRST = 7;

    function test_a_holder_gets_the_fallback_price() external {
        bytes memory alice = add(bytes.concat(cashLeaf(A, -980_000), pair(FIRST, 100)));
        PoolLeaf memory pool = _frozen(abi.encode(FALLBACK + 9_800));
        load(alice);
        so("open", !more.markets(FIRST).settled);
        refused(VaultStateV3.TooEarly.selector);
        more.settleEvenly(FIRST, pool.markets);
        vm.warp(RESOLVE_BY + 30 days);
        more.settleEvenly(FIRST, pool.markets);
        more.redeem(A, FIRST);
        same("Alice", more.escape(A), DEPOSIT);
    }

    /// The signers propose a result on the first day, and leave. The loser comes before the winner does.
    function test_a_signed_result_comes_before_the_fallback_price() external {
        PoolLeaf memory pool = poolOf(FIRST, 1, 1e6);
        pool.prices[0] = FALLBACK + 9_800;
        add(pool);
        batch("");
        freeze();
        _propose(abi.encodePacked(uint16(1), FIRST, uint16(0)));
        load(pool);
        _pays(pool, abi.encode(0));
    }

    function test_the_other_outcomes_share_what_a_signed_result_leaves() external {
        PoolLeaf memory pool = _frozen(abi.encode(FALLBACK + 1_000, FALLBACK + 6_000, FALLBACK + 3_000));
        _propose(abi.encodePacked(uint16(1), FIRST + 1, uint16(0)));
        _pays(pool, abi.encode(2_500, 0, 7_500));
    }

    function test_a_signed_winner_takes_all() external {
        PoolLeaf memory pool = _frozen(abi.encode(FALLBACK + 9_000, OPEN, FALLBACK));
        _propose(abi.encodePacked(uint16(1), FIRST + 2, uint16(10_000)));
        _pays(pool, abi.encode(0, 0, 10_000));
    }

    /// Whatever a quorum signs, the pool is not locked, and pays exactly its collateral.
    function test_any_signed_prices_of_an_event_settle_at_one_usdc(uint16[4] memory numbers) external {
        PoolLeaf memory pool = _frozen(abi.encode(FALLBACK + 5_000, OPEN, 1_000, FALLBACK));
        for (uint32 i = 0; i < numbers.length; ++i) {
            if (numbers[i] % 4 == 0) continue;
            _propose(abi.encodePacked(uint16(1), FIRST + i, numbers[i] % 11_000));
        }
        vm.warp(RESOLVE_BY + 30 days);
        more.settleEvenly(FIRST, pool.markets);
        same("settled", uint256(more.pools(FIRST).settled), numbers.length);
        same("sum", uint256(more.pools(FIRST).priceSum), 10_000);
    }

    function test_a_list_that_does_not_add_up_counts_as_far_as_it_fits() external {
        PoolLeaf memory pool = _frozen(abi.encode(FALLBACK, FALLBACK + 1_000, FALLBACK + 3_000));
        _propose(abi.encodePacked(uint16(2), FIRST, uint16(6_000), FIRST + 1, uint16(6_000)));
        _pays(pool, abi.encode(6_000, 1_000, 3_000));
    }

    function test_the_last_outcome_gets_what_a_list_leaves() external {
        PoolLeaf memory pool = _frozen(abi.encode(OPEN, OPEN));
        _propose(abi.encodePacked(uint16(2), FIRST, uint16(1_000), FIRST + 1, uint16(0)));
        _pays(pool, abi.encode(1_000, 9_000));
    }

    function test_a_fallback_price_may_be_zero() external {
        _settles(abi.encode(FALLBACK), abi.encode(0));
    }

    function test_a_fallback_price_may_be_one() external {
        _settles(abi.encode(FALLBACK + 10_000), abi.encode(10_000));
    }

    function test_a_market_without_a_fallback_price_pays_one_half() external {
        _settles(abi.encode(OPEN), abi.encode(5_000));
    }

    function test_outcomes_are_scaled_to_what_settled_ones_have_left() external {
        _settles(abi.encode(FALLBACK + 1_000, 2_000, FALLBACK + 3_000), abi.encode(2_000, 2_000, 6_000));
    }

    function test_outcomes_without_a_price_take_nothing_from_the_others() external {
        _settles(
            abi.encode(OPEN, FALLBACK + 7_200, FALLBACK + 3_000, FALLBACK), abi.encode(0, 7_059, 2_941, 0)
        );
    }

    function test_a_lone_long_shot_is_not_paid_as_the_winner() external {
        _settles(abi.encode(OPEN, FALLBACK + 1_000, OPEN, FALLBACK), abi.encode(4_500, 1_000, 4_500, 0));
    }

    function test_outcomes_that_all_weigh_nothing_share_equally() external {
        _settles(abi.encode(FALLBACK, 0, FALLBACK, FALLBACK), abi.encode(3_334, 0, 3_333, 3_333));
    }

    /// Then a pool pays exactly its collateral, and no leaf can lock it for ever.
    function test_any_leaf_of_an_event_settles_at_one_usdc(uint16[6] memory numbers, uint256 settled)
        external
    {
        for (uint256 i = 1; i < numbers.length; ++i) {
            numbers[i] = numbers[i] % 3 == 0
                ? FALLBACK + numbers[i] % 5
                : uint16(within(numbers[i], 10_001, 40_000));
        }
        numbers[0] = uint16(within(settled, 0, 10_000));
        PoolLeaf memory pool = _frozen(abi.encode(numbers));
        vm.warp(RESOLVE_BY + 30 days);
        more.settleEvenly(FIRST, pool.markets);
        same("settled", uint256(more.pools(FIRST).settled), numbers.length);
        same("sum", uint256(more.pools(FIRST).priceSum), 10_000);
    }

    function _settles(bytes memory inLeaf, bytes memory paid) private {
        _pays(_frozen(inLeaf), paid);
    }

    function _propose(bytes memory prices) private {
        uint40 deadline = uint40(block.timestamp + 14 days);
        more.proposePrices(prices, deadline, quorum(more.pricesDigest(prices, deadline)));
    }

    function _pays(PoolLeaf memory pool, bytes memory paid) private {
        vm.warp(RESOLVE_BY + 30 days);
        more.settleEvenly(FIRST, pool.markets);
        uint16[] memory prices = _list(paid);
        for (uint256 i = 0; i < prices.length; ++i) {
            so("settled", more.markets(pool.markets[i]).settled);
            same("price", uint256(more.markets(pool.markets[i]).price), prices[i]);
        }
    }

    /// Freeze the vault with one pool, and load it.
    function _frozen(bytes memory prices) private returns (PoolLeaf memory pool) {
        pool = poolOf(FIRST, uint32(prices.length / 32), 1e6);
        pool.prices = _list(prices);
        add(pool);
        batch("");
        freeze();
        load(pool);
    }

    function _list(bytes memory words) private pure returns (uint16[] memory) {
        return abi.decode(bytes.concat(abi.encode(32, words.length / 32), words), (uint16[]));
    }
}
