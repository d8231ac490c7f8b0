// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IUsdc} from "../IUsdc.sol";
import {DailyLimitV3} from "./DailyLimitV3.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title DepositsV3: USDC in, as cash at once
/// @notice The first deposit for an owner opens the owner's account. The vault credits what arrives, whatever the call
/// names. Nobody deposits to an account that waits to leave, and only the owner to one that has left: a deposit is what
/// lets the account trade again.
abstract contract DepositsV3 is DailyLimitV3 {
    using SafeERC20 for IUsdc;

    error IsLeaving();

    /// @notice Deposit the caller's USDC for `owner`, with an allowance given before.
    function deposit(address owner, uint64 amount) external nonReentrant returns (uint32 account) {
        uint256 held;
        (account, held) = _admit(owner, msg.sender);
        usdc.safeTransferFrom(msg.sender, address(this), amount);
        _enterDeposit(account, owner, held);
    }

    /// @notice The same with a permit (EIP-2612) of the caller's.
    function depositWithPermit(address owner, uint64 amount, uint256 deadline, uint8 v, bytes32 r, bytes32 s)
        external
        nonReentrant
        returns (uint32 account)
    {
        uint256 held;
        (account, held) = _admit(owner, msg.sender);
        // Whoever sees the permit can spend it first; then the allowance is there already.
        try usdc.permit(msg.sender, address(this), amount, deadline, v, r, s) {} catch {}
        usdc.safeTransferFrom(msg.sender, address(this), amount);
        _enterDeposit(account, owner, held);
    }

    /// @notice Deposit with an authorisation (EIP-3009) of `owner`'s, who need not pay gas: anybody may send it, and
    /// only the vault can use it.
    function depositWithAuthorization(
        address owner,
        uint64 amount,
        uint256 validAfter,
        uint256 validBefore,
        bytes32 nonce,
        uint8 v,
        bytes32 r,
        bytes32 s
    ) external nonReentrant returns (uint32 account) {
        uint256 held;
        (account, held) = _admit(owner, owner);
        usdc.receiveWithAuthorization(owner, address(this), amount, validAfter, validBefore, nonce, v, r, s);
        _enterDeposit(account, owner, held);
    }

    /// @notice Name the Ed25519 key that trades for the caller's account.
    function bindKey(bytes32 key) external whenNotFrozen {
        uint32 account = accountOf[msg.sender];
        if (account == 0) revert UnknownAccount(account);
        _enter(Kind.KEY_BOUND, account, msg.sender, key);
    }

    /// @notice Return the sum of all that the inbox has credited to an account. It stays below 2^63.
    function creditsOf(uint32 account) external view returns (int256) {
        if (isCashLoaded(account)) revert IsFrozen();
        return _lane(CASH, account);
    }

    /// @dev Check that `payer` may deposit for `owner` now. Returns the account, and what the vault holds before.
    function _admit(address owner, address payer)
        private
        whenNotFrozen
        returns (uint32 account, uint256 held)
    {
        _checkNotPaused();
        account = _open(owner);
        uint40 exitAt = _accounts[account].exitAt;
        if (exitAt != 0) {
            if (exitAt != LEFT || payer != owner) revert IsLeaving();
            _accounts[account].exitAt = 0;
        }
        held = usdc.balanceOf(address(this));
    }

    /// @dev Credit what has arrived. No payment can come in between: each has the guard against reentrancy.
    function _enterDeposit(uint32 account, address owner, uint256 heldBefore) private {
        uint256 arrived = usdc.balanceOf(address(this)) - heldBefore;
        if (arrived == 0 || arrived < leastAmount) revert TooLittle();
        if (arrived > HELD_MAX) revert HeldTooMuch();
        _updateAverage();
        _credit(account, uint64(arrived));
        _enter(Kind.DEPOSITED, account, owner, bytes32(arrived));
    }
}
