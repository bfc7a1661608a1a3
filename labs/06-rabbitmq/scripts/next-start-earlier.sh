#!/bin/bash
# Asks the running broker whether it could read and accept its files at a new start.
systemctl is-active --quiet rabbitmq-server || exit 0
as_broker() { setpriv --reuid rabbitmq --regid rabbitmq --init-groups "$@"; }
refuse() { [ -z "$1" ] || { echo "$2$1"; exit 1; }; }

refuse "$(as_broker find -L /etc/rabbitmq/{,rabbitmq.conf,rabbitmq-env.conf,advanced.config,enabled_plugins,conf.d,conf.d/*.conf} \
  -maxdepth 0 ! -readable -print -quit 2>/dev/null)" 'the user rabbitmq may not read '
refuse "$(as_broker find /var/lib/rabbitmq/mnesia/{,rabbit@*} /var/log/rabbitmq/{,rabbit@*.log} \
  -maxdepth 0 ! -writable -print -quit 2>/dev/null)" 'the user rabbitmq may not write '

# The broker has accepted the files that are older than its start.
started=$(systemctl show rabbitmq-server -P ExecMainStartTimestamp)
[ -n "$(find -L /etc/rabbitmq -type f -newerct "$started" -print -quit)" ] || exit 0
# erl_call reads the cookie from HOME. Cuttlefish is RabbitMQ's parser; without a schema of a plugin, its keys are unknown.
refuse "$(HOME=/var/lib/rabbitmq timeout 3 erl_call -address 127.0.0.1:25672 -fetch_stdout -no_result_term -e 2>/dev/null <<'ERLANG' | grep -m 1 '^/etc/'
Schema = cuttlefish_schema:files(filelib:wildcard(filename:dirname(code:lib_dir(rabbit)) ++ "/*/priv/schema/*.schema")),
Say = fun(Place, Error) -> io:format("~s: ~ts~n", [Place, cuttlefish_error:xlate(Error)]) end,
case cuttlefish_conf:files(filelib:wildcard("/etc/rabbitmq/rabbitmq.conf") ++ filelib:wildcard("/etc/rabbitmq/conf.d/*.conf")) of
  {errorlist, [{error, Error} | _]} -> Say("/etc/rabbitmq", Error);
  Settings -> case cuttlefish_generator:map(Schema, Settings) of
    {error, _, {errorlist, [{error, Error} | _]}} -> Say("/etc/rabbitmq", Error);
    _ -> ok
  end
end,
case file:consult("/etc/rabbitmq/advanced.config") of
  {error, {_, _, _} = Wrong} -> io:format("/etc/rabbitmq/advanced.config:~ts~n", [file:format_error(Wrong)]);
  _ -> ok
end.
ERLANG
)"
