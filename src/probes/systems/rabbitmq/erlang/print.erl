%% The end of every expression: prints Facts as JSON in ASCII.
Answer = rabbit_json:encode(Facts),
io:put_chars(case re:run(Answer, "[^ -~]") of
  nomatch -> Answer;
  _ -> [if Char < 128 -> Char; Char < 65536 -> [92, io_lib:format("u~4.16.0b", [Char])]; true -> 63 end
    || Char <- unicode:characters_to_list(Answer)]
end).
