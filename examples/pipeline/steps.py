"""The steps of the pipeline. Each one reads the results of its predecessors and reports its own."""

import json
import os
import sys
from pathlib import Path
from typing import Any

SALES = {"eu": [120, 80], "us": [300], "asia": [50, 25, 25]}


def results() -> list[Any]:
    predecessors = json.loads(Path(os.environ["SCHEDULED_AFTER_FILE"]).read_text())
    return [each["result"] for each in predecessors]


def export() -> object:
    # A result is limited to 1 KB, so it names the data instead of containing it.
    Path("sales.json").write_text(json.dumps(SALES))
    return {"file": "sales.json"}


def transform() -> object:
    region = json.load(sys.stdin)
    if Path(f"{region}.offline").exists():
        sys.exit(f"the exchange rates for {region} are unavailable")
    sales = json.loads(Path(results()[0]["file"]).read_text())
    return {"region": region, "total": sum(sales[region])}


def report() -> object:
    lines = [f"{each['region']}: {each['total']}\n" for each in results()]
    Path("report.txt").write_text("".join(lines))
    return {"file": "report.txt"}


if __name__ == "__main__":
    step = {"export": export, "transform": transform, "report": report}[sys.argv[1]]
    os.write(3, f"result {json.dumps(step())}\n".encode())
