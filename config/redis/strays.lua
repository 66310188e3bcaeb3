-- Returns AION's keys from database 0, where a Redis that started without start.sh has replayed them, to database 1.
-- AION has worked on since then, so what database 1 has counts as newer, unless the clock of a rule says otherwise.
local call = redis.call
local stray = 'aion:stray'

local function mergeHash(key, command)
  local fields = call('HGETALL', stray)
  for i = 1, #fields, 2 do call(command, key, fields[i], fields[i + 1]) end
end

-- The fields of a rule belong together: one that is missing may be an alarm that was cleared.
local function mergeRule(key)
  local function clock(hash) return tonumber(call('HGET', hash, 'now')) or 0 end
  local onlyStarted = call('HLEN', key) <= 4 -- kind, seed, now, version
  if onlyStarted or clock(stray) > clock(key) then mergeHash(key, 'HSET') end
end

-- A stream takes entries only in the order of their ids.
local function mergeStream(key)
  local entries, order = {}, {}
  for _, stream in ipairs({stray, key}) do
    for _, entry in ipairs(call('XRANGE', stream, '-', '+')) do
      local place = string.format('%20s%20s', entry[1]:match('(%d+)-(%d+)')):gsub(' ', '0')
      if not entries[place] then order[#order + 1] = place end
      entries[place] = entry
    end
  end
  table.sort(order)
  call('DEL', key)
  for _, place in ipairs(order) do call('XADD', key, entries[place][1], unpack(entries[place][2])) end
end

local function bringBack(key)
  call('SELECT', 0)
  if call('MOVE', key, 1) == 1 then return end
  call('RENAME', key, stray)
  call('MOVE', stray, 1)
  call('SELECT', 1)
  local types = call('TYPE', stray).ok .. ' ' .. call('TYPE', key).ok
  if types == 'stream stream' then
    mergeStream(key)
  elseif types == 'hash hash' and key:find('^aion:{rules:') then
    mergeRule(key)
  elseif types == 'hash hash' then
    mergeHash(key, 'HSETNX')
  end
  call('DEL', stray)
end

-- The list of topics and the sum of their bytes follow from the streams.
local function recountStatics(prefix)
  local bytes = 0
  call('DEL', prefix .. 'topics')
  for _, key in ipairs(call('KEYS', prefix .. 'topic:*')) do
    for _, entry in ipairs(call('XRANGE', key, '-', '+')) do
      bytes = bytes + #entry[2][2]
      call('SADD', prefix .. 'topics', key:sub(#prefix + #'topic:' + 1))
      call('PERSIST', key)
    end
  end
  call('SET', prefix .. 'bytes', bytes)
end

local count = 0
for _, kind in ipairs({'{rules', '{static', 'history', 'cycles', 'snapshots'}) do
  call('SELECT', 0)
  for _, key in ipairs(call('KEYS', 'aion:' .. kind .. ':*')) do
    bringBack(key)
    count = count + 1
  end
end
call('SELECT', 1)
for _, key in ipairs(call('KEYS', 'aion:{static:*}:bytes')) do
  if key:find('^[^}]*}:bytes$') then recountStatics(key:match('^[^}]*}:')) end
end
return 'Keys of AION that were returned from database 0: ' .. count
