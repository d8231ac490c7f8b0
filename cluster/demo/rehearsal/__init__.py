"""`quorumbook rehearse`: a launch, a pause and a restore of a founder's file on one machine."""
