import { z } from 'zod'
import type { Needs } from '../../ask/needs.ts'
import type { SectionOutput } from '../../probe.ts'
import { serviceFiles } from './transport.ts'

/**
 * Erlang code that every expression begins with: it catches errors, converts values to text, and finds the state of the
 * broker.
 */
const beginning = `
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
WhenReady = fun(Ask) -> case State of running -> Try(Ask, null); _ -> null end end,`

/** The facts that change when brokers come and go. */
const vitals = `
  node => Name(node()),
  state => State,
  members => Try(fun() -> Names(rabbit_nodes:all()) end, Try(fun() -> Names(rabbit_nodes:list_members()) end, null)),
  running => WhenReady(fun() -> Names(Try(fun() -> rabbit_nodes:all_running() end, Try(fun() -> rabbit_nodes:list_running() end, null))) end),
  partitions => WhenReady(fun() -> Names(rabbit_node_monitor:partitions()) end),
  alarms => WhenReady(fun() -> [case Alarm of
      {{resource_limit, Resource, Where}, _} -> #{what => Name(Resource), node => Name(Where)};
      {What, _} -> #{what => Name(What), node => Name(node())}
    end || Alarm <- lists:sublist(rabbit_alarm:get_alarms(), 20)] end)`

/** Erlang code that prints the result as JSON in ASCII. */
const end = `
Answer = rabbit_json:encode(Facts),
io:put_chars(case re:run(Answer, "[^ -~]") of
  nomatch -> Answer;
  _ -> [if Char < 128 -> Char; Char < 65536 -> [92, io_lib:format("u~4.16.0b", [Char])]; true -> 63 end
    || Char <- unicode:characters_to_list(Answer)]
end).
`

/**
 * One Erlang expression that collects all facts about a broker. `erl_call` runs it in milliseconds, where `rabbitmqctl`
 * needs more than a second, and also works while the broker is waiting, paused or stopped. Each part catches its own
 * errors, so that one that this version or state does not have does not affect the others. No part asks another node,
 * which may hang. Written for RabbitMQ 3.10 and 4.0; if a function has another name in one of them, both are tried.
 * `Urls` has the `transport_url` of each service, as bytes. Their users and passwords are tested here, so that no
 * password leaves the controller. A server without a user is refused: the services would connect as `guest`. So is a
 * user who may only connect from the loopback address, where no broker listens. `Barrier` finds what refuses a right
 * password. Other backends and limits may ask other machines, so they are asked once for each user, and not for long.
 */
const expression = `${beginning}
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
Facts = #{${vitals},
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
},${end}`

/** The port of Erlang's distribution protocol, for other nodes and for tools. */
export const distributionPort = 25672

/**
 * Shell text that defines `ask ADDRESS [ARGUMENT]`, which runs the expression in the broker. `$2` in the expression is
 * the argument.
 */
const callBroker = (seconds: { readonly atMost: number; readonly grace: number }, expression: string): string =>
  `ask() {
  timeout -k ${seconds.grace} ${seconds.atMost} erl_call -address "$1:${distributionPort}" -timeout 2 -fetch_stdout -no_result_term -e <<EXPRESSION
${expression}EXPRESSION
}`

/** Shell text that calls `ask` for the loopback address, or else for the address that the broker listens on. */
const callWhereItListens = (argument: string): string => `ask 127.0.0.1 ${argument}
  code=$?
  [ $code = 1 ] || exit $code
  address=$(ss -Hltn 'sport = :${distributionPort}' | { read -r state received sent socket rest && echo "\${socket%:*}"; })
  case $address in
    '') echo 'nothing listens on port ${distributionPort}'; exit 1 ;;
    0.0.0.0|'*'|'[::]'|127.*) exit 1 ;;
  esac
  ask "$address" ${argument}`

/**
 * The needs of `askBroker`: the `transport_url` of each service as an Erlang list of bytes, so that no character in it is
 * taken for code.
 */
export const brokerNeeds: Needs = {
  perl: {
    transport_urls: String.raw`0, join ",", map {
  my ($url, $is_continued, $is_default) = ("");
  for (-f $_ ? first_lines($_, 5000) : ()) {
    tr/\r//d;
    if (s/^[ \t]+//) { $url .= $_ if $is_continued; next }
    $is_default = /^\[DEFAULT\][ \t]*$/ if /^\[/;
    $url = $_ if $is_continued = $is_default && s/^transport_url[ \t]*[=:][ \t]*//;
  }
  $url =~ s/[ \t]+$//;
  $url =~ s/^(["'])(.*)\1$/$2/;
  "[" . join(",", 0, -f $_ ? unpack("C2000", "$url/") : (), 0) . "]";
} qw(${serviceFiles.join(' ')})`
  }
}

/**
 * Shell text that runs the expression in the broker of this controller. erl_call reads the cookie from the broker's
 * home directory: a command line, which every user can read, has neither the cookie nor a password. The port is used
 * directly, so that a broker answers even if it has a wrong name or epmd has forgotten it.
 */
