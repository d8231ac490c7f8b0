// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../Guardian.sol";
import {IUsdc} from "../IUsdc.sol";
import {Quorum} from "../Quorum.sol";
import {BatchParts} from "./BatchParts.sol";
import {VaultState} from "./VaultState.sol";
import {VaultV2Extension} from "./VaultV2Extension.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title VaultV2: the USDC of a Quorumbook exchange, and the record of whose it is
/// @notice Immutable, and without an owner. A chain accepts at most 24,576 bytes of code in one contract. So what happens
/// daily is here, and the rest is in the extension, which this contract creates and runs on its own storage. Users call
/// this address for everything. docs/auditors/security.md says whom the vault trusts with what.
contract VaultV2 is BatchParts {
    using Address for address;

    /// @notice The other part of the code. It holds nothing.
    VaultV2Extension public immutable extension;

    /// @param usdc_ Circle's USDC of this chain.
    /// @param guardian_ Who may pause, cancel withdrawals and veto keys.
    /// @param feeOwner Whose account 1 is, which takes the exchange's fees.
    /// @param leastAmount_ The least to deposit, or to request an exit with, in micro-USDC.
    /// @param leastCap_ The least that may leave a day, in micro-USDC.
    /// @param threshold_ How many replicas must sign; more than half.
    /// @param signers The replicas' addresses, ascending.
    constructor(
        IUsdc usdc_,
        address guardian_,
        address feeOwner,
        uint64 leastAmount_,
        uint64 leastCap_,
        uint8 threshold_,
        address[] memory signers
    ) Quorum(threshold_, signers) Guardian(guardian_) VaultState(usdc_, leastAmount_, leastCap_) {
        _open(feeOwner);
        extension = new VaultV2Extension(usdc_, guardian_, leastAmount_, leastCap_, threshold_, signers);
    }

    /// @notice Whatever is not here is in the extension.
    fallback(bytes calldata data) external returns (bytes memory) {
        return address(extension).functionDelegateCall(data);
    }
}
