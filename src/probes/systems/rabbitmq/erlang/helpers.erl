%% The beginning of every expression: catches errors, converts values to text, and finds the state of the broker.
Try = fun(Ask, Otherwise) -> try Ask() catch _:_ -> Otherwise end end,
Text = fun(Value) ->
  Printed = if is_binary(Value) -> Value; true -> io_lib:format("~0tp", [Value]) end,
  case unicode:characters_to_list(Printed) of
    Known when is_list(Known) -> unicode:characters_to_binary(lists:sublist(Known, 200));
    _ -> <<"?">>
  end
end,
Name = fun(Atom) when is_atom(Atom) -> atom_to_binary(Atom, utf8); (Other) -> Text(Other) end,
Names = fun(List) -> [Name(Item) || Item <- lists:usort(List)] end,
State = Try(fun() ->
  case {rabbit:is_running(), whereis(rabbit_outside_app_process)} of
    {true, _} -> running;
    {_, Process} when is_pid(Process) -> paused;
    _ -> case Try(fun() -> rabbit_boot_state:get() end, stopped) of
      stopped -> stopped;
      stopping -> stopped;
      _ -> booting
    end
  end
end, booting),
WhenReady = fun(Ask) -> case State of running -> Try(Ask, null); _ -> null end end,
%% The facts that change when brokers come and go.
Vitals = #{
  node => Name(node()),
  state => State,
  members => Try(fun() -> Names(rabbit_nodes:all()) end, Try(fun() -> Names(rabbit_nodes:list_members()) end, null)),
  running => WhenReady(fun() -> Names(Try(fun() -> rabbit_nodes:all_running() end, Try(fun() -> rabbit_nodes:list_running() end, null))) end),
  partitions => WhenReady(fun() -> Names(rabbit_node_monitor:partitions()) end),
  alarms => WhenReady(fun() -> [case Alarm of
      {{resource_limit, Resource, Where}, _} -> #{what => Name(Resource), node => Name(Where)};
      {What, _} -> #{what => Name(What), node => Name(node())}
    end || Alarm <- lists:sublist(rabbit_alarm:get_alarms(), 20)] end)},
