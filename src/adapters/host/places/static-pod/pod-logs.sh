# shellcheck shell=sh
# Sets $pod_logs to the directory in which kubelet keeps the logs of pods.

pod_logs=/var/log/pods
if [ -f /var/lib/kubelet/config.yaml ]; then
  configured_logs=$(sed -n "s,^podLogsDir: *[\"']*\(/[^\"' ]*\).*,\1,p" /var/lib/kubelet/config.yaml)
  # shellcheck disable=SC2034 # the including script reads it
  pod_logs=${configured_logs:-$pod_logs}
fi
