// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MockUsdc} from "./MockUsdc.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";

/// The USDC of development chains. It adds the calls of EIP-3009 that the relayer makes and the vault does not.
contract DevelopmentUsdc is MockUsdc {
    bytes32 private constant TRANSFER_TYPEHASH = keccak256(
        "TransferWithAuthorization(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)"
    );

    function authorizationState(address from, bytes32 nonce) external view returns (bool) {
        return used[from][nonce];
    }

    function transferWithAuthorization(
        address from,
        address to,
        uint256 value,
        uint256 validAfter,
        uint256 validBefore,
        bytes32 nonce,
        uint8 v,
        bytes32 r,
        bytes32 s
    ) external {
        if (used[from][nonce]) revert BadAuthorization();
        // forge-lint: disable-next-line(block-timestamp)
        if (block.timestamp <= validAfter || block.timestamp >= validBefore) revert BadAuthorization();
        bytes32 digest = _hashTypedDataV4(
            keccak256(abi.encode(TRANSFER_TYPEHASH, from, to, value, validAfter, validBefore, nonce))
        );
        if (ECDSA.recover(digest, v, r, s) != from) revert BadAuthorization();
        used[from][nonce] = true;
        _transfer(from, to, value);
    }
}
