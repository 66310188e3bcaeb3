// A microservice for benchmarks/cycles. `cycle send COUNT` sends one kanban per cycle. `cycle receive COUNT` prints, for each kanban, the
// microseconds from its due time until the handler received it.
import { setImmediate as nextLoopTurn } from 'node:timers/promises';
import { connect } from '../src/index.js';

const count = Number(process.argv[3]);
const client = connect();

/** Returns microseconds on the monotonic clock, which all processes of a machine share. */
function nowMicros(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

async function send(): Promise<void> {
  const cycleMicros = Number(process.env['AION_CYCLE_MICROS']);
  const sleepCell = new Int32Array(new SharedArrayBuffer(4));
  const confirms: Promise<string>[] = [];
  // The first send waits for the connection.
  await client.send({ metadata: { due: nowMicros() } });
  for (let due = nowMicros(); confirms.length < count - 1; due += cycleMicros) {
    // Atomics.wait on a cell that never changes is a precise sleep. setTimeout has only millisecond precision.
    Atomics.wait(sleepCell, 0, 0, (due - nowMicros()) / 1000);
    confirms.push(client.send({ metadata: { due, fill: 'x'.repeat(60) } }));
    // Yield twice, because amqplib writes to the socket in its own setImmediate callback, which runs after our first one.
    await nextLoopTurn();
    await nextLoopTurn();
    // Limit the unconfirmed kanban to the size of the client's send window.
    await confirms.at(-32);
  }
  await Promise.all(confirms);
}

async function receive(): Promise<void> {
  const latencies: number[] = [];
  await new Promise<void>((done) => {
    client.receive((work) => {
      if (latencies.push(nowMicros() - (work.kanban.metadata['due'] as number)) === count) done();
    });
  });
  console.log(latencies.join('\n'));
}

await (process.argv[2] === 'send' ? send() : receive());
await client.close();
