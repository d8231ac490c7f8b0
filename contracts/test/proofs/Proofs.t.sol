// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Lanes} from "../../src/Lanes.sol";
import {Ledger} from "../../src/Ledger.sol";
import {Cheats} from "../Cheats.sol";

/// A ledger whose books can be filled.
contract OpenLedger is Ledger {
    constructor() {
        _totals.accounts = 9;
    }

    function put(uint256 book, uint256 account, uint64 amount) external {
        _change(book, account, int256(uint256(amount)));
    }

    function apply_(uint256 book, uint256 count, bytes calldata rows) external returns (int256 sum) {
        uint256 offset;
        assembly ("memory-safe") {
            offset := rows.offset
        }
        (, sum,) = _applyDeltas(offset, count, book);
    }
}

/// Properties that halmos proves for all values, and not only for those that a fuzzer draws:
/// `python -m quorumbook.contracts prove`.
contract Proofs is Cheats {
    OpenLedger private _ledger;

    function setUp() external {
        _ledger = new OpenLedger();
    }

    /// Four accounts share a word: a change of one is exact, and leaves the others as they are.
    function check_a_change_moves_one_account(uint256 word, uint256 account, uint256 other, int64 delta)
        external
    {
        vm.assume(account & 3 != other & 3);
        int256 before = Lanes.get(word, account);
        (uint256 changed, int256 value,) = Lanes.add(word, account, delta);
        assert(value == before + delta);
        assert(Lanes.get(changed, account) == value);
        assert(Lanes.get(changed, other) == Lanes.get(word, other));
    }

    /// A batch's cash section creates and loses nothing, and takes no more than an account has.
    function check_cash_is_conserved(uint64 x, uint64 y, uint64 z, int64 dx, int64 dy, int64 dz) external {
        vm.assume(x < 1 << 62 && y < 1 << 62 && z < 1 << 62);
        _ledger.put(0, 4, x);
        _ledger.put(0, 5, y);
        _ledger.put(0, 8, z);
        bytes memory rows = abi.encodePacked(uint32(4), dx, uint32(5), dy, uint32(8), dz);
        int256 sum = _ledger.apply_(0, 3, rows);
        uint256 after_ = uint256(_ledger.cashOf(4)) + _ledger.cashOf(5) + _ledger.cashOf(8);
        // Three numbers of 63 bits. forge-lint: disable-next-line(unsafe-typecast)
        assert(int256(after_) == int256(uint256(x) + y + z) + sum);
        assert(_ledger.cashOf(6) == 0 && _ledger.cashOf(7) == 0);
    }
}
