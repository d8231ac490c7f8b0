// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BatchReader} from "../BatchReader.sol";
import {Loading} from "./Loading.sol";

/// @title LatePricesV3: what open markets come to after a freeze
/// @notice A frozen vault takes no batch. A quorum still proposes prices, which are final after three days, so that new
/// keys can be installed first if the old ones are stolen: each set of keys speaks for itself alone. A market that gets
/// no price from them is settled at the fallback price in its pool's leaf.
abstract contract LatePricesV3 is Loading {
    /// @notice When prices were proposed, and by which set of keys.
    struct Proposal {
        uint40 proposedAt;
        uint32 keySet;
    }

    /// @notice The price that was proposed last for a market, when, and by which set of keys.
    struct LatestPrice {
        uint16 price;
        uint40 proposedAt;
        uint32 keySet;
    }

    /// @notice A list of prices, as a quorum has signed it.
    struct SignedPrices {
        bytes prices;
        uint40 deadline;
    }

    uint256 public constant PRICES_DELAY = 3 days;

    /// @notice How long after its date, the freeze and a veto an open market can be settled at its fallback price.
    uint256 public constant EVEN_DELAY = 30 days;
    bytes32 public constant PRICES_TYPEHASH = keccak256("Prices(bytes32 payloadHash,uint40 deadline)");

    uint256 private constant _PRICE_SIZE = 6;

    /// @notice Prices that were proposed after the freeze, by what was signed.
    mapping(bytes32 digest => Proposal) public pricesProposed;

    /// @notice What was proposed until then is void; 0: the guardian has vetoed nothing.
    uint40 public pricesVetoedAt;

    /// @notice The set of keys whose prices the guardian has vetoed last.
    uint32 public pricesVetoedSet;

    /// @dev A veto and new keys void all earlier proposals. So if a market's latest price is void, it has no valid one.
    mapping(uint256 market => LatestPrice) private _latestPrices;

    /// @notice How many lists of prices were proposed.
    uint256 public proposalCount;

    /// @notice Those lists, numbered from 0. They are stored, because the node of an owner's wallet may show no events.
    mapping(uint256 number => SignedPrices) public proposals;

    event PricesProposed(bytes32 indexed digest, bytes prices, uint40 deadline, uint40 readyAt);
    event PricesVetoed(uint32 indexed keySet);

    error AlreadyProposed();
    error NoPrices();
    error AlreadyVetoed();
    error BadMarkets();
    error BadPrices();

    /// @notice Once frozen, propose prices that a quorum has signed: u16 markets { u32 market, u16 price }, ascending.
    /// They never expire, and come before the fallback prices of these markets.
    /// @param deadline By when their delay must have ended, in seconds.
    function proposePrices(bytes calldata prices, uint40 deadline, bytes calldata signatures)
        external
        whenFrozen
    {
        uint256 readyAt = block.timestamp + PRICES_DELAY;
        if (readyAt > deadline) revert Expired();
        bytes32 digest = pricesDigest(prices, deadline);
        _checkQuorum(digest, signatures);
        if (pricesProposed[digest].proposedAt != 0) revert AlreadyProposed();
        pricesProposed[digest] = Proposal(uint40(block.timestamp), keySet);
        SignedPrices storage stored;
        unchecked {
            stored = proposals[proposalCount++];
        }
        stored.prices = prices;
        stored.deadline = deadline;
        uint256 last = 0;
        for ((uint256 offset, uint256 end) = _entries(prices); offset != end;) {
            uint256 market;
            uint256 price;
            (market, offset) = BatchReader.u32(offset);
            (price, offset) = BatchReader.u16(offset);
            if (market <= last) revert BadMarket(market);
            last = market;
            _latestPrices[market] = LatestPrice(uint16(price), uint40(block.timestamp), keySet);
        }
        emit PricesProposed(digest, prices, deadline, uint40(readyAt));
    }

    /// @notice Refuse all prices that wait. The guardian may do so once for each set of keys: that is time enough to
    /// install others, and a guardian alone cannot have markets settled at their fallback prices.
    function vetoPrices() external onlyGuardian whenFrozen {
        if (pricesVetoedSet == keySet) revert AlreadyVetoed();
        pricesVetoedSet = keySet;
        pricesVetoedAt = uint40(block.timestamp);
        emit PricesVetoed(keySet);
    }

    /// @notice Make proposed prices final, once their time has come. Anybody may, also after the deadline, so that an
    /// owner who comes late does not lose a result. A market that is settled already keeps its price. One whose pool is
    /// not loaded is left for a later call, so that owners need only their own proofs. A price that a later list has
    /// corrected is passed over, so that no caller can choose between the two.
    function settlePrices(bytes calldata prices, uint40 deadline) external whenFrozen {
        Proposal storage proposal = pricesProposed[pricesDigest(prices, deadline)];
        if (!_counts(proposal.proposedAt, proposal.keySet)) revert NoPrices();
        for ((uint256 offset, uint256 end) = _entries(prices); offset != end;) {
            uint256 market;
            uint256 price;
            (market, offset) = BatchReader.u32(offset);
            (price, offset) = BatchReader.u16(offset);
            Market storage known = _markets[market];
            if (known.pool == 0 || known.settled) continue;
            if (_latestPrices[market].price == price) _settle(market, price);
        }
    }

    /// @notice Once frozen and long after its date, settle what is open of a pool. Signed prices come first, also if nobody
    /// has made them final, and the call is refused during their delay. The other markets get their fallback prices. A
    /// single market without one gets one half. The open markets of an exclusive event divide what is left of 1 USDC by
    /// their weights, with remaining units to the first.
    /// @dev The name is that of earlier revisions, whose leaves have no fallback prices.
    /// @param poolId The pool.
    /// @param marketIds All its markets in order.
    function settleEvenly(uint32 poolId, uint32[] calldata marketIds) external whenFrozen {
        Pool storage pool = _pools[poolId];
        uint256 since = pool.resolveBy > frozenAt ? pool.resolveBy : frozenAt;
        if (pricesVetoedAt > since) since = pricesVetoedAt;
        if (block.timestamp < since + EVEN_DELAY) revert TooEarly();
        // A pool that is not loaded has no markets, so none is open.
        if (marketIds.length != pool.count || pool.settled == pool.count) revert BadMarkets();
        (uint256 known, uint256 unknown) = _takeSignedPrices(pool, poolId, marketIds);
        if (pool.count == 1) return _settle(poolId, unknown == 0 ? known : PRICE_SCALE / 2);
        // Prices and counts have 16 bits, so nothing overflows. No price is more than is left, and no weight more than
        // the sum of the remaining ones.
        unchecked {
            uint256 left = PRICE_SCALE - pool.priceSum;
            // Markets without a fallback price take nothing from the others. They share only what those leave, because one
            // outcome that has traded at 0.10 would otherwise be paid as the winner.
            uint256 spare = left > known ? left - known : 0;
            uint256 scale = unknown == 0 ? 1 : unknown;
            uint256 weights = known * scale + spare * unknown;
            bool isEven = weights == 0;
            if (isEven) weights = pool.count - pool.settled;
            for (uint256 i = 0; i < marketIds.length; ++i) {
                Market storage market = _markets[marketIds[i]];
                if (market.settled) continue;
                uint256 weight = market.price == _NO_FALLBACK ? spare : market.price * scale;
                if (isEven) weight = 1;
                uint256 price = weight == 0 ? 0 : (left * weight + weights - 1) / weights; // rounds up
                left -= price;
                weights -= weight;
                _settle(marketIds[i], price);
            }
        }
    }

    /// @notice Return what a quorum signs to propose prices after a freeze.
    function pricesDigest(bytes calldata prices, uint40 deadline) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(PRICES_TYPEHASH, keccak256(prices), deadline)));
    }

    /// @dev Check that these are a pool's markets, and give the open ones their latest signed prices. A price that is more
    /// than the pool has left is passed over, so that a wrong list locks no collateral. One market always stays open for
    /// the caller to settle, because an event's last outcome must get exactly what is left.
    /// Returns the sum of the prices of the markets that stay open, and how many of them have none.
    function _takeSignedPrices(Pool storage pool, uint32 poolId, uint32[] calldata marketIds)
        private
        returns (uint256 known, uint256 unknown)
    {
        // Prices and counts have 16 bits, so nothing overflows.
        unchecked {
            for (uint256 i = 0; i < marketIds.length; ++i) {
                uint256 id = marketIds[i];
                Market storage market = _markets[id];
                if (market.pool != poolId || market.ordinal != i) revert BadMarkets();
                if (market.settled) continue;
                LatestPrice storage signed = _latestPrices[id];
                if (_counts(signed.proposedAt, signed.keySet) && signed.price <= PRICE_SCALE - pool.priceSum)
                {
                    if (pool.count - pool.settled > 1) {
                        _settle(id, signed.price);
                        continue;
                    }
                    market.price = signed.price;
                }
                if (market.price == _NO_FALLBACK) ++unknown;
                else known += market.price;
            }
        }
    }

    /// @dev Whether a proposal exists and is not void. Reverts while that is still undecided: during its delay, and
    /// while the guardian replaces stolen keys.
    function _counts(uint256 proposedAt, uint256 signedBy) private view returns (bool) {
        if (proposedAt <= pricesVetoedAt || signedBy != keySet) return false;
        _checkKeysNotChanging();
        unchecked {
            if (block.timestamp < proposedAt + PRICES_DELAY) revert TooEarly();
        }
        return true;
    }

    /// @dev Where the entries of a list of prices begin and end in the calldata.
    function _entries(bytes calldata prices) private pure returns (uint256 offset, uint256 end) {
        assembly ("memory-safe") {
            offset := prices.offset
        }
        end = offset + prices.length;
        uint256 count;
        (count, offset) = BatchReader.u16(offset);
        if (offset + count * _PRICE_SIZE != end) revert BadPrices();
    }
}
