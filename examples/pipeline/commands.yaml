commands:
  export:
    run: python3 steps.py export
  transform:
    run: python3 steps.py transform
  report:
    run: python3 steps.py report
