// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../Guardian.sol";
import {IUsdc} from "../IUsdc.sol";
import {Quorum} from "../Quorum.sol";
import {BatchesV3} from "./BatchesV3.sol";
import {KeyRotationV3} from "./KeyRotationV3.sol";
import {VaultStateV3} from "./VaultStateV3.sol";
import {VaultV3Extension} from "./VaultV3Extension.sol";
import {WithdrawalsV3} from "./WithdrawalsV3.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title VaultV3: the USDC of a Quorumbook exchange, and the root of the tree that says whose it is
/// @notice Immutable, and without an owner. A chain accepts at most 24,576 bytes of code in one contract. So what happens
/// daily is here, and the rest is in the extension, which this contract creates and runs on its own storage. Users call
/// this address for everything. docs/auditors/security.md says whom the vault trusts with what.
contract VaultV3 is BatchesV3, KeyRotationV3 {
    using Address for address;

    /// @notice Of version 3. Earlier revisions do not say, and have no fallback prices.
    uint256 public constant REVISION = 3;

    /// @notice The other part of the code. It holds nothing.
    VaultV3Extension public immutable extension;

    /// @param usdc_ Circle's USDC of this chain.
    /// @param guardian_ Who may pause, cancel withdrawals and consent to keys.
    /// @param feeOwner Whose account 1 is, which takes the exchange's fees.
    /// @param leastAmount_ The least to deposit, in micro-USDC.
    /// @param leastCap_ The least that may leave a day, in micro-USDC.
    /// @param threshold_ How many replicas must sign; more than half.
    /// @param signers The replicas' addresses, ascending.
    /// @param withdrawalDelay How long a withdrawal waits, in seconds: three days at most, and ten minutes or more except
    /// on a development chain.
    constructor(
        IUsdc usdc_,
        address guardian_,
        address feeOwner,
        uint64 leastAmount_,
        uint64 leastCap_,
        uint8 threshold_,
        address[] memory signers,
        uint40 withdrawalDelay
    )
        Quorum(threshold_, signers)
        Guardian(guardian_)
        VaultStateV3(usdc_, leastAmount_, leastCap_)
        WithdrawalsV3(withdrawalDelay)
    {
        _open(feeOwner);
        extension = new VaultV3Extension(usdc_, guardian_, leastAmount_, leastCap_, threshold_, signers);
    }

    /// @notice Whatever is not here is in the extension.
    fallback(bytes calldata data) external returns (bytes memory) {
        return address(extension).functionDelegateCall(data);
    }
}
