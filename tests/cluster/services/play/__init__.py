"""Play money: `up --play`, the granter, invitations and seasons."""
