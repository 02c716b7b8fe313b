# The tools that test and lint the project's Python code. The package itself needs none of them.
channels: [conda-forge]
dependencies:
  - python=3.13
  - aiosqlite
  - cryptography
  - django=6.0
  - fastapi
  - flask
  - freezegun
  - greenlet
  - httpx
  - mypy=1.20
  - opentelemetry-api
  - pip
  - psycopg
  - pydantic=2
  - pytest=9
  - pytest-django
  - ruff=0.16
  - sentry-sdk=2
  - sqlalchemy=2
  - time-machine
  - watchfiles
