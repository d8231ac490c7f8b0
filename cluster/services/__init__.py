"""The programs beside the nodes, one folder each."""
