"""Plays guide-scenarios.txt, which describes the steps, with the Python examples of the guides."""

import json
import os
import re
import subprocess
import threading
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from support import SOURCES

import scheduled_db as sdk

ROOT = SOURCES.parents[3]
SCRIPT = (ROOT / "modules/testing/sdk/src/test/resources/guide-scenarios.txt").read_text()
SCENARIOS = re.findall(r"^([\w-]+)/([\w-]+): (.*)\n((?:  .*\n)+)", SCRIPT, re.M)
BLOCK = re.compile(r"^(?:<!-- example: (\S+) -->\n)?```python\n(.*?)^```$", re.M | re.S)


def read(page):
    return (ROOT / f"docs/guides/{page}.md").read_text()


def matches(expected, calls):
    patterns = [".*" + re.escape(each.strip()).replace("…", ".*") for each in expected if each]
    return len(patterns) == len(calls) and all(map(re.fullmatch, patterns, calls))


class Shop:
    """Stands for the reader's code: records each call with the node's time."""

    def __init__(self, node):
        self.node, self.calls, self.replies = node, [], {}

    def __getattr__(self, method):
        def call(*arguments):
            self.calls.append(" ".join([f"{self.node.now:%Y-%m-%d %H:%M:%S}", method, *map(str, arguments)]))
            reply = self.replies[method].pop() if self.replies.get(method) else "ok"
            if reply == "error":
                raise ConnectionError("the service is down")
            if reply == "final":
                raise sdk.JobFailure("the disk is full", final=True)
            return reply

        return call

    def take_calls(self):
        calls, self.calls = self.calls, []
        return calls


@pytest.fixture
def shop(scheduled_db, monkeypatch):
    shop = Shop(scheduled_db)

    class Slack(BaseHTTPRequestHandler):
        def do_POST(self):
            shop.slack(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["text"])
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Slack) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        monkeypatch.setenv("SLACK_URL", f"http://127.0.0.1:{server.server_port}")
        yield shop
        server.shutdown()


def test_every_example_has_a_scenario():
    played = {(page, example) for page, example, *_ in SCENARIOS}
    assert {(page, example) for page, _ in played for example, _ in BLOCK.findall(read(page))} == played


@pytest.mark.parametrize(("page", "example", "_", "steps"), SCENARIOS, ids=[each[2] for each in SCENARIOS])
def test_the_example(app, scheduled_db, shop, page, example, _, steps):
    scheduled_db.reset(datetime(2030, 3, 4, 8, tzinfo=UTC))
    text = read(page)
    blocks = (code for name, code in BLOCK.findall(text) if name == example)
    names = {name: getattr(sdk, name) for name in sdk.__all__} | {"__name__": "jobs"}
    names |= {"os": os, "app": app, "shop": shop}
    for step in map(str.strip, steps.splitlines()):
        match step.split():
            case ["run"]:
                exec(next(blocks), names)
            case ["reply", method, count, value]:
                shop.replies[method] = [value] * int(count)
            case ["advance", duration]:
                scheduled_db.advance(duration, raise_errors=False)
            case ["stop"]:
                scheduled_db.apps = []
            case ["post", path, *body]:
                app.request("POST", path, *map(json.loads, body))
            case ["scheduled-db", *arguments]:
                assert f"\n{step}\n" in text
                environment = os.environ | {"SCHEDULED_DB_URL": scheduled_db.url}
                subprocess.run([os.environ["SCHEDULED_DB"], *arguments], env=environment, check=True)
            case ["calls", *expected]:
                calls = shop.take_calls()
                assert matches(" ".join(expected).split(";"), calls), "\n".join([step, *calls])
            case ["shown"]:
                calls, shown = shop.take_calls(), re.findall(r"^```text\n(.*?)^```$", text, re.M | re.S)
                assert any(matches(each.splitlines(), calls) for each in shown), "\n".join(calls)
            case ["expect", path, *words]:
                assert " ".join(words) in json.dumps(app.request("GET", path), separators=(",", ":"))
            case _:
                pytest.fail(f"unknown step: {step}")
