"""Serves an agent's tools over MCP. The agent's key is in QUORUMBOOK_AGENT_KEY."""

import argparse
import sys

from quorumbook.client.agent import start


def main() -> None:
    """Do what `quorumbook agent serve` does, with the client's packages alone."""
    parser = argparse.ArgumentParser("python -m quorumbook.client.agent", description=__doc__)
    parser.add_argument("--url", help=start.URL_HELP)
    parser.add_argument("--http", metavar="[HOST:]PORT", help=start.HTTP_HELP)
    parser.add_argument(
        "--allow-origin", metavar="ORIGIN", action="append", default=[], help=start.ORIGIN_HELP
    )
    parser.add_argument("--real-money", action="store_true", help=start.REAL_MONEY_HELP)
    parser.add_argument("--confirm", action="store_true", help=start.CONFIRM_HELP)
    parser.add_argument("--skill", action="store_true", help="Print the folder of SKILL.md.")
    given = parser.parse_args()
    if given.skill:
        sys.stdout.write(f"{start.SKILL_FOLDER}\n")
        return
    try:
        start.serve(
            given.url,
            given.http,
            real_money=given.real_money,
            confirm=given.confirm,
            origins=given.allow_origin,
        )
    except start.StartError as error:
        parser.exit(1, f"error: {error}\n")


if __name__ == "__main__":
    main()
