-- What operators change in Keystone, one line for each. Its API would need a login, which takes a second and writes.
select concat('endpoint ', s.type, ' ', e.interface, ' ', coalesce(e.region_id, '-'), ': ', e.url, if(e.enabled and s.enabled, '', ' (disabled)'))
  from endpoint e join service s on s.id = e.service_id;
select concat('role ', r.name, ': user ', coalesce(u.name, a.actor_id), ', project ', coalesce(p.name, a.target_id))
  from assignment a join role r on r.id = a.role_id
  left join local_user u on u.user_id = a.actor_id left join project p on p.id = a.target_id;
select concat('user ', l.name, if(u.enabled, '', ' (disabled)')) from local_user l join user u on u.id = l.user_id;
select concat('project ', name, if(enabled, '', ' (disabled)')) from project where name not like '<<%';
