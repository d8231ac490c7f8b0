"""The people who use the exchange: their logins, what they may do, and what they have asked."""
