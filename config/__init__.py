"""Configuration of one node and of its settler: typed, frozen, read from TOML once.

Nothing that replicas must agree on.
"""

from quorumbook.config.loading import ConfigError, load_node, load_profile, profile_names
from quorumbook.config.schema import Endpoint, Member, NodeConfig, Profile
from quorumbook.config.settler import ChainConfig, SettlerConfig, load_settler

__all__ = [
    "ChainConfig",
    "ConfigError",
    "Endpoint",
    "Member",
    "NodeConfig",
    "Profile",
    "SettlerConfig",
    "load_node",
    "load_profile",
    "load_settler",
    "profile_names",
]
