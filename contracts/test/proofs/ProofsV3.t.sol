// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../../src/Guardian.sol";
import {IUsdc} from "../../src/IUsdc.sol";
import {Pools} from "../../src/Pools.sol";
import {Quorum} from "../../src/Quorum.sol";
import {DepositsV3} from "../../src/v3/DepositsV3.sol";
import {ExitsV3} from "../../src/v3/ExitsV3.sol";
import {KeyRotationV3} from "../../src/v3/KeyRotationV3.sol";
import {LatePricesV3} from "../../src/v3/LatePricesV3.sol";
import {Loading} from "../../src/v3/Loading.sol";
import {MigrationV3} from "../../src/v3/MigrationV3.sol";
import {VaultStateV3} from "../../src/v3/VaultStateV3.sol";
import {VaultV3} from "../../src/v3/VaultV3.sol";
import {WithdrawalsV3} from "../../src/v3/WithdrawalsV3.sol";
import {Cheats} from "../Cheats.sol";
import {MockUsdc} from "../MockUsdc.sol";

/// A frozen ledger whose root can be set.
contract OpenLoading is Loading {
    constructor(IUsdc token, address[] memory signers)
        Quorum(2, signers)
        Guardian(address(0x6A))
        VaultStateV3(token, 1, 1)
    {}

    function put(bytes32 top, uint64 credited, uint64 neighbours) external {
        (root, accountsInRoot) = (top, 4);
        _credit(4, credited);
        _credit(5, neighbours);
        _freeze();
    }
}

/// What halmos proves of version 3 for all values.
contract ProofsV3 is Cheats {
    address private constant OWNER = address(0xA11CE);
    uint64 private constant CASH = 100e6;

    VaultV3 private _vault;
    MockUsdc private _usdc;
    OpenLoading private _loading;

    function setUp() external {
        vm.warp(1_800_000_000);
        _usdc = new MockUsdc();
        address[] memory signers = new address[](3);
        (signers[0], signers[1], signers[2]) = (address(0x51), address(0x52), address(0x53));
        _loading = new OpenLoading(IUsdc(address(_usdc)), signers);
        _vault = new VaultV3(IUsdc(address(_usdc)), address(0x6A), address(0xFE), 1e6, 10e6, 2, signers, 600);
        _usdc.mint(OWNER, CASH);
        vm.prank(OWNER);
        _usdc.approve(address(_vault), CASH);
        vm.prank(OWNER);
        _vault.deposit(OWNER, CASH);
    }

    /// A leaf gives its account exactly the credits and the leaf's amounts, however often it is loaded.
    function check_a_leaf_is_loaded_exactly_once(uint64 credited, uint64 neighbours, int64 cash, int64 lots)
        external
    {
        bytes memory content = abi.encodePacked(uint32(4), uint32(0), cash, uint32(7), lots);
        _loading.put(keccak256(abi.encode(1, keccak256(content), 0)), credited, neighbours);
        _loading.loadAccount(content, new bytes32[](0));
        _loading.loadAccount(content, new bytes32[](0));
        assert(int256(uint256(_loading.cashOf(4))) == int256(uint256(credited)) + cash);
        assert(_loading.positionOf(4, 7) == lots);
        assert(_loading.cashOf(5) == neighbours && _loading.positionOf(5, 7) == 0);
    }

    /// Without a quorum's signatures, no call changes the root or the keys, or takes money. The guardian's included.
    function check_nobody_changes_the_root_or_takes_money(
        address caller,
        uint256 choice,
        uint256 a,
        uint256 b
    ) external {
        _callAnything(caller, choice, a, b);
        assert(_vault.root() == 0 && _vault.keySet() == 1 && _vault.frozenAt() == 0);
        assert(_vault.creditsOf(2) >= int256(uint256(CASH)));
        assert(_usdc.balanceOf(address(_vault)) >= CASH);
    }

    /// After a freeze, an owner's money is in the vault or with the owner, whatever anybody calls.
    function check_a_frozen_vault_pays_only_the_owner(address caller, uint256 choice, uint256 a, uint256 b)
        external
    {
        vm.prank(OWNER);
        ExitsV3(address(_vault)).requestExit();
        vm.warp(block.timestamp + 3 days);
        ExitsV3(address(_vault)).freeze(2);
        _callAnything(caller, choice, a, b);
        assert(_vault.cashOf(2) + _usdc.balanceOf(OWNER) == CASH);
        assert(_usdc.balanceOf(address(_vault)) == _vault.cashOf(2));
    }

    function _callAnything(address caller, uint256 choice, uint256 a, uint256 b) private {
        vm.assume(caller != OWNER && caller != address(_vault));
        bytes4[16] memory selectors = [
            DepositsV3.deposit.selector,
            DepositsV3.bindKey.selector,
            WithdrawalsV3.claim.selector,
            WithdrawalsV3.returnWithdrawal.selector,
            WithdrawalsV3.cancelWithdrawals.selector,
            Pools.redeem.selector,
            Guardian.pause.selector,
            Guardian.offerGuardian.selector,
            ExitsV3.requestExit.selector,
            ExitsV3.freeze.selector,
            ExitsV3.escape.selector,
            KeyRotationV3.approveRotation.selector,
            KeyRotationV3.rotate.selector,
            LatePricesV3.vetoPrices.selector,
            MigrationV3.beginMove.selector,
            MigrationV3.move.selector
        ];
        bytes4 selector;
        for (uint256 i = 0; i < selectors.length; ++i) {
            if (choice == i) selector = selectors[i];
        }
        vm.assume(selector != 0);
        vm.prank(caller);
        (bool done,) = address(_vault).call(abi.encodeWithSelector(selector, a, b));
        done; // Refused or not: the assertions hold.
    }
}
