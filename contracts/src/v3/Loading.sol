// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Ledger} from "../Ledger.sol";
import {Pools} from "../Pools.sol";
import {DailyLimitV3} from "./DailyLimitV3.sol";
import {VaultStateV3} from "./VaultStateV3.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";

/// @title Loading: leaves of the last root become balances
/// @notice After a freeze, anybody can prove an account's or a pool's leaf. Each counts once. No pool pays more than its
/// leaf holds, and all accounts together get no more than the vault holds beside its queued withdrawals.
/// @dev What is hashed has 96 bytes for an account, at least 288 for a pool and 64 for an inner node. So none of them can
/// pass for another. docs/adr/0045 describes the tree.
abstract contract Loading is DailyLimitV3, Pools {
    uint256 private constant _ACCOUNT_LEAF = 1;
    uint256 private constant _POOL_LEAF = 2;
    uint256 private constant _ACCOUNT_SIZE = 4;
    uint256 private constant _PAIR_SIZE = 12;

    /// @dev In a leaf, an open market has this plus its fallback price.
    uint16 private constant _FALLBACK_BASE = 20_000;

    /// @dev Until a market is settled, its `price` is its fallback price, or this if it has none.
    uint16 internal constant _NO_FALLBACK = type(uint16).max;

    /// @notice Whether a leaf was loaded, by its hash.
    mapping(bytes32 leaf => bool) public isLoaded;

    event AccountLoaded(uint32 indexed account, bytes32 leaf);

    error BadProof();
    error BadLeaf();

    /// @notice Load an account's leaf. A second call does nothing.
    /// @param content u32 account, then { u32 market, i64 amount }. Market 0 is cash, less all that the inbox has credited.
    function loadAccount(bytes calldata content, bytes32[] calldata proof) external whenFrozen {
        bytes32 leaf = keccak256(abi.encode(_ACCOUNT_LEAF, keccak256(content), 0));
        if (!_prove(leaf, proof)) return;
        if (content.length % _PAIR_SIZE != _ACCOUNT_SIZE) revert BadLeaf();
        uint32 account = uint32(bytes4(content));
        if (account == 0 || account > accountsInRoot) revert BadLeaf();
        for (uint256 i = _ACCOUNT_SIZE; i < content.length; i += _PAIR_SIZE) {
            uint96 pair = uint96(bytes12(content[i:]));
            uint256 market = pair >> 64;
            if (market == CASH) _isCashLoaded[account] = true;
            _change(market, account, int64(uint64(pair)));
        }
        emit AccountLoaded(account, leaf);
    }

    /// @notice Load a pool's leaf. A second call does nothing.
    /// @param prices One for each market; above 10,000 where it is open: 20,000 plus its fallback price, if it has one.
    function loadPool(
        uint64 locked,
        uint40 resolveBy,
        uint32[] calldata marketIds,
        uint16[] calldata prices,
        bytes32[] calldata proof
    ) external whenFrozen {
        if (!_prove(keccak256(abi.encode(_POOL_LEAF, locked, resolveBy, marketIds, prices)), proof)) return;
        uint256 count = marketIds.length;
        if (count == 0 || count > type(uint16).max || count != prices.length) revert BadLeaf();
        Pool memory pool = _loadMarkets(marketIds, prices);
        uint40 latest = frozenAt + uint40(RESOLVE_WITHIN_MAX);
        pool.locked = locked;
        pool.resolveBy = resolveBy < latest ? resolveBy : latest;
        _pools[marketIds[0]] = pool;
        _totals.cash -= locked;
        _totals.locked += locked;
        emit PoolBegun(marketIds[0], count, pool.resolveBy);
    }

    /// @inheritdoc VaultStateV3
    function cashOf(uint32 account) public view override(Ledger, VaultStateV3) returns (uint64) {
        return VaultStateV3.cashOf(account);
    }

    /// @inheritdoc VaultStateV3
    function positionOf(uint32 account, uint32 market)
        public
        view
        override(Ledger, VaultStateV3)
        returns (int64)
    {
        return VaultStateV3.positionOf(account, market);
    }

    /// @dev One write for each market and no event, so that an event with 1,024 outcomes fits into a transaction.
    function _loadMarkets(uint32[] calldata marketIds, uint16[] calldata prices)
        private
        returns (Pool memory pool)
    {
        uint32 first = marketIds[0];
        for (; pool.count < marketIds.length; ++pool.count) {
            uint32 id = marketIds[pool.count];
            if (id == CASH || _markets[id].pool != 0) revert BadMarket(id);
            uint16 price = prices[pool.count];
            bool isFinal = price <= PRICE_SCALE;
            if (isFinal) {
                ++pool.settled;
                pool.priceSum += price;
                if (pool.priceSum > PRICE_SCALE) revert BadPrice(id, price);
            } else if (price >= _FALLBACK_BASE && price <= _FALLBACK_BASE + PRICE_SCALE) {
                unchecked {
                    price -= _FALLBACK_BASE;
                }
            } else {
                price = _NO_FALLBACK;
            }
            _markets[id] = Market(first, pool.count, price, isFinal);
        }
    }

    /// @dev Returns whether the leaf is new.
    function _prove(bytes32 leaf, bytes32[] calldata proof) private returns (bool isNew) {
        if (!MerkleProof.verifyCalldata(proof, root, leaf)) revert BadProof();
        isNew = !isLoaded[leaf];
        isLoaded[leaf] = true;
    }
}
