// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Batches} from "../../src/Batches.sol";
import {FixtureV3} from "./FixtureV3.sol";

/// An exchange with one market, its users, its guardian and thieves, who act in any order. The exchange's books are kept
/// here, and the vault must pay exactly by them. A step that reverts fails the test.
abstract contract AdversaryV3 is FixtureV3 {
    int256 private constant SCALE = 10_000;

    mapping(uint32 account => int256) internal cash;
    mapping(uint32 account => int256) internal credits;
    mapping(uint32 account => int256) internal lots;

    /// What has been paid to an account's owner, and what waits for them.
    mapping(uint32 account => uint256) internal withdrawn;
    uint64 internal locked;

    /// The price of the last trade.
    uint16 internal fallbackPrice = 5_000;

    function setUp() public virtual override {
        super.setUp();
        for (uint32 account = A; account <= T; ++account) {
            cash[account] = credits[account] = main.creditsOf(account);
        }
        _honest("");
    }

    function deposit(uint256 who, uint256 amount) external {
        uint32 account = _pick(who);
        if (main.paused() || main.isLeaving(account)) return;
        uint64 given = uint64(within(amount, LEAST, DEPOSIT));
        give(ownerOf(account), given);
        _credit(account, given);
    }

    function tradeLots(uint256 buyer, uint256 seller, uint256 size, uint256 price) external {
        (uint32 x, uint32 y) = (_pick(buyer), _pick(seller));
        int256 count = int256(within(size, 1, 10_000));
        if (x == y || cash[x] < count * SCALE || cash[y] < count * SCALE) return;
        fallbackPrice = uint16(within(price, 1, 9_999));
        _fill(x, count, int256(within(price, 1, 9_999)));
        _fill(y, -count, int256(within(price, 1, 9_999)));
        _honest("");
    }

    /// The exchange pays all cash of an owner who has asked to leave.
    function withdrawCash(uint256 who, uint256 amount) external {
        uint32 account = _pick(who);
        bool leaves_ = main.isLeaving(account);
        uint256 taken = leaves_ ? uint256(cash[account]) : within(amount, 0, uint256(cash[account]));
        cash[account] -= int256(taken);
        withdrawn[account] += taken;
        _honest(row(account, uint64(taken), leaves_));
        so("the exit is served", !main.isLeaving(account));
    }

    function askToLeave(uint256 who) external {
        if (!main.isLeaving(_pick(who))) exit(ownerOf(_pick(who)));
    }

    function claimOne(uint256 which) external {
        uint64 id = uint64(within(which, 0, main.withdrawalCount()));
        bool mayPay = !main.isCancelled(id) && !main.paused();
        so(
            "nothing cancelled or paused is paid",
            attempt(THIEF, abi.encodeCall(main.claim, (id))) != 0 || mayPay
        );
    }

    function returnOne(uint256 which, bool byGuardian) public {
        uint64 id = uint64(within(which, 0, main.withdrawalCount()));
        (uint32 account, uint64 amount,,) = main.withdrawals(id);
        if (attempt(byGuardian ? GUARDIAN : THIEF, abi.encodeCall(main.returnWithdrawal, (id))) != 0) return;
        withdrawn[account] -= amount;
        _credit(account, amount);
    }

    function pauseAndCancel(uint256 after_) external {
        attempt(GUARDIAN, abi.encodeCall(main.pause, (1 days)));
        attempt(
            GUARDIAN,
            abi.encodeCall(main.cancelWithdrawals, (uint64(within(after_, 0, main.withdrawalCount()))))
        );
    }

    function passTime(uint256 time) external {
        wait(within(time, 1, 4 days));
    }

    /// A batch that the vault must refuse: forged, replayed, skipped, of another history, unpublished, or overdrawn.
    function forge(uint256 kind) external {
        Batches.Header memory h = header();
        kind %= 6;
        bytes memory payload = payloadOf(1, row(T, kind == 5 ? main.totals().cash + 1 : 0, false));
        if (kind == 1) h.sequence -= 1;
        if (kind == 2) h.sequence += 1;
        if (kind == 3) h.inboxHash = keccak256("another history");
        if (kind == 4) payload[7] ^= 0x01;
        bytes memory signatures = quorum(kind == 0 ? main.lastBatch() : vault.batchDigest(h, payload));
        so("refused", attempt(THIEF, abi.encodeCall(vault.settle, (h, payload, signatures))) != 0);
    }

    /// A thief with a quorum's keys queues all money. The guardian is in time, and new keys undo it.
    function stealAndUndo(uint256 delay) external {
        uint64 loot = main.totals().cash;
        if (loot == 0 || block.timestamp < main.pauseAllowedAt()) return;
        Batches.Header memory correct = next();
        (bytes32 last, uint64 before) = (main.lastBatch(), main.withdrawalCount());
        correct.sequence -= 1;
        send(header(), payloadOf(0, row(T, loot, false)));
        correct.previous = main.lastBatch();
        for (uint32 account = A; account <= T; ++account) {
            attempt(THIEF, abi.encodeCall(more.freeze, (account)));
        }
        same("frozen with the thief's root", main.frozenAt(), 0);
        pause();
        uint256[] memory fresh = propose(GUARDIAN, main.keySet());
        cancel(before);
        wait(within(delay, 1 days, 10 days));
        _obstruct(before + 1);
        main.rotate();
        _obstruct(before + 1);
        keys = fresh;
        send(correct, undoOf(before, before + 1, loot, last));
    }

    function ownerOf(uint32 account) internal view returns (address) {
        return main.accounts(account).owner;
    }

    function marketLeaf() internal view returns (PoolLeaf memory pool) {
        pool = poolOf(7, 1, locked);
        pool.prices[0] = FALLBACK + fallbackPrice;
    }

    function _obstruct(uint64 id) private {
        so("not paid", attempt(THIEF, abi.encodeCall(main.claim, (id))) != 0);
        so("not returned", attempt(THIEF, abi.encodeCall(main.returnWithdrawal, (id))) != 0);
        so("not frozen", attempt(THIEF, abi.encodeCall(more.freeze, (T))) != 0);
        (Batches.Header memory h, bytes memory payload) = (header(), payloadOf(0, ""));
        bytes memory signatures = quorum(vault.batchDigest(h, payload));
        so("not settled", attempt(THIEF, abi.encodeCall(vault.settle, (h, payload, signatures))) != 0);
    }

    /// The leaves of the last batch.
    mapping(uint32 account => bytes) internal contents;

    function _honest(bytes memory rows) private {
        delete leaves;
        for (uint32 account = A; account <= T; ++account) {
            bytes memory position = lots[account] == 0 ? bytes("") : pair(7, int64(lots[account]));
            contents[account] =
                add(bytes.concat(cashLeaf(account, int64(cash[account] - credits[account])), position));
        }
        add(marketLeaf());
        batch(rows);
    }

    /// Whoever is short locks a whole dollar for each share.
    function _fill(uint32 account, int256 count, int256 price) private {
        int256 before = lots[account];
        int256 after_ = lots[account] = before + count;
        int256 shorter = (after_ < 0 ? -after_ : int256(0)) - (before < 0 ? -before : int256(0));
        cash[account] -= count * price + shorter * SCALE;
        locked = uint64(uint256(int256(uint256(locked)) + shorter * SCALE));
    }

    function _credit(uint32 account, uint64 amount) private {
        cash[account] += int256(uint256(amount));
        credits[account] += int256(uint256(amount));
    }

    function _pick(uint256 who) private pure returns (uint32) {
        return uint32(within(who, A, T));
    }
}
