# What the benchmarks run on: A hands on to B; both are played by the benchmark itself, and 18 microservices more run
# beside them, each with its queue, as on a real device. At the end those of single benchmarks.
microservices:
  # As of services that run: no hint is made that would start them.
  bench-a:
    startup: yes
    always: yes
    nextService:
      default: [{name: bench-b}]
  bench-b: {startup: yes, always: yes}
  idle-01: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-02: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-03: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-04: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-05: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-06: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-07: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-08: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-09: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-10: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-11: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-12: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-13: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-14: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-15: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-16: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-17: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  idle-18: {startup: yes, always: yes, directoryPath: benchmarks, command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.benchmarks.Idle]}
  # Two more that speak gRPC through status-kanban.
  bench-c:
    startup: yes
    always: yes
    nextService:
      default: [{name: bench-d}]
  bench-d: {startup: yes, always: yes}
  # And two of which the receiver is fast.
  bench-e:
    startup: yes
    always: yes
    nextService:
      default: [{name: bench-f}]
  bench-f: {startup: yes, always: yes, fast: yes}
  # And a way to it through another fast one.
  bench-g:
    startup: yes
    always: yes
    nextService:
      default: [{name: bench-h}]
  bench-h:
    startup: yes
    always: yes
    fast: yes
    nextService:
      default: [{name: bench-f}]
