"""Reads a folder with Patroni's own loader, and uses its etcd client as a node does. Prints what it reads back."""
import json
import os
import sys

from patroni.config import Config
from patroni.dcs import get_dcs

dcs = get_dcs(Config(sys.argv[1]))
dcs.get_cluster()
dcs.touch_member({"state": "running"})
is_leader = dcs.attempt_to_acquire_leader()
dcs.set_config_value(json.dumps({"text": "written"}))
cluster = dcs.get_cluster()
print(json.dumps({"isLeader": bool(is_leader), "leader": cluster.leader.name, "config": cluster.config.data}), flush=True)
# The thread that watches never ends.
os._exit(0)
