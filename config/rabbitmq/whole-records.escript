%% -*- erlang -*-
%% escript whole-records.escript FILE: prints where the whole records of a quorum queues' write-ahead log end, if more than zeros
%% follows them. Prints nothing for a sound file, and for another format than 1 (scripts/lib/repair.sh).

main([File]) ->
  {ok, All} = file:read_file(File),
  [io:format("~b~n", [byte_size(All) - byte_size(Rest)])
   || <<"RAWA", 1, Records/binary>> <- [All], Rest <- [skip(Records)], Rest =/= binary:copy(<<0>>, byte_size(Rest))].

%% The first record of a queue has its id, and later ones only its number.
skip(<<_:1, 0:1, _:22, Size:16, _:Size/binary, Entry/binary>> = Record) -> skip(Entry, Record);
skip(<<_:1, 1:1, _:22, Entry/binary>> = Record) -> skip(Entry, Record);
skip(Rest) -> Rest.

skip(<<Sum:32, Size:32, IndexAndTerm:16/binary, Data:Size/binary, Next/binary>>, Record) ->
  case erlang:adler32([IndexAndTerm, Data]) of
    Sum -> skip(Next);
    _ -> Record
  end;
skip(_, Record) -> Record.
