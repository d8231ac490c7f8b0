"""The files of an exchange on several machines, as `quorumbook create --url` writes them."""
