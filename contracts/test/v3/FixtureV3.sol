// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {Vault} from "../../src/Vault.sol";
import {VaultV3} from "../../src/v3/VaultV3.sol";
import {VaultV3Extension} from "../../src/v3/VaultV3Extension.sol";
import {Fixture} from "../Fixture.sol";
import {MockUsdc} from "../MockUsdc.sol";

/// A vault of version 3 with the same three users, and a thief's account. Its tree is built here, from `leaves`.
abstract contract FixtureV3 is Fixture {
    address internal constant THIEF = address(0xBAD);
    uint32 internal constant T = 5;
    int64 internal constant EACH = int64(DEPOSIT);
    uint64 internal constant HELD = 3 * DEPOSIT + LEAST;
    uint16 internal constant OPEN = type(uint16).max;

    /// An open market's leaf has this plus its fallback price.
    uint16 internal constant FALLBACK = 20_000;
    bytes internal constant CHUNK = "changes";

    /// Both parts, at the vault's own address.
    VaultV3 internal main;
    VaultV3Extension internal more;

    /// Of the next batch's tree.
    bytes32[] internal leaves;

    function setUp() public virtual override {
        vm.warp(START);
        usdc = new MockUsdc();
        (keys, signers) = makeKeys(0x5eed, 3);
        main = deployV3(10 minutes);
        more = VaultV3Extension(address(main));
        vault = Vault(address(main));
        give(ALICE, DEPOSIT);
        give(BOB, DEPOSIT);
        give(CAROL, DEPOSIT);
        give(THIEF, LEAST);
        main.publish(CHUNK);
    }

    function deployV3(uint40 delay) internal returns (VaultV3) {
        bytes memory terms = abi.encode(usdc, GUARDIAN, FEES, LEAST, LEAST_CAP, 2, signers, delay);
        return VaultV3(create("VaultV3.sol:VaultV3", terms));
    }

    function wait(uint256 time) internal {
        vm.warp(block.timestamp + time);
    }

    function refused(bytes4 why) internal {
        vm.expectPartialRevert(why);
    }

    function row(uint32 account, uint64 amount, bool endsExit) internal pure returns (bytes memory) {
        return abi.encodePacked(account, amount, endsExit);
    }

    /// A payload with all accounts and one chunk.
    function payloadOf(uint8 kind, bytes memory rows) internal view returns (bytes memory) {
        uint32 count = main.totals().accounts;
        return abi.encodePacked(kind, count, uint16(1), keccak256(CHUNK), uint16(rows.length / 13), rows);
    }

    function undoOf(uint64 after_, uint64 upTo, uint64 amount, bytes32 resumes)
        internal
        view
        returns (bytes memory)
    {
        return abi.encodePacked(payloadOf(1, ""), after_, upTo, amount, resumes);
    }

    function next() internal view returns (Batches.Header memory h) {
        h = header();
        (h.liabilitiesRoot,) = tree(0);
    }

    function send(Batches.Header memory h, bytes memory payload) internal {
        bytes memory signatures = quorum(vault.batchDigest(h, payload));
        vault.settle(h, payload, signatures);
    }

    function batch(bytes memory rows) internal {
        send(next(), payloadOf(0, rows));
    }

    /// An account's leaf with its cash, less what it has deposited.
    function cashLeaf(uint32 account, int64 change) internal pure returns (bytes memory) {
        return abi.encodePacked(account, uint32(0), change);
    }

    function pair(uint32 market, int64 lots) internal pure returns (bytes memory) {
        return abi.encodePacked(market, lots);
    }

    function hashOf(bytes memory content) internal pure returns (bytes32) {
        return keccak256(abi.encode(1, keccak256(content), 0));
    }

    function add(bytes memory content) internal returns (bytes memory) {
        leaves.push(hashOf(content));
        return content;
    }

    function load(bytes memory content) internal {
        more.loadAccount(content, proofOf(hashOf(content)));
    }

    /// A pool's leaf.
    struct PoolLeaf {
        uint64 locked;
        uint40 resolveBy;
        uint32[] markets;
        uint16[] prices;
    }

    /// A pool of open markets that follow each other.
    function poolOf(uint32 first, uint32 count, uint64 locked) internal pure returns (PoolLeaf memory pool) {
        pool = PoolLeaf(locked, RESOLVE_BY, new uint32[](count), new uint16[](count));
        for (uint32 i = 0; i < count; ++i) {
            (pool.markets[i], pool.prices[i]) = (first + i, OPEN);
        }
    }

    function hashOf(PoolLeaf memory pool) internal pure returns (bytes32) {
        return keccak256(abi.encode(2, pool.locked, pool.resolveBy, pool.markets, pool.prices));
    }

    function add(PoolLeaf memory pool) internal returns (PoolLeaf memory) {
        leaves.push(hashOf(pool));
        return pool;
    }

    function load(PoolLeaf memory pool) internal {
        more.loadPool(pool.locked, pool.resolveBy, pool.markets, pool.prices, proofOf(hashOf(pool)));
    }

    /// The proof of the first leaf if there is no such leaf.
    function proofOf(bytes32 leaf) internal view returns (bytes32[] memory proof) {
        uint256 place = leaves.length - 1;
        while (place != 0 && leaves[place] != leaf) --place;
        (, proof) = tree(place);
    }

    /// The root of `leaves`, and the proof of one. A node with one child equals that child.
    function tree(uint256 place) internal view returns (bytes32 top, bytes32[] memory proof) {
        bytes32[] memory level = leaves;
        bytes memory path;
        for (uint256 count = level.length; count > 1; count = (count + 1) / 2) {
            if (place ^ 1 < count) path = bytes.concat(path, level[place ^ 1]);
            place /= 2;
            for (uint256 i = 0; i < count; i += 2) {
                level[i / 2] = i + 1 == count ? level[i] : parent(level[i], level[i + 1]);
            }
        }
        proof = abi.decode(bytes.concat(abi.encode(32, path.length / 32), path), (bytes32[]));
        if (level.length != 0) top = level[0];
    }

    function parent(bytes32 x, bytes32 y) internal pure returns (bytes32) {
        return keccak256(x < y ? abi.encode(x, y) : abi.encode(y, x));
    }

    /// A root in which the thief has everybody's money. Returns the thief's leaf.
    function steal() internal returns (bytes memory loot) {
        delete leaves;
        loot = add(cashLeaf(T, 3 * EACH));
        batch("");
    }

    function exit(address owner) internal {
        vm.prank(owner);
        more.requestExit();
    }

    function pause() internal {
        vm.prank(GUARDIAN);
        main.pause(3 days);
    }

    function cancel(uint64 after_) internal {
        vm.prank(GUARDIAN);
        main.cancelWithdrawals(after_);
    }

    /// Keys from `seed`, and the signatures with which the keys in force propose them.
    function signKeys(address proposer, uint256 seed)
        internal
        returns (uint256[] memory fresh, bytes memory call)
    {
        address[] memory owners;
        (fresh, owners) = makeKeys(seed, 3);
        address named = proposer == GUARDIAN ? GUARDIAN : address(0);
        uint40 deadline = uint40(block.timestamp + 3 days);
        bytes32 digest = main.rotationDigest(named, main.rotations(named) + 1, 2, owners, deadline);
        call = abi.encodeCall(main.proposeRotation, (2, owners, deadline, quorum(digest)));
    }

    /// Returns the selector of the error, or zero.
    function attempt(address sender, bytes memory call) internal returns (bytes4) {
        vm.prank(sender);
        (bool done, bytes memory answer) = address(main).call(call);
        return done ? bytes4(0) : bytes4(bytes.concat(answer, hex"ff"));
    }

    function propose(address proposer, uint256 seed) internal returns (uint256[] memory fresh) {
        bytes memory call;
        (fresh, call) = signKeys(proposer, seed);
        so("proposed", attempt(proposer, call) == 0);
    }

    /// The guardian's change of keys, from its proposal to its end.
    function replaceKeys() internal {
        uint256[] memory fresh = propose(GUARDIAN, main.keySet());
        wait(1 days);
        main.rotate();
        keys = fresh;
    }

    function announce(address to) internal returns (bytes memory signatures) {
        signatures = quorum(more.moveDigest(to, more.moves() + 1, START + 30 days));
        vm.prank(GUARDIAN);
        more.announceMove(to, START + 30 days, signatures);
    }
}
