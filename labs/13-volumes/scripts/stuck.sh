#!/bin/bash
# A worker sets launched_at when it has created a volume.
# An experiment that fails may be unable to delete its own volumes. The next one removes them.
mariadb -NB cinder <<'SQL'
select concat(ifnull(display_name, id), ' stays in ', status) from volumes
  where not deleted and status in ('creating', 'deleting') and ifnull(updated_at, created_at) < utc_timestamp() - interval 3 minute
    and ifnull(display_name, '') not like 'quorate-%' limit 5;
select concat(ifnull(display_name, id), ' is available, but no worker has created it') from volumes
  where not deleted and status = 'available' and launched_at is null limit 5;
select 'no volume stuck has been deleted' where not exists (select * from volumes where display_name = 'stuck' and deleted);
SQL
