"""Builds the wheel and the source archive (PEP 517), reproducibly: `python3 build_backend.py DIRECTORY`.

Any other backend would have to be downloaded, so pip couldn't install from git or from the source archive without a
package index.
"""

import base64
import gzip
import hashlib
import io
import sys
import tarfile
import tomllib
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
STEM = f"scheduled_db-{PROJECT['version']}"
# 1980-01-02, because ZIP files have no earlier year.
FILE_TIME = 315_619_200


def _sources(base: Path) -> dict[str, bytes]:
    files = sorted(file for file in (ROOT / "src").rglob("*") if file.suffix in (".py", ".sql", ".typed"))
    return {file.relative_to(base).as_posix(): file.read_bytes() for file in files}


def _license() -> bytes:
    return ((ROOT if (ROOT / "PKG-INFO").exists() else ROOT.parents[2]) / "LICENSE").read_bytes()


def _metadata() -> bytes:
    lines = [
        "Metadata-Version: 2.4",
        f"Name: {PROJECT['name']}",
        f"Version: {PROJECT['version']}",
        f"Summary: {PROJECT['description']}",
        f"License-Expression: {PROJECT['license']}",
        "License-File: LICENSE",
        f"Requires-Python: {PROJECT['requires-python']}",
        *(f"Classifier: {each}" for each in PROJECT["classifiers"]),
        *(f"Project-URL: {name}, {url}" for name, url in PROJECT.get("urls", {}).items()),
        "Description-Content-Type: text/markdown",
        "",
        (ROOT / PROJECT["readme"]).read_text("utf-8"),
    ]
    return "\n".join(lines).encode()


def _write_wheel(directory: str, files: dict[str, bytes]) -> str:
    info = f"{STEM}.dist-info"
    files[f"{info}/METADATA"] = _metadata()
    files[f"{info}/WHEEL"] = b"Wheel-Version: 1.0\nGenerator: scheduled-db\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
    files[f"{info}/licenses/LICENSE"] = _license()
    files[f"{info}/entry_points.txt"] = "".join(
        f"[{group}]\n" + "".join(f"{name} = {target}\n" for name, target in entries.items())
        for group, entries in PROJECT["entry-points"].items()
    ).encode()
    record = "".join(
        f"{path},sha256={base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip('=')},{len(data)}\n"
        for path, data in files.items()
    )
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    wheel = Path(directory, f"{STEM}-py3-none-any.whl")
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, data in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, data, zipfile.ZIP_DEFLATED)
    return wheel.name


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write_wheel(wheel_directory, _sources(ROOT / "src"))


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write_wheel(wheel_directory, {"scheduled_db.pth": bytes(ROOT / "src")})


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    files = {name: (ROOT / name).read_bytes() for name in ("pyproject.toml", "build_backend.py", PROJECT["readme"])}
    files |= _sources(ROOT) | {"PKG-INFO": _metadata(), "LICENSE": _license()}
    sdist = Path(sdist_directory, f"{STEM}.tar.gz")
    with gzip.GzipFile(sdist, "wb", mtime=0) as stream, tarfile.open(fileobj=stream, mode="w") as archive:
        for path, data in files.items():
            entry = tarfile.TarInfo(f"{STEM}/{path}")
            entry.size, entry.mtime = len(data), FILE_TIME
            archive.addfile(entry, io.BytesIO(data))
    return sdist.name


if __name__ == "__main__":
    build_wheel(sys.argv[1])
    build_sdist(sys.argv[1])
