// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// Each call is a transaction of its own, so the figures include 21,000 gas and the calldata.
/// forge-config: default.isolate = true
contract GasV3Test is FixtureV3 {
    /// Beside the 21,000 of every transaction.
    function test_a_chunk_costs_at_most_25_gas_a_byte() external {
        bytes32[] memory words = new bytes32[](2_812);
        for (uint256 i = 0; i < words.length; ++i) {
            words[i] = keccak256(abi.encode(i));
        }
        main.publish(abi.encodePacked(words, bytes16(words[0])));
        so("25 a byte", _note("publish: 90,000 random bytes") <= 21_000 + 25 * 90_000);
    }

    function test_gas_of_batches() external {
        add(cashLeaf(A, 0));
        bytes memory rows;
        for (uint32 account = T + 1; account <= T + 390; ++account) {
            address owner = address(uint160(0x100000 + account));
            give(owner, LEAST);
            if (account == T + 1) _note("deposit: a new account");
            exit(owner);
            rows = bytes.concat(rows, row(account, LEAST, true));
        }
        _note("requestExit");
        batch("");
        wait(60);
        add(cashLeaf(B, 0));
        batch("");
        _note("batch: no withdrawals");
        batch(rows);
        so("half a transaction", _note("batch: 390 exits") <= 16_000_000);
    }

    /// Four markets of their own, in a tree with 2^20 leaves.
    function test_an_exit_with_four_positions_costs_at_most_1_200_000_gas() external {
        bytes memory content = cashLeaf(A, -4e6);
        PoolLeaf[4] memory pools;
        for (uint32 i = 0; i < 4; ++i) {
            content = bytes.concat(content, pair(7 + i, 100));
            pools[i] = poolOf(7 + i, 1, 1e6);
            pools[i].prices[0] = 10_000;
            add(pools[i]);
        }
        add(content);
        Batches.Header memory h = next();
        for (uint256 i = 0; i < 17; ++i) {
            h.liabilitiesRoot = parent(h.liabilitiesRoot, keccak256(abi.encode(i)));
        }
        send(h, payloadOf(0, ""));
        freeze();
        more.loadAccount(content, _deep(hashOf(content)));
        uint256 sum = _note("loadAccount: four positions");
        for (uint32 i = 0; i < 4; ++i) {
            more.loadPool(1e6, RESOLVE_BY, pools[i].markets, pools[i].prices, _deep(hashOf(pools[i])));
            sum += vm.lastCallGas().total;
            more.redeem(A, 7 + i);
            sum += vm.lastCallGas().total;
        }
        more.escape(A);
        sum += _note("escape");
        vm.snapshotValue("VaultV3", "exit after a freeze: four positions", sum);
        so("1.2 million", sum <= 1_200_000);
    }

    /// Wallets add a fifth to their estimate, and a transaction may have 32 million.
    function test_a_pool_of_1024_markets_is_loaded_in_one_transaction() external {
        PoolLeaf memory pool = poolOf(100, 1_024, 1e6);
        for (uint256 i = 2; i < 1_024; ++i) {
            pool.prices[i] = 0;
        }
        add(pool);
        batch("");
        freeze();
        load(pool);
        so("fits", _note("loadPool: 1,024 markets") * 6 / 5 <= 32_000_000);
    }

    function test_1024_signed_prices_are_taken_in_one_transaction() external {
        PoolLeaf memory pool = add(poolOf(100, 1_024, 1e6));
        bytes memory prices = abi.encodePacked(uint16(1_024));
        for (uint32 i = 0; i < 1_024; ++i) {
            prices = abi.encodePacked(prices, 100 + i, uint16(9));
        }
        batch("");
        freeze();
        load(pool);
        more.proposePrices(prices, RESOLVE_BY, quorum(more.pricesDigest(prices, RESOLVE_BY)));
        vm.warp(RESOLVE_BY + 30 days);
        more.settleEvenly(100, pool.markets);
        so("fits", _note("settleEvenly: 1,024 signed prices") * 6 / 5 <= 32_000_000);
    }

    /// `prices prepare` puts so many into one file.
    function test_500_prices_fit_into_half_a_transaction() external {
        PoolLeaf memory pool = add(poolOf(100, 500, 1e6));
        bytes memory prices = abi.encodePacked(uint16(500));
        for (uint32 i = 0; i < 500; ++i) {
            prices = abi.encodePacked(prices, 100 + i, uint16(20));
        }
        batch("");
        freeze();
        load(pool);
        more.proposePrices(prices, RESOLVE_BY, quorum(more.pricesDigest(prices, RESOLVE_BY)));
        so("proposed", _note("proposePrices: 500 markets") <= 16_000_000);
        wait(3 days);
        more.settlePrices(prices, RESOLVE_BY);
        so("settled", _note("settlePrices: 500 markets of an event") <= 16_000_000);
    }

    function _deep(bytes32 leaf) private view returns (bytes32[] memory proof) {
        bytes32[] memory start = proofOf(leaf);
        proof = new bytes32[](start.length + 17);
        for (uint256 i = 0; i < proof.length; ++i) {
            proof[i] = i < start.length ? start[i] : keccak256(abi.encode(i - start.length));
        }
    }

    function _note(string memory what) private returns (uint256 gas) {
        gas = vm.lastCallGas().total;
        vm.snapshotValue("VaultV3", what, gas);
    }
}
