#!/bin/bash
# Prints the outlets that the devices with the agent fence_eps would switch for each controller.
cibadmin --query | python3 -c '
import re, sys
from xml.etree import ElementTree

devices = ElementTree.parse(sys.stdin).findall(".//resources//primitive[@type=\"fence_eps\"]")
for node in "controller1", "controller2", "controller3":
    outlets = set()
    for device in devices:
        values = {pair.get("name"): pair.get("value") for pair in device.findall("instance_attributes/nvpair")}
        mapped = dict(re.findall(r"([^\s;:=]+)[:=]([^\s;]+)", values.get("pcmk_host_map", "")))
        if node in mapped or node in re.split(r"[\s,;]+", values.get("pcmk_host_list", "")):
            outlets.add(values.get("plug") or values.get("port") or mapped.get(node, "no number"))
    print(node + ":", " and ".join(sorted(outlets)) or "no device")
'
