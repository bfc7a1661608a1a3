#!/bin/bash
# Prints the network card of the management network.
ip -4 -oneline route get {{labHost}} | grep -oP ' dev \K\S+'
