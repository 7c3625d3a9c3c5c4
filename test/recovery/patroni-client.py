"""Uses Patroni's own etcd client: writes each line of the input as the cluster's configuration, and reads it back."""
import json
import sys

from patroni.dcs import get_dcs

dcs = get_dcs({"scope": "trial", "name": "one", "ttl": 30, "loop_wait": 1, "retry_timeout": 10,
               "etcd3": json.loads(sys.argv[1])})
for line in sys.stdin:
    try:
        dcs.set_config_value(json.dumps({"text": line.strip()}))
        print(dcs.get_cluster().config.data["text"], flush=True)
    except Exception as error:
        print("failed: " + type(error).__name__, flush=True)
