#!/bin/bash
# Prints the fencing levels of each controller, with the kind of each device.
cibadmin --query | python3 -c '
import re, sys
from xml.etree import ElementTree

cib = ElementTree.parse(sys.stdin)
devices = {device.get("id"): device for device in cib.findall(".//resources//primitive[@class=\"stonith\"]")}


def describe(name, node):
    if name not in devices:
        return name + " (no such device)"
    pairs = devices[name].findall("instance_attributes/nvpair")
    if not any(pair.get("name") in ("pcmk_host_list", "pcmk_host_map") and node in pair.get("value") for pair in pairs):
        return name + " (not for this controller)"
    return {"fence_redfish": "BMC", "fence_eps": "strip"}.get(devices[name].get("type"), name)


for node in "controller1", "controller2", "controller3":
    levels = [level for level in cib.iter("fencing-level")
              if level.get("target") == node or re.search(level.get("target-pattern", "^$"), node)]
    levels.sort(key=lambda level: int(level.get("index")))
    texts = [" and ".join(describe(name, node) for name in level.get("devices").split(",")) for level in levels]
    print(node + ":", ", then ".join(texts) or "no levels")
'
