"""The commands of `quorumbook settlement`. Others import their options, so this loads none."""
