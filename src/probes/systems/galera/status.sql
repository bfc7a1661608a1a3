-- The state of a Galera node. Tables are read last, because a node outside of the primary component rejects that.
SHOW GLOBAL STATUS WHERE Variable_name IN (
  'wsrep_ready', 'wsrep_connected', 'wsrep_cluster_status', 'wsrep_cluster_size', 'wsrep_cluster_state_uuid',
  'wsrep_cluster_conf_id', 'wsrep_local_state_comment', 'wsrep_incoming_addresses', 'wsrep_provider_name',
  'wsrep_provider_version', 'wsrep_last_committed', 'wsrep_local_recv_queue', 'wsrep_flow_control_paused',
  'wsrep_local_bf_aborts', 'wsrep_local_cert_failures', 'Threads_connected');
SHOW GLOBAL VARIABLES WHERE Variable_name IN (
  'version', 'wsrep_on', 'wsrep_cluster_name', 'wsrep_cluster_address', 'wsrep_node_name', 'wsrep_node_address',
  'wsrep_sst_method', 'wsrep_provider_options', 'wsrep_desync', 'wsrep_reject_queries', 'wsrep_auto_increment_control',
  'auto_increment_increment', 'auto_increment_offset', 'read_only', 'max_connections', 'binlog_format',
  'default_storage_engine', 'innodb_autoinc_lock_mode', 'innodb_flush_log_at_trx_commit');
SELECT 'database', schema_name FROM information_schema.schemata ORDER BY schema_name LIMIT 200;
SELECT 'account', CONCAT(user, '@', host) FROM mysql.user ORDER BY user, host LIMIT 200;
SELECT 'openstack_hash', LEFT(CONCAT(authentication_string, 'none'), 7) FROM mysql.user
  WHERE user = 'openstack' AND host = '%' AND plugin = 'mysql_native_password';
