"""Markets files as operators write them. A release stores them, and how it has read them."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Final

RUNNING: Final = "markets.toml"
"""The file with which the stored exchange runs."""
RAIN: Final = 1
PERIOD_SECONDS: Final = 10

_RUNNING: Final = """\
[[series]]
name = "btc"
title = "Bitcoin up or down, {{start:%H:%M:%S}}?"
period = "{period}s"
last = {last}
rule = "up or down"
challenge = "2s"
source = {{ simulated = "BTC", around = 100000 }}

[[series]]
name = "eth"
title = "Ether above {{above}} at {{end:%H:%M:%S}}?"
period = "{period}s"
last = {last}
above = [3000, 5000]
ties = "half"
challenge = "2s"
source = {{ simulated = "ETH", around = 4000 }}

[[markets]]
event = "Weather in Berlin"
market = "Will it rain at the airport of Berlin on the last day of the year 2036, local time?"
closes = 2037-01-01T00:00:00Z
rules = "YES wins if the station reports rain."
category = "Météo"
fees = "1%"
price = 0.4
liquidity = 200

[[markets]]
event = "Bitcoin in 2036"
market = "Up or down"
starts = 2036-12-01T00:00:00Z
closes = 2037-01-01T00:00:00Z
source = {{ simulated = "BTC", around = 100000 }}
"""
_COMMAS: Final = """\
event,market,exclusive,closes,price,liquidity,fees,challenge
Who wins the final?,Spain,yes,2036-07-21 20:00 CEST,55%,100,100 bps / 25 bps,90s
,Brazil,,,45%,,,
Fed in January,A cut,,"Jan 30, 2036 2pm ET",0.3,50,1%,2h
Fed in March,A cut,,3/19/2036 2:00 PM,0.015,50,0.01,3d
Fed in May,A cut,no,2036-05-07T14:00:00-04:00,,,30,0
"""
_SEMICOLONS: Final = """\
Märkte für 2036;;;;;;

Market;EVENT;Closes (Europe/Berlin);Price (%);Liquidity;Tick;Notiz
Köln;Wo schneit es?;31.01.2036 14:00;12,5;1.000,50;0,001;später
München;Wo schneit es?;31.07.2036;40;20;0,01;
"""
_SERIES: Final = """\
timezone = "America/New_York"

[defaults]
fees = "0.5%"

[[series]]
name = "daily"
title = "Above {above} on {end:%d %B %Y %H:%M %Z}?"
period = "1d"
first = 2036-03-08T16:00:00
lead = "30m"
above = [99000, 100000.5]
source = { simulated = "BTC", around = 100000 }

[[series]]
name = "by-hand"
title = "Week from {start:%Y-%m-%d}"
period = "7d"
first = 2036-01-07T00:00:00Z
rule = "up or down"
challenge = "1h"

[[series]]
name = "ranges"
title = "Bitcoin price at {end:%Y-%m-%d %H:%M %Z}?"
period = "1h"
first = 2036-01-07T00:00:00Z
ranges = 5
step = "0.5%"
source = { simulated = "BTC", around = 100000 }
"""


def write_running(folder: Path, last: int) -> Path:
    """Write the file of the stored exchange. No period starts after `last`, in seconds."""
    file = folder / RUNNING
    moment = datetime.fromtimestamp(last, UTC).isoformat()
    file.write_text(_RUNNING.format(period=PERIOD_SECONDS, last=moment), "utf-8")
    return file


def write_others(folder: Path) -> None:
    """Write files that are only read. Those whose names begin with `series` have no rows."""
    folder.mkdir()
    (folder / "commas.csv").write_text(_COMMAS, "utf-8")
    (folder / "semicolons.csv").write_text(_SEMICOLONS, "cp1252", newline="\r\n")
    (folder / "tabs.txt").write_text(_SEMICOLONS.replace(";", "\t"), "utf-16", newline="\r\n")
    (folder / "series.toml").write_text(_SERIES, "utf-8")
