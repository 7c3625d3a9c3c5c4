#!/bin/sh
# A part of the observation: the content of text files, such as units and certificates. quorate never asks for a key.
#
# Arguments: LIMIT_BYTES [SECTION PATH]...
# Output: a section for each file that can be read
# Exit codes: none; the next part follows

text_limit=$1
shift

# print_seven_files SECTION PATH [SECTION PATH]...
# One process prints up to seven files. The lines that begin their sections are here-documents on the descriptors 3 to
# 9, which `head` reads like files.
print_seven_files() {
  head -q -c "$text_limit" -- \
    /proc/self/fd/3 "$2" \
    ${4:+/proc/self/fd/4} ${4:+"$4"} \
    ${6:+/proc/self/fd/5} ${6:+"$6"} \
    ${8:+/proc/self/fd/6} ${8:+"$8"} \
    ${10:+/proc/self/fd/7} ${10:+"${10}"} \
    ${12:+/proc/self/fd/8} ${12:+"${12}"} \
    ${14:+/proc/self/fd/9} ${14:+"${14}"} \
    3<<END 4<<END 5<<END 6<<END 7<<END 8<<END 9<<END

@${nonce:?} $1
END

@$nonce ${3-}
END

@$nonce ${5-}
END

@$nonce ${7-}
END

@$nonce ${9-}
END

@$nonce ${11-}
END

@$nonce ${13-}
END
}

# Keep the pairs whose file can be read.
pairs_left=$(($# / 2))
while [ "$pairs_left" -gt 0 ]; do
  if [ -f "$2" ] && [ -r "$2" ]; then set -- "$@" "$1" "$2"; fi
  shift 2
  pairs_left=$((pairs_left - 1))
done

while [ "$#" -gt 0 ]; do
  print_seven_files "$@"
  shift "$(($# < 14 ? $# : 14))"
done
