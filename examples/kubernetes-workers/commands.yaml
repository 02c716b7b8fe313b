commands:
  report:
    run: echo "Making the report for $(cat)"
