// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// What every Arbitrum chain has at address 100. A test calls `produce` to make blocks.
contract Sequencer {
    uint256 public arbBlockNumber;

    function produce(uint256 blocks) external {
        arbBlockNumber += blocks;
    }
}
