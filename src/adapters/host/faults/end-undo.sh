#!/bin/sh
# Ends what schedule-undo.sh has begun. If this script is cut short, the waiting process still does the undo.
#
# Arguments: DIRECTORY RUNS_UNDO
# Output: none
# Exit codes: 0 also when nothing is pending; 84 untrusted link; otherwise that of the undo

set -eu
. ../scripts/lib/enter-folder.sh

[ -d "$1" ] || exit 0
create_and_enter_own_folder "$1"
cd /
if [ "$2" = 1 ] && [ -f "$1/undo" ]; then sh "$1/undo" </dev/null; fi
rm -rf -- "$1"
