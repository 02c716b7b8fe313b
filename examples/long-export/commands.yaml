commands:
  export:
    run: sh export.sh
