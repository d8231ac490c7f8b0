"""The member list of a cluster, the operator's requests to change it, and the leader's steps."""
