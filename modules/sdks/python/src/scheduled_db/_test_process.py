"""Finds and starts `scheduled-db dev`."""

import glob
import json
import os
import re
import shutil
import subprocess
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ._errors import ScheduledDbError

_START_SECONDS = 120
_REMEDY = (
    "install it, or set SCHEDULED_DB to the executable, the portable jar or the URL of a test node, as in: "
    "export SCHEDULED_DB=/path/to/release/scheduled-db-VERSION.jar"
)
_JDK_HOMES = (
    "/usr/lib/jvm/*",
    "~/.sdkman/candidates/java/*",
    "~/.jdks/*",
    "/Library/Java/JavaVirtualMachines/*/Contents/Home",
    "/opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home",
)


def _find_java() -> str:
    if home := os.getenv("JAVA25_HOME"):
        return str(Path(home, "bin", "java"))
    homes = [value for name, value in sorted(os.environ.items()) if name.startswith("JAVA_HOME")]
    if java := shutil.which("java"):
        homes.append(str(Path(java).resolve().parent.parent))
    homes += [home for pattern in _JDK_HOMES for home in glob.glob(os.path.expanduser(pattern))]
    for home in homes:
        with suppress(OSError):
            version = re.search(r'JAVA_VERSION="(\d+)', Path(home, "release").read_text())
            if version and int(version[1]) >= 25:
                return str(Path(home, "bin", "java"))
    raise ScheduledDbError("the portable jar needs a JDK 25 or later; install one, or set JAVA25_HOME")


@contextmanager
def running_node(program: str | None = None) -> Iterator[str]:
    """Yield the URL of a test node, which exits with the block or with this process.

    Args:
        program: The executable, the portable jar, or the URL of a running test node. Default: `SCHEDULED_DB`, or else
            `scheduled-db` on the path.
    """
    program = program or os.getenv("SCHEDULED_DB") or "scheduled-db"
    if re.match("https?://", program):
        yield program
        return
    if program.endswith(".jar") and not os.path.isfile(program):
        raise ScheduledDbError(f"{program} doesn't exist; {_REMEDY}")
    command = [_find_java(), "-XX:TieredStopAtLevel=1", "-jar", program] if program.endswith(".jar") else [program]
    with tempfile.TemporaryFile() as log:
        try:
            node = subprocess.Popen(
                [*command, "dev", "--port", "0", "--watch-stdin"],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
            )
        except OSError as error:
            raise ScheduledDbError(f"{program} can't be started ({error.strerror}); {_REMEDY}") from None
        with node:
            timer = threading.Timer(_START_SECONDS, node.kill)
            timer.start()
            try:
                line = next((line for line in node.stdout or () if line.startswith(b'{"url"')), None)
                timer.cancel()
                if line is None:
                    log.seek(0)
                    raise ScheduledDbError(
                        f"{program} dev didn't start:\n{log.read()[-4000:].decode(errors='replace')}"
                    )
                yield json.loads(line)["url"]
            finally:
                timer.cancel()
                node.terminate()
