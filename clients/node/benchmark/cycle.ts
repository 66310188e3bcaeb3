// A microservice of benchmarks/cycles: `cycle send COUNT` sends a kanban in each cycle, and `cycle receive COUNT` prints for each the
// microseconds from when it was due until its handler had it.
import { setImmediate as turn } from 'node:timers/promises';
import { connect } from '../src/index.js';

const count = Number(process.argv[3]);
const client = connect();

/** Of a clock that is the same for all processes of a machine. */
function micros(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

async function send(): Promise<void> {
  const cycle = Number(process.env['AION_CYCLE_MICROS']);
  const never = new Int32Array(new SharedArrayBuffer(4));
  const confirms: Promise<string>[] = [];
  // The first one waits for the connection.
  await client.send({ metadata: { due: micros() } });
  for (let due = micros(); confirms.length < count - 1; due += cycle) {
    // setTimeout is exact to a millisecond only.
    Atomics.wait(never, 0, 0, (due - micros()) / 1000);
    confirms.push(client.send({ metadata: { due, fill: 'x'.repeat(60) } }));
    // amqplib writes to the socket in an immediate of its own, which follows our first one.
    await turn();
    await turn();
    // As many unconfirmed as the client sends at once.
    await confirms.at(-32);
  }
  await Promise.all(confirms);
}

async function receive(): Promise<void> {
  const delays: number[] = [];
  await new Promise<void>((done) => {
    client.receive((work) => {
      if (delays.push(micros() - (work.kanban.metadata['due'] as number)) === count) done();
    });
  });
  console.log(delays.join('\n'));
}

await (process.argv[2] === 'send' ? send() : receive());
await client.close();
