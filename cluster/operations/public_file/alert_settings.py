"""[alerts] in the public file, and the settings of Alertmanager that follow from it.

A webhook's address is a secret, so the file only names the variable that has it.
"""

import json
import re
from collections.abc import Mapping
from importlib.resources import files
from typing import Final

from quorumbook.cluster.operations.public_file import exchange_fields as fields
from quorumbook.cluster.runtime.output.failure import DeploymentError

RECEIVERS: Final = ("pager", "chat", "heartbeat")
NO_PAGER: Final = "none"
"""As the only value, it says that the file routes no alerts."""
_SECRET_KEYS: Final = {
    "webhook": "url",
    "slack": "api_url",
    "discord": "webhook_url",
    "pagerduty": "routing_key",
}
"""By service: Alertmanager's name for the secret."""
_SUMMARIES: Final = "".join(
    f"{{{{ range $i, $_ := .Alerts.{status} }}}}{{{{ if lt $i 5 }}}}"
    '{{ printf "%s: %.240s (%.140s)\\n" .Status .Annotations.summary .Annotations.runbook_url }}'
    "{{ else if eq $i 5 }}and more\n{{ end }}{{ end }}"
    for status in ("Firing", "Resolved")
)
"""Discord refuses a text of over 4,096 characters, and Alertmanager 0.25 does not shorten it."""
_TEXTS: Final[Mapping[str, Mapping[str, object]]] = {
    # `text` is left out of `mrkdwn_in`, so that Slack shows `_` and `*` as they are. A phone's
    # notification has only `fallback`.
    "slack": {"text": _SUMMARIES, "fallback": _SUMMARIES, "mrkdwn_in": ["pretext"]},
    "discord": {"title": "{{ .Status }}: {{ .CommonLabels.alertname }}", "message": _SUMMARIES},
    "pagerduty": {"description": _SUMMARIES},  # A call or an SMS has only this field.
}
"""By default, these services get only an alert's name, or all its labels. A webhook gets JSON."""
_RECEIVER: Final = re.compile(rf"(({'|'.join(_SECRET_KEYS)}):)?ALERT_[A-Z_]{{1,24}}")
"""The prefix keeps the file's author from sending an administrator's other variables anywhere."""
_ADDRESS: Final = re.compile(r"https?://([\w.~%:-]+@)?([\w.-]+|\[[\w:]+\])(:\d+)?([/?][!-~]*)?")


def receiver(value: object) -> str:
    """Return a value such as "slack:ALERT_CHAT". Raises ValueError, which never repeats it."""
    if (text := fields.text(value)) != NO_PAGER and not _RECEIVER.fullmatch(text):
        raise ValueError(
            'the file is public, so write the name of a variable, such as "ALERT_PAGER". Unless '
            "that has a plain webhook, put slack:, discord: or pagerduty: before the name"
        )
    return text.removeprefix("webhook:")


def variables_of(alerts: Mapping[str, str]) -> list[str]:
    """Return the names of the secrets."""
    return sorted({one.rpartition(":")[2] for one in alerts.values()})


def alertmanager_settings(alerts: Mapping[str, str], secrets: Mapping[str, str]) -> str:
    """Return alertmanager.yml. Raises DeploymentError if a secret is missing or malformed."""
    targets = {"chat": alerts["pager"], **alerts}
    receivers = [
        {"name": name, **(_delivery(name, targets[name], secrets) if name in targets else {})}
        for name in RECEIVERS
    ]
    example = (files("quorumbook.config") / "monitoring/alertmanager.yml").read_text()
    routes = example[example.index("\nroute:") : example.index("\nreceivers:")]
    head = "# Written from [alerts] in exchange.toml. Changes here are overwritten."
    return f"{head}{routes}\nreceivers: {json.dumps(receivers)}\n"


def _delivery(name: str, target: str, secrets: Mapping[str, str]) -> dict[str, object]:
    service, _, variable = target.rpartition(":")
    service, secret = service or "webhook", secrets.get(variable, "")
    is_key = service == "pagerduty"
    if not (secret.isalnum() if is_key else _ADDRESS.fullmatch(secret)):
        wanted = "integration key" if is_key else "https:// address"
        raise DeploymentError(f"set {variable} on this machine to the {wanted} of the {name}")
    # A heartbeat service would take the news that the alert has ended for a sign of life.
    config = {_SECRET_KEYS[service]: secret, "send_resolved": name != "heartbeat"}
    return {f"{service}_configs": [{**config, **_TEXTS.get(service, {})}]}
