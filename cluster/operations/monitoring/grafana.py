"""Write the dashboards as files that Grafana imports.

Run as a module, this writes them all to `config/monitoring/dashboards`.
"""

import json
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.operations.monitoring.dashboards import DASHBOARDS, Dashboard, Panel

FOLDER: Final = Path(__file__).resolve().parents[3] / "config" / "monitoring" / "dashboards"
_SCHEMA: Final = 38
"""Of Grafana 10; later versions convert it."""
_SOURCE: Final = {"type": "prometheus", "uid": "${datasource}"}
_TAG: Final = "quorumbook"
_COLUMNS: Final = 24
_LINES: Final = (_COLUMNS // 2, 8)
_FIGURE: Final = (_COLUMNS // 3, 4)


def main() -> None:
    """Write every dashboard."""
    FOLDER.mkdir(exist_ok=True)
    for dashboard in DASHBOARDS:
        (FOLDER / file_name(dashboard)).write_text(as_json(dashboard))


def file_name(dashboard: Dashboard) -> str:
    """Return the name of a dashboard's file."""
    return f"{dashboard.name.lower()}.json"


def as_json(dashboard: Dashboard) -> str:
    """Return a dashboard as Grafana reads it."""
    content = {
        "uid": f"{_TAG}-{dashboard.name.lower()}",
        "title": f"Quorumbook: {dashboard.name}",
        "tags": [_TAG],
        "schemaVersion": _SCHEMA,
        "editable": True,
        "graphTooltip": 1,
        "refresh": "10s",
        "time": {"from": "now-1h", "to": "now"},
        "templating": {"list": _variables(dashboard)},
        "links": [_link_to_the_others()],
        "panels": _placed(dashboard.panels),
    }
    return json.dumps(content, indent=1) + "\n"


def _variables(dashboard: Dashboard) -> list[dict[str, Any]]:
    source = {
        "name": "datasource",
        "label": "Prometheus",
        "type": "datasource",
        "query": "prometheus",
    }
    if not dashboard.clusters_of:
        return [source]
    query = f"label_values({dashboard.clusters_of}, cluster)"
    cluster = {
        "name": "cluster",
        "label": "Cluster",
        "type": "query",
        "datasource": _SOURCE,
        "query": query,
        "refresh": 2,  # whenever the time range changes
        "includeAll": True,
        "current": {"text": "All", "value": "$__all"},
    }
    return [source, cluster]


def _link_to_the_others() -> dict[str, Any]:
    return {
        "type": "dashboards",
        "title": "Quorumbook",
        "tags": [_TAG],
        "asDropdown": False,
        "includeVars": True,
        "keepTime": True,
        "targetBlank": False,
        "icon": "external link",
        "tooltip": "",
        "url": "",
    }


def _placed(panels: tuple[Panel, ...]) -> list[dict[str, Any]]:
    """Place panels from left to right, in rows of equal height."""
    placed = []
    x = y = height = 0
    for number, panel in enumerate(panels, start=1):
        width, own_height = _FIGURE if panel.is_figure else _LINES
        if x + width > _COLUMNS or (x and own_height != height):
            x, y = 0, y + height
        height = own_height
        place = {"x": x, "y": y, "w": width, "h": height}
        placed.append({"id": number, "gridPos": place, **_drawn(panel)})
        x += width
    return placed


def _drawn(panel: Panel) -> dict[str, Any]:
    if panel.is_figure:
        kind = "stat"
        options: dict[str, Any] = {"reduceOptions": {"calcs": ["lastNotNull"], "values": False}}
    else:
        kind = "timeseries"
        options = {
            "legend": {"displayMode": "list", "placement": "bottom", "showLegend": True},
            "tooltip": {"mode": "multi", "sort": "desc"},
        }
    return {
        "type": kind,
        "title": panel.title,
        "description": panel.description,
        "datasource": _SOURCE,
        "fieldConfig": {"defaults": {"unit": panel.unit}, "overrides": []},
        "options": options,
        "targets": [
            {
                "refId": chr(ord("A") + number),
                "datasource": _SOURCE,
                "expr": query.expression,
                "legendFormat": query.legend,
                **({"exemplar": True} if query.has_exemplars else {}),
            }
            for number, query in enumerate(panel.queries)
        ],
    }


if __name__ == "__main__":
    main()
