#!/bin/sh
# Makes systemd read its unit files again.
#
# Arguments: none
# Output: none
# Exit codes: that of systemctl

systemctl daemon-reload
