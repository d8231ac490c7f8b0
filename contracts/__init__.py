"""Contains the vault in Solidity, its compiled artefacts, and the command that builds them."""

from quorumbook.contracts.light_keyfiles import prepare

prepare()
