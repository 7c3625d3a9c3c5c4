# shellcheck shell=sh
# Tells a folder that is absent from one that cannot be seen.

# enter_if_present FOLDER
# Enters FOLDER, or ends the script: with 0 when it is certainly absent (its nearest existing parent can be searched),
# and otherwise with the exit code of cd.
enter_if_present() {
  nearest=$1
  until [ -e "$nearest" ] || [ -L "$nearest" ]; do
    nearest=$(dirname "$nearest")
  done
  cd "$nearest" || exit
  [ "$nearest" = "$1" ] || exit 0
}
