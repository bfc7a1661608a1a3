%% All facts about a broker. Each part catches its own errors, so that one that this version or state does not have does not
%% affect the others. No part asks another node, which may hang. Written for RabbitMQ 3.10 and 4.0; if a function has another
%% name in one of them, both are tried.
%%
%% Urls has the transport_url of each service, as bytes. Their users and passwords are tested here. A server without a user is
%% refused: the services would connect as guest. So is a user who may only connect from the loopback address, where no broker
%% listens. Barrier finds what refuses a right password. Other backends and limits may ask other machines, so they are asked
%% once for each user, and not for long.
Setting = fun(Key) -> Try(fun() -> element(2, application:get_env(rabbit, Key)) end, null) end,
Get = fun(Key, List) -> proplists:get_value(Key, List, <<>>) end,
Queue = fun(Record) ->
  {resource, Vhost, queue, Queue} = amqqueue:get_name(Record),
  Kind = amqqueue:get_type(Record),
  Process = amqqueue:get_pid(Record),
  Home = if is_pid(Process) -> node(Process); is_tuple(Process) -> element(2, Process); true -> none end,
  Leader = if
    is_tuple(Process) ->
      case Try(fun() -> ra_leaderboard:lookup_leader(element(1, Process)) end, undefined) of
        {_, Current} -> Current;
        _ -> Home
      end;
    true -> Home
  end,
  Mirrors = Try(fun() -> [node(Mirror) || Mirror <- amqqueue:get_slave_pids(Record)] end, []),
  Synchronised = Try(fun() -> [node(Mirror) || Mirror <- amqqueue:get_sync_slave_pids(Record)] end, []),
  Members = Try(fun() -> maps:get(nodes, amqqueue:get_type_state(Record)) end, [Home | Mirrors]),
  #{vhost => Text(Vhost), name => Text(Queue), kind => Name(Kind), durable => amqqueue:is_durable(Record),
    exclusive => amqqueue:get_exclusive_owner(Record) =/= none, leader => Name(Leader), members => Names(Members),
    synchronised => Names(case Kind of rabbit_classic_queue -> [Home | Synchronised]; _ -> Members end)}
end,
Briefly = fun(Ask) ->
  {Self, Tag} = {self(), make_ref()},
  Asker = spawn(fun() -> Self ! {Tag, Try(Ask, failed)} end),
  receive {Tag, Answer} -> Answer after 400 -> exit(Asker, kill), late end
end,
Barrier = fun(User, Password) ->
  HasMechanism = [M || M <- Setting(auth_mechanisms), M =:= 'PLAIN' orelse M =:= 'AMQPLAIN'] =/= [],
  Backend = case Setting(auth_backends) of
    [rabbit_auth_backend_internal] -> {ok, User};
    _ -> Briefly(fun() -> rabbit_access_control:check_user_pass_login(User, Password) end)
  end,
  case {HasMechanism, Backend} of
    {false, _} -> mechanism;
    {_, {ok, _}} -> case Briefly(fun() -> {rabbit_vhost_limit:is_over_connection_limit(<<"/">>),
        rabbit_auth_backend_internal:is_over_connection_limit(User)} end) of
      {Vhost, Own} when is_tuple(Vhost); is_tuple(Own) -> limit;
      _ -> accepted
    end;
    _ -> backend
  end
end,
Once = fun(Key, Ask) -> case get(Key) of undefined -> put(Key, Ask()), get(Key); Known -> Known end end,
Run = make_ref(),
Login = fun(Credentials) ->
  [User | Password] = binary:split(Credentials, <<":">>),
  Decode = fun(Part) -> unicode:characters_to_binary(uri_string:percent_decode(Part)) end,
  Secret = Decode(iolist_to_binary(Password)),
  case rabbit_auth_backend_internal:user_login_authentication(Decode(User), [{password, Secret}]) of
    {ok, _} -> case lists:member(Decode(User), Setting(loopback_users)) of
      true -> local;
      _ -> Once({Run, User}, fun() -> Barrier(Decode(User), Secret) end)
    end;
    _ -> refused
  end
end,
Logins = fun(Url) ->
  [_, Behind] = binary:split(list_to_binary(Url), <<"://">>),
  [Servers | _] = binary:split(Behind, [<<"/">>, <<"?">>, <<"#">>]),
  [case string:split(Server, <<"@">>, trailing) of
    [Credentials, _] -> Try(fun() -> Login(Credentials) end, refused);
    _ -> refused
  end || Server <- lists:sublist(binary:split(Servers, <<",">>, [global]), 20), Server =/= <<>>]
end,
Queues = WhenReady(fun() -> rabbit_amqqueue:list() end),
Facts = Vitals#{
  version => Try(fun() -> Text(list_to_binary(rabbit_misc:version())) end, null),
  erlang => list_to_binary(erlang:system_info(otp_release)),
  handling => case Setting(cluster_partition_handling) of
    null -> null;
    Handling when is_tuple(Handling) -> Name(element(1, Handling));
    Handling -> Name(Handling)
  end,
  awaited => case Setting(cluster_partition_handling) of
    {pause_if_all_down, Awaited, _} -> Try(fun() -> Names(Awaited) end, null);
    _ -> null
  end,
  ticktime => Try(fun() -> case net_kernel:get_net_ticktime() of {_, Seconds} -> Seconds; Seconds -> Seconds end end, null),
  mirroring => begin code:ensure_loaded(amqqueue), erlang:function_exported(amqqueue, get_slave_pids, 1) end,
  policies => WhenReady(fun() -> [#{vhost => Text(Get(vhost, P)), name => Text(Get(name, P)),
      pattern => Text(Get(pattern, P)), to => Text(Get('apply-to', P)), priority => Get(priority, P),
      definition => rabbit_json:encode(maps:from_list(Get(definition, P)))}
    || P <- lists:sublist(rabbit_policy:list(), 50)] end),
  queues => case Queues of null -> null; _ -> [Found || Found <- [Try(fun() -> Queue(Record) end, null)
    || Record <- lists:sublist(Queues, 200)], Found =/= null] end,
  queueCount => case Queues of null -> null; _ -> length(Queues) end,
  users => WhenReady(fun() -> [#{name => Text(Get(user, U)), tags => [Name(Tag) || Tag <- Get(tags, U)]}
    || U <- lists:sublist(rabbit_auth_backend_internal:list_users(), 100)] end),
  permissions => WhenReady(fun() -> [#{user => Text(Get(user, P)), vhost => Text(Get(vhost, P)),
      configure => Text(Get(configure, P)), write => Text(Get(write, P)), read => Text(Get(read, P))}
    || P <- lists:sublist(rabbit_auth_backend_internal:list_permissions(), 200)] end),
  vhosts => WhenReady(fun() -> [Text(Vhost) || Vhost <- lists:sublist(rabbit_vhost:list_names(), 50)] end),
  loopback => Try(fun() -> [Text(User) || User <- Setting(loopback_users)] end, null),
  logins => WhenReady(fun() -> [Try(fun() -> Logins(Url) end, []) || Url <- Urls] end)
},
