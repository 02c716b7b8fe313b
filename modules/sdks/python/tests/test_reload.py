import subprocess

from support import PATIENCE, free_ports

SOURCE = "from scheduled_db import App\napp = App('shop')\napp.task(name='v{0}')(lambda: {0})\n"


def test_a_worker_follows_its_source_through_a_syntax_error(app, scheduled_db, start_worker, tmp_path):
    def result_of(name):
        return app.external(name)(lambda: None).enqueue().result(PATIENCE)

    source, [port] = tmp_path / "edited.py", free_ports(1)
    source.write_text(SOURCE.format(1))
    arguments = f"edited:app --reload --processes 1 --health-port {port}"
    worker = start_worker(scheduled_db.url, arguments, stderr=subprocess.PIPE, text=True)
    assert result_of("v1") == 1
    source.write_text("def")
    next(line for line in worker.stderr if "Waiting for a file to change" in line)
    source.write_text(SOURCE.format(2))
    assert result_of("v2") == 2
    worker.terminate()
    assert worker.wait(PATIENCE) == 0
