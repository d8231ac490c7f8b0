"""The promises of a release about its web APIs, its history and its messages in NATS."""
