#!/bin/sh
# Removes from a host of the lab all that a case has left: units, data, quorate's files, and the journal.
systemctl kill --signal=KILL etcd 'quorate*' 2>/dev/null
systemctl stop etcd 'quorate*' 2>/dev/null
set -e
find /etc/systemd /run/systemd/system* -depth \( -name 'etcd*' -o -name 'quorate*' \) -exec rm -rf {} +
find /etc /run /run/lock /var/lib /var/log /var/cache /tmp /var/tmp /usr/local/bin -maxdepth 1 \
  \( -name '*etcd*' -o -name '*quorate*' \) -exec rm -rf {} +
if [ -e /opt/tools/head ]; then mv /opt/tools/head /usr/bin/; fi
if rm /etc/ssh/sshd_config.d/case.conf 2>/dev/null; then systemctl reload ssh; fi
rm -rf /root/operator /root/.local /root/.cache
systemctl reset-failed
journalctl --quiet --rotate
rm -f /var/log/journal/*/*@*
