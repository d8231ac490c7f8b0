"""Development chains, RPC providers and signers."""
