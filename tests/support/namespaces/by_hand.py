"""The commands with which released versions launch an exchange with a vault. They keep working."""

from typing import Final

SIGNER_KEY: Final = r"""
install -d -m 0700 /var/lib/quorumbook-signer
quorumbook settlement key /var/lib/quorumbook-signer/signer.key
"""
DEPLOY: Final = r"""
quorumbook settlement deploy --wallet wallet.key $SIGNERS \
  --guardian $GUARDIAN --fee-owner $FEE_OWNER
"""
CREATE_WITH_VAULT: Final = r"""
export QUORUMBOOK_DATA=~/exchange
quorumbook create --kind real \
  --host 10.0.0.11 --host 10.0.0.12 --host 10.0.0.13 --host 10.0.0.14 --host 10.0.0.15 \
  --web 10.0.0.4 --web 10.0.0.5 --proxy 10.0.0.6 --database 10.0.0.7 \
  --url https://trade.example --backups s3://backups/first --vault $VAULT --chain-id 42161
"""
BIND: Final = r"""
quorumbook settlement bind --vault $VAULT --chain-id 42161 --fee-owner $FEE_OWNER
quorumbook config limit challenge_seconds 3600
(cd "$QUORUMBOOK_DATA" && tar -c node-* history roles.toml authority/authorities.pem) \
  > outgoing/operator.tar
"""
OPERATOR_KEY: Final = r"""
export QUORUMBOOK_DATA=~/exchange QUORUMBOOK_AS=own
mkdir -m 0700 ~/exchange && tar -C ~/exchange -xf operator.tar
quorumbook keys init own
"""
GRANT_OPERATORS: Final = r"""
quorumbook keys grant $SECOND operator
quorumbook keys grant $THIRD operator
quorumbook keys roles
"""
PROTECT: Final = r"""
quorumbook protect --signed-commands
"""
DEPOSIT: Final = r"""
quorumbook account deposit $OWNER 10 --wallet wallet.key
quorumbook account show $OWNER
"""
