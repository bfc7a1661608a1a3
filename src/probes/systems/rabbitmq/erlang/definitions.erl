%% The users, permissions and policies of a broker, one line for each. A short hash shows that a password has changed.
Line = fun(Format, Keys, Record) ->
  Text(unicode:characters_to_binary(io_lib:format(Format, [Text(proplists:get_value(Key, Record)) || Key <- Keys])))
end,
Hash = fun(User) ->
  {ok, Found} = rabbit_auth_backend_internal:lookup_user(proplists:get_value(user, User)),
  {hash, erlang:phash2(internal_user:get_password_hash(Found), 10000)}
end,
Facts = WhenReady(fun() ->
  [Line("user ~ts: tags ~ts [hash ~ts]", [user, tags, hash], [Hash(U) | U])
    || U <- rabbit_auth_backend_internal:list_users()] ++
  [Line("permissions of ~ts in ~ts: configure \"~ts\", write \"~ts\", read \"~ts\"", [user, vhost, configure, write, read], P)
    || P <- rabbit_auth_backend_internal:list_permissions()] ++
  [Line("topic permissions of ~ts in ~ts for ~ts: write \"~ts\", read \"~ts\"", [user, vhost, exchange, write, read], P)
    || P <- rabbit_auth_backend_internal:list_topic_permissions()] ++
  [Line(Kind ++ " ~ts in ~ts: \"~ts\", ~ts, priority ~ts, ~ts", [name, vhost, pattern, 'apply-to', priority, json],
      [{json, rabbit_json:encode(maps:from_list(proplists:get_value(definition, P)))} | P])
    || {Kind, All} <- [{"policy", rabbit_policy:list()}, {"operator policy", rabbit_policy:list_op()}], P <- All]
end),
