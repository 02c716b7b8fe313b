from importlib.resources import files
from typing import Any

from django.db import migrations


class _RunOnPostgres(migrations.RunSQL):
    """Lets a project keep the application installed in settings with another database, and without the outbox."""

    def database_forwards(self, app_label: str, schema_editor: Any, from_state: Any, to_state: Any) -> None:
        if schema_editor.connection.vendor == "postgresql":
            super().database_forwards(app_label, schema_editor, from_state, to_state)


class Migration(migrations.Migration):
    initial = True
    # Reversing keeps the table, which may have unsent jobs.
    operations = (_RunOnPostgres([(files(__package__) / "0001_initial.sql").read_text("utf-8")], reverse_sql=[]),)
