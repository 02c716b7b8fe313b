"""Fixtures for a real PostgreSQL server."""

import os
import shutil
import subprocess
import tempfile
import uuid
from pathlib import Path

import pytest
from support import free_ports


def find_programs():
    debian = sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True)
    if initdb := shutil.which("initdb", path=os.pathsep.join([*map(str, debian), *os.get_exec_path()])):
        return Path(initdb).resolve().parent
    return (pytest.fail if os.getenv("CI") else pytest.skip)("not installed: PostgreSQL")


@pytest.fixture(scope="session")
def postgres_server():
    """The URL of a server, without a database."""
    programs, [port] = find_programs(), free_ports(1)
    user = "nobody" if os.getuid() == 0 else None  # PostgreSQL refuses to run as root.
    with tempfile.TemporaryDirectory(prefix="postgres") as data:

        def run(program, *arguments):
            subprocess.run([programs / program, "-D", data, *arguments], cwd=data, user=user, check=True)

        if user:
            shutil.chown(data, user)
        run("initdb", "-U", "test", "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync")
        run("pg_ctl", "start", "-l", "log", "-o", f"-h 127.0.0.1 -p {port} -k {data} -c fsync=off")
        yield f"postgresql://test@127.0.0.1:{port}"
        run("pg_ctl", "stop", "-m", "immediate")


@pytest.fixture
def postgres_url(postgres_server):
    """The URL of a new, empty database."""
    import psycopg  # The environments of other Python versions don't have it.

    name = f"test_{uuid.uuid4().hex}"
    with psycopg.connect(f"{postgres_server}/postgres", autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name}")
    return f"{postgres_server}/{name}"
