// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BatchReader} from "../BatchReader.sol";
import {Loading} from "./Loading.sol";

/// @title LatePricesV3: what open markets come to after a freeze
/// @notice A frozen vault takes no batch. A quorum still proposes prices, which are final after three days, so that new
/// keys can be installed first if the old ones are stolen: each set of keys speaks for itself alone.
abstract contract LatePricesV3 is Loading {
    /// @notice When prices were proposed, and by which set of keys.
    struct Proposal {
        uint40 proposedAt;
        uint32 keySet;
    }

    uint256 public constant PRICES_DELAY = 3 days;

    /// @notice How long after its date, the freeze and a veto an open market can be settled evenly.
    uint256 public constant EVEN_DELAY = 30 days;
    bytes32 public constant PRICES_TYPEHASH = keccak256("Prices(bytes32 payloadHash,uint40 deadline)");

    uint256 private constant _PRICE_SIZE = 6;

    /// @notice Prices that were proposed after the freeze, by what was signed.
    mapping(bytes32 digest => Proposal) public pricesProposed;

    /// @notice What was proposed until then is void; 0: the guardian has vetoed nothing.
    uint40 public pricesVetoedAt;

    /// @notice The set of keys whose prices the guardian has vetoed last.
    uint32 public pricesVetoedSet;

    /// @dev Until when a proposed price keeps a market from being settled evenly.
    mapping(uint256 market => uint256 time) private _priceWaitsUntil;

    event PricesProposed(bytes32 indexed digest, bytes prices, uint40 deadline, uint40 readyAt);
    event PricesVetoed(uint32 indexed keySet);

    error AlreadyProposed();
    error NoPrices();
    error AlreadyVetoed();
    error BadMarkets();
    error BadPrices();

    /// @notice Once frozen, propose prices that a quorum has signed: u16 markets { u32 market, u16 price }, ascending.
    /// These markets are not settled evenly until the deadline, for 30 days at most: a list that can never become final
    /// must not lock their collateral for ever.
    /// @param deadline Until when the quorum wants them to become final, in seconds.
    function proposePrices(bytes calldata prices, uint40 deadline, bytes calldata signatures)
        external
        whenFrozen
    {
        if (block.timestamp > deadline) revert Expired();
        bytes32 digest = pricesDigest(prices, deadline);
        _checkQuorum(digest, signatures);
        if (pricesProposed[digest].proposedAt != 0) revert AlreadyProposed();
        pricesProposed[digest] = Proposal(uint40(block.timestamp), keySet);
        uint256 until = block.timestamp + EVEN_DELAY;
        if (deadline < until) until = deadline;
        for ((uint256 offset, uint256 end) = _entries(prices); offset != end; offset += _PRICE_SIZE) {
            (uint256 market,) = BatchReader.u32(offset);
            if (_priceWaitsUntil[market] < until) _priceWaitsUntil[market] = until;
        }
        emit PricesProposed(digest, prices, deadline, uint40(block.timestamp + PRICES_DELAY));
    }

    /// @notice Refuse all prices that wait. The guardian may do so once for each set of keys: that is time enough to
    /// install others, and a guardian alone cannot have markets settled evenly.
    function vetoPrices() external onlyGuardian whenFrozen {
        if (pricesVetoedSet == keySet) revert AlreadyVetoed();
        pricesVetoedSet = keySet;
        pricesVetoedAt = uint40(block.timestamp);
        emit PricesVetoed(keySet);
    }

    /// @notice Make proposed prices final, once their time has come and their pools are loaded. Anybody may. A market
    /// that is settled already keeps its price.
    function settlePrices(bytes calldata prices, uint40 deadline) external whenFrozen {
        _checkKeysNotChanging();
        Proposal memory proposal = pricesProposed[pricesDigest(prices, deadline)];
        if (proposal.proposedAt <= pricesVetoedAt || proposal.keySet != keySet) revert NoPrices();
        if (block.timestamp < proposal.proposedAt + PRICES_DELAY) revert TooEarly();
        if (block.timestamp > deadline) revert Expired();
        uint256 last = 0;
        for ((uint256 offset, uint256 end) = _entries(prices); offset != end;) {
            uint256 market;
            uint256 price;
            (market, offset) = BatchReader.u32(offset);
            (price, offset) = BatchReader.u16(offset);
            if (market <= last) revert BadMarket(market);
            last = market;
            if (!_markets[market].settled) _settle(market, price);
        }
    }

    /// @notice Once frozen and long after its date, settle what is open of a pool evenly, as a void is: one half for a
    /// single market; else what is left of 1 USDC, in equal shares, with remaining units to the first. Not while a
    /// proposed price waits for one of its open markets.
    /// @param poolId The pool.
    /// @param marketIds All its markets in order.
    function settleEvenly(uint32 poolId, uint32[] calldata marketIds) external whenFrozen {
        Pool memory pool = _pools[poolId];
        uint256 since = pool.resolveBy > frozenAt ? pool.resolveBy : frozenAt;
        if (pricesVetoedAt > since) since = pricesVetoedAt;
        if (block.timestamp < since + EVEN_DELAY) revert TooEarly();
        if (pool.count == 0 || marketIds.length != pool.count || pool.settled == pool.count) {
            revert BadMarkets();
        }
        uint256 open = uint256(pool.count) - pool.settled;
        uint256 left = pool.count == 1 ? PRICE_SCALE / 2 : PRICE_SCALE - pool.priceSum;
        uint256 extra = left % open;
        for (uint256 i = 0; i < marketIds.length; ++i) {
            Market memory market = _markets[marketIds[i]];
            if (market.pool != poolId || market.ordinal != i) revert BadMarkets();
            if (market.settled) continue;
            if (block.timestamp <= _priceWaitsUntil[marketIds[i]]) revert TooEarly();
            _settle(marketIds[i], left / open + (extra == 0 ? 0 : 1));
            if (extra != 0) --extra;
        }
    }

    /// @notice Return what a quorum signs to propose prices after a freeze.
    function pricesDigest(bytes calldata prices, uint40 deadline) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(PRICES_TYPEHASH, keccak256(prices), deadline)));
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
