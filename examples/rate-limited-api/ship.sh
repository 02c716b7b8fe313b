#!/bin/sh
# Sends orders to a carrier at five calls per second. Reads one order number per line from standard input.
set -eu
scheduled-db queues set carrier --rate 5/1s
sed 's/.*/{"id": "ship-&", "payload": {"order": &}}/' |
  scheduled-db jobs create -f - --in 0s --queue carrier --url http://localhost:9000/shipments