export const askBroker = `
${callBroker({ atMost: 3, grace: 1 }, `Urls = [$2],${expression}`)}
export HOME=/var/lib/rabbitmq
if command -v erl_call >/dev/null; then
  result_of transport_urls
  ${callWhereItListens('"$result"')}
else
  # Its command line can be read by everybody: passwords are not asked about in this way.
  timeout -k 1 4 rabbitmqctl --quiet eval "$(cat <<EXPRESSION
Urls = [],${expression}EXPRESSION
)" | head -n 1
fi`

/**
 * Shell text that only asks for the facts that change when brokers come and go, and only with erl_call, which is fast.
 */
export const askBrokerVitals = (seconds: { readonly atMost: number; readonly grace: number }): string => `
${callBroker(seconds, `${beginning}\nFacts = #{${vitals}},${end}`)}
export HOME=/var/lib/rabbitmq
  ${callWhereItListens('')}`

/** Node names, such as `rabbit@controller1`. */
const nodes = z.array(z.string().max(200)).max(20)
const texts = z.array(z.string()).max(200)

const queue = z.object({
  vhost: z.string(),
  name: z.string(),
  kind: z.string(),
  durable: z.boolean(),
  exclusive: z.boolean(),
  leader: z.string(),
  members: nodes,
  synchronised: nodes
})
export type Queue = z.infer<typeof queue>

const policy = z.object({
  vhost: z.string(),
  name: z.string(),
  pattern: z.string(),
  to: z.string(),
  priority: z.number(),
  definition: z.string()
})
export type Policy = z.infer<typeof policy>

/** Why a broker refuses a right password: it offers no mechanism for one, a backend refuses, or a limit is reached. */
export const loginBarriers = ['mechanism', 'backend', 'limit'] as const

/** A broker's answer to a login; `local` is a user who may only connect from the loopback address. */
const login = z.enum(['accepted', 'local', 'refused', ...loginBarriers])
export type Login = z.infer<typeof login>

/** A value that is missing in some versions of RabbitMQ or states of the broker. */
const optional = <T extends z.ZodType>(schema: T) => schema.nullable().transform((value) => value ?? undefined)

/** A value that old submissions do not have. */
const later = <T extends z.ZodType>(schema: T) => schema.nullish().transform((value) => value ?? undefined)

const broker = z.object({
  node: z.string().max(200),
  state: z.enum(['running', 'booting', 'paused', 'stopped']),
  version: optional(z.string()),
  erlang: z.string(),
  members: optional(nodes),
  running: optional(nodes),
  partitions: optional(nodes),
  handling: optional(z.string()),
  /** The nodes of `pause_if_all_down`: a broker that sees none of them pauses. */
  awaited: later(nodes),
  ticktime: optional(z.number()),
  alarms: optional(z.array(z.object({ what: z.string(), node: z.string() }))),
  /** This version can mirror classic queues. Old submissions do not say it. */
  mirroring: z.boolean().default(true),
  policies: optional(z.array(policy)),
  queues: optional(z.array(queue)),
  queueCount: optional(z.number()),
  users: optional(z.array(z.object({ name: z.string(), tags: texts }))),
  permissions: optional(
    z.array(
      z.object({ user: z.string(), vhost: z.string(), configure: z.string(), write: z.string(), read: z.string() })
    )
  ),
  vhosts: optional(texts),
  loopback: optional(texts),
  /** For each server of each service. Old submissions have `accepted` instead, which sums up those of Nova. */
  logins: later(z.array(z.array(login)).max(10)),
  accepted: later(z.boolean())
})
export type Broker = z.infer<typeof broker>

/** The result of a request to a broker. */
export type BrokerAnswer<T = Broker> =
  | { readonly kind: 'answer'; readonly broker: T }
  /** It accepts connections, but does not answer in time. */
  | { readonly kind: 'hung' }
  /** A program listens on the distribution port, but rejects the cookie. */
  | { readonly kind: 'rejected' }
  | { readonly kind: 'down' }

/** Exit codes of `timeout` and `erl_call` after a time-out. */
const timedOut = [124, 137, 142]

const readAnswer = <T>({ output, exitCode }: SectionOutput, schema: z.ZodType<T>): BrokerAnswer<T> | undefined => {
  if (timedOut.includes(exitCode)) return { kind: 'hung' }
  if (exitCode === 0) {
    const read = schema.safeParse(parseJson(output.trim()))
    return read.success ? { kind: 'answer', broker: read.data } : undefined
  }
  if (/nothing listens on port/.test(output)) return { kind: 'down' }
  return /failed to connect to node|Authentication failed|can't (?:open cookie|create C node)/.test(output)
    ? { kind: 'rejected' }
    : undefined
}

/** Reads the output of `askBroker`; undefined if it is not understood. */
export const readBroker = (section: SectionOutput): BrokerAnswer | undefined => readAnswer(section, broker)

const vitalsOfBroker = broker.pick({
  node: true,
  state: true,
  members: true,
  running: true,
  partitions: true,
  alarms: true
})

/** Reads the output of `askBrokerVitals`; undefined if it is not understood. */
export const readBrokerVitals = (section: SectionOutput): BrokerAnswer<z.infer<typeof vitalsOfBroker>> | undefined =>
  readAnswer(section, vitalsOfBroker)

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
