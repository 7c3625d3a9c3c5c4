#!/bin/sh
# Completes publish.sh after its answer was lost.
#
# Arguments: those of publish.sh
# Output: "created"
# Exit codes: 0 the object is there with the content that was sent; otherwise that of what failed

temporary=$1
object=$2
sha256=$3
folder=$4
vault=$5

[ "$(sha256sum <"$object")" = "$sha256  -" ] || exit
rm -f "$temporary" && sync "$folder" "$folder/.." "$vault" && printf created
