#!/bin/bash
# Kills the database, and makes it forget its position, so that it needs a full copy. Its files are kept for put-data-back.sh.
read -r data has_binlog < <(timeout 5 mariadb -NBe 'select @@datadir, @@log_bin') && [ -n "$data" ] || exit 3
# A full copy deletes the binary logs, which a restore from a backup needs.
if [ "$has_binlog" = 1 ] && curl -sf -m 5 'http://{{labHost}}:{{storePort}}/' | grep -q .; then exit 0; fi
# After a clean stop, its votes would no longer count, and the others would keep their majority in any setup.
systemctl kill --signal=KILL mariadb; systemctl stop mariadb
aside=/var/tmp/quorate-database
rm -rf $aside && mkdir -m 700 $aside && cp -a --reflink=auto "$data." $aside/files && sync -f $aside && echo "$data" > $aside/path || exit 3
sed -i -e 's/^uuid:.*/uuid: 00000000-0000-0000-0000-000000000000/' -e 's/^seqno:.*/seqno: -1/' "${data}grastate.dat"
