"""The commands of `quorumbook history`. Others import their options, so this loads none."""
