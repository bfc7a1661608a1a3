#!/bin/bash
# Prints the id that the learner has given to the resource of the VIP.
cibadmin --query --no-children --xpath "//primitive[instance_attributes/nvpair[@name='ip' and @value='{{vip}}']]" |
  grep -oP ' id="\K[^"]+'
