%% The limits that are in effect on a broker, one line for each.
Line = fun(Format, Values) -> Text(unicode:characters_to_binary(io_lib:format(Format, Values))) end,
LimitsOf = fun(Name) ->
  {ok, Found} = rabbit_auth_backend_internal:lookup_user(Name),
  maps:to_list(internal_user:get_limits(Found))
end,
Facts = WhenReady(fun() ->
  [Line("vm_memory_high_watermark: ~0p", [vm_memory_monitor:get_vm_memory_high_watermark()]),
   Line("disk_free_limit: ~0p", [rabbit_disk_monitor:get_disk_free_limit()])] ++
  [Line("user ~ts: ~ts ~0p", [Name, Limit, Number])
    || U <- rabbit_auth_backend_internal:list_users(), Name <- [proplists:get_value(user, U)], {Limit, Number} <- LimitsOf(Name)] ++
  [Line("virtual host ~ts: ~ts ~0p", [Host, Limit, Number]) || {Host, Limits} <- rabbit_vhost_limit:list(), {Limit, Number} <- Limits]
end),
