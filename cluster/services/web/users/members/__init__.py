"""The members of an exchange with play money: their devices, and what moderators do with them."""
