"""The claimer: a program that has the vault pay withdrawals to their owners."""
