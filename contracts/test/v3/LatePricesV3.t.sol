// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Pools} from "../../src/Pools.sol";
import {LatePricesV3} from "../../src/v3/LatePricesV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// Operators have 30 days after a freeze to give the vault its prices. A proposal of the last three of these days must not
/// lose to an even split, and one split market must not spoil the prices of all others.
contract LatePricesV3Test is FixtureV3 {
    bytes private constant BOTH_YES =
        abi.encodePacked(uint16(2), uint32(7), uint16(10_000), uint32(8), uint16(10_000));
    bytes private constant SEVEN_NO = abi.encodePacked(uint16(1), uint32(7), uint16(0));
    uint40 private constant NEVER = type(uint40).max;

    /// Markets 7 and 9 have closed before the freeze, and market 8 closes much later. It is day 28 after the freeze.
    function setUp() public override {
        super.setUp();
        PoolLeaf[3] memory pools = [poolOf(7, 1, 1e6), poolOf(8, 1, 1e6), poolOf(9, 1, 1e6)];
        pools[0].resolveBy = pools[2].resolveBy = START;
        for (uint256 i = 0; i < pools.length; ++i) {
            add(pools[i]);
        }
        batch("");
        freeze();
        for (uint256 i = 0; i < pools.length; ++i) {
            load(pools[i]);
        }
        wait(28 days);
    }

    function test_a_price_that_was_proposed_within_30_days_becomes_final() external {
        uint40 deadline = _propose(BOTH_YES, _in(14 days));
        wait(2 days);
        so("waits", _split(7) == VaultStateV3.TooEarly.selector);
        wait(1 days - 1);
        so("waits for the whole delay", _split(7) == VaultStateV3.TooEarly.selector);
        wait(1);
        more.settlePrices(BOTH_YES, deadline);
        same("price of market 7", uint256(more.markets(7).price), 10_000);
    }

    function test_an_even_split_of_one_market_does_not_spoil_the_other_prices() external {
        wait(2 days);
        so("split", _split(7) == 0);
        uint40 deadline = _propose(BOTH_YES, _in(14 days));
        wait(3 days);
        more.settlePrices(BOTH_YES, deadline);
        same("price of market 7", uint256(more.markets(7).price), 5_000);
        same("price of market 8", uint256(more.markets(8).price), 10_000);
    }

    function test_prices_delay_no_split_of_other_markets() external {
        _propose(BOTH_YES, _in(14 days));
        wait(2 days);
        so("split", _split(9) == 0);
    }

    function test_a_loser_cannot_overrule_a_result_that_nobody_has_made_final(uint32 late) external {
        _propose(SEVEN_NO, _in(14 days));
        wait(3 days + uint256(late));
        _splitsAt(7, 0);
    }

    function test_a_split_waits_for_a_correction_and_takes_it() external {
        _propose(SEVEN_NO, NEVER);
        wait(3 days);
        _propose(BOTH_YES, NEVER);
        so("waits", _split(7) == VaultStateV3.TooEarly.selector);
        wait(3 days);
        _splitsAt(7, 10_000);
    }

    function test_a_corrected_price_never_becomes_final() external {
        _propose(SEVEN_NO, NEVER);
        wait(1 days);
        _propose(BOTH_YES, NEVER);
        wait(2 days);
        more.settlePrices(SEVEN_NO, NEVER);
        wait(1 days);
        more.settlePrices(SEVEN_NO, NEVER);
        more.settlePrices(BOTH_YES, NEVER);
        same("price of market 7", uint256(more.markets(7).price), 10_000);
    }

    function test_a_price_that_can_never_be_paid_locks_no_market_and_spoils_no_other() external {
        bytes memory prices = abi.encodePacked(uint16(2), uint32(7), uint16(10_001), uint32(9), uint16(0));
        _propose(prices, NEVER);
        wait(3 days);
        refused(Pools.BadPrice.selector);
        more.settlePrices(prices, NEVER);
        _splitsAt(7, 5_000);
        _splitsAt(9, 0);
    }

    function test_a_split_takes_no_vetoed_price() external {
        _propose(SEVEN_NO, NEVER);
        vm.prank(GUARDIAN);
        more.vetoPrices();
        wait(30 days);
        _splitsAt(7, 5_000);
    }

    function test_a_split_takes_no_price_of_stolen_keys() external {
        _propose(SEVEN_NO, NEVER);
        wait(3 days - 1);
        propose(GUARDIAN, 1);
        wait(1 days);
        so("waits", _split(7) == VaultStateV3.KeysChanging.selector);
        main.rotate();
        _splitsAt(7, 5_000);
    }

    function test_a_veto_voids_all_prices_that_wait_and_no_later_ones() external {
        _propose(BOTH_YES, NEVER);
        wait(3 days);
        _propose(SEVEN_NO, NEVER);
        vm.prank(GUARDIAN);
        more.vetoPrices();
        wait(1);
        uint40 later = _propose(SEVEN_NO, _in(14 days));
        wait(3 days);
        refused(LatePricesV3.NoPrices.selector);
        more.settlePrices(BOTH_YES, NEVER);
        refused(LatePricesV3.NoPrices.selector);
        more.settlePrices(SEVEN_NO, NEVER);
        more.settlePrices(SEVEN_NO, later);
        so("only market 7", more.markets(7).settled && !more.markets(8).settled);
    }

    function test_a_result_can_be_made_final_after_its_deadline() external {
        uint40 deadline = _propose(SEVEN_NO, _in(3 days));
        wait(400 days);
        more.settlePrices(SEVEN_NO, deadline);
        so("settled", more.markets(7).settled);
    }

    function test_prices_whose_delay_would_end_after_their_deadline_are_refused() external {
        uint40 deadline = _in(3 days - 1);
        bytes memory signatures = quorum(more.pricesDigest(SEVEN_NO, deadline));
        refused(VaultStateV3.Expired.selector);
        more.proposePrices(SEVEN_NO, deadline, signatures);
    }

    function test_a_market_that_is_not_loaded_does_not_spoil_the_other_prices() external {
        bytes memory prices = abi.encodePacked(uint16(2), uint32(6), uint16(1), uint32(7), uint16(2));
        _propose(prices, NEVER);
        wait(3 days);
        more.settlePrices(prices, NEVER);
        so("only market 7", more.markets(7).settled && !more.markets(6).settled);
    }

    function test_the_vault_lists_all_proposals() external {
        _propose(BOTH_YES, NEVER);
        uint40 deadline = _propose(SEVEN_NO, _in(14 days));
        same("count", more.proposalCount(), 2);
        (bytes memory prices, uint40 stored) = more.proposals(0);
        so("the first", keccak256(prices) == keccak256(BOTH_YES) && stored == NEVER);
        (prices, stored) = more.proposals(1);
        so("the second", keccak256(prices) == keccak256(SEVEN_NO) && stored == deadline);
    }

    function test_malformed_lists_are_refused() external {
        bytes[3] memory lists = [bytes(""), bytes.concat(SEVEN_NO, hex"00"), abi.encodePacked(uint16(1))];
        for (uint256 i = 0; i < lists.length; ++i) {
            bytes memory signatures = quorum(more.pricesDigest(lists[i], NEVER));
            refused(LatePricesV3.BadPrices.selector);
            more.proposePrices(lists[i], NEVER, signatures);
        }
        bytes memory twice = abi.encodePacked(uint16(2), uint32(7), uint16(0), uint32(7), uint16(1));
        bytes memory signed = quorum(more.pricesDigest(twice, NEVER));
        refused(Pools.BadMarket.selector);
        more.proposePrices(twice, NEVER, signed);
    }

    function _in(uint256 time) private view returns (uint40) {
        return uint40(block.timestamp + time);
    }

    function _propose(bytes memory prices, uint40 deadline) private returns (uint40) {
        more.proposePrices(prices, deadline, quorum(more.pricesDigest(prices, deadline)));
        return deadline;
    }

    function _splitsAt(uint32 market, uint256 price) private {
        so("split", _split(market) == 0);
        same("price", uint256(more.markets(market).price), price);
    }

    function _split(uint32 market) private returns (bytes4) {
        return attempt(BOB, abi.encodeCall(more.settleEvenly, (market, poolOf(market, 1, 0).markets)));
    }
}
