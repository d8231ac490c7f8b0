// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guardian} from "../Guardian.sol";
import {IUsdc} from "../IUsdc.sol";
import {Quorum} from "../Quorum.sol";
import {LatePricesV3} from "./LatePricesV3.sol";
import {MigrationV3} from "./MigrationV3.sol";
import {VaultStateV3} from "./VaultStateV3.sol";

/// @title VaultV3Extension: exits, and all that follows a freeze
/// @notice `VaultV3` runs this code on its own storage and with its own money. Called directly, it works on storage of its
/// own, which holds nothing; it has the vault's keys and guardian there, so that nobody else has a part in it.
contract VaultV3Extension is LatePricesV3, MigrationV3 {
    constructor(
        IUsdc usdc_,
        address guardian_,
        uint64 leastAmount_,
        uint64 leastCap_,
        uint8 threshold_,
        address[] memory signers
    ) Quorum(threshold_, signers) Guardian(guardian_) VaultStateV3(usdc_, leastAmount_, leastCap_) {}

    // The vault answers the following calls itself. Second copies would make its deployment larger than a chain accepts.

    function offerGuardian(address) external virtual override {
        revert();
    }

    function acceptGuardian() external virtual override {
        revert();
    }

    function pause(uint40) external virtual override {
        revert();
    }

    function unpause() external virtual override {
        revert();
    }

    function accounts(uint32) external view virtual override returns (Account memory) {
        revert();
    }

    function totals() external view virtual override returns (Totals memory) {
        revert();
    }

    function progress() external view virtual override returns (Progress memory) {
        revert();
    }

    function domainSeparator() external view virtual override returns (bytes32) {
        revert();
    }

    function eip712Domain()
        public
        view
        virtual
        override
        returns (bytes1, string memory, string memory, uint256, address, bytes32, uint256[] memory)
    {
        revert();
    }
}
