#!/bin/sh
# Removes the record that start.sh keeps beside the logs of etcd's pod.
#
# Arguments: none
# Output: none
# Exit codes: 0 also when there is no record; otherwise that of rm

set -eu
. ./restarts.sh

for log_folder in $(print_log_folders etcd); do
  rm -f -- "$log_folder/etcd/$first_start_file"
done
