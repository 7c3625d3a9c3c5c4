name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The labs need root on Debian, with the right to make namespaces, mounts and control groups.
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host
      volumes:
        # Overlay mounts need a real disk below them, and the kernel's modules.
        - /var/tmp/quorate-lab:/lab
        - /lib/modules:/lib/modules:ro
    env:
      QUORATE_LAB_FOLDER: /lab
    steps:
      - uses: actions/checkout@v6
        with:
          # The tests build the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # They belong to the runner's user, and git and ssh refuse the directories of another user.
      - run: chown -R root:root . "$HOME"
      - run: npm run test:all
