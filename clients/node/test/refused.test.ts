import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ConsumeMessage } from 'amqplib';
import { DeadMessage } from '../src/dead.js';
import { environmentOf } from '../src/environment.js';
import { UnconfirmedMessages, type Entry } from '../src/unconfirmed.js';
import { LEFT_OUT, Scene, eventually } from './scene.js';

// Tests that a message that RabbitMQ rejects as too large does not block later ones. A Scene is a service on a real
// RabbitMQ: `receiving` starts its handler, `put` sends it a message, `next` reads an output, and `left` counts the
// queued inputs.

const LARGEST = Number(process.env['AION_TEST_RABBITMQ_LARGEST']);
const skip = LEFT_OUT || (!LARGEST && 'left out: AION_TEST_RABBITMQ_LARGEST is not set, the most bytes that RabbitMQ takes in a message');

test('an output that RabbitMQ rejects is dead-lettered, and the others continue', { skip, timeout: 60_000 }, async (t) => {
  const scene = await (await Scene.open(t)).wire();
  scene.receiving((work) => {
    const n = Number(work.kanban.metadata['n']);
    work.finish({ metadata: { n, text: n === 20 || n === 21 ? 'x'.repeat(LARGEST) : '' } });
  });
  for (let n = 0; n < 40; n++) scene.put({ metadata: { n } }, { messageId: `m${n}` });
  // Outputs may be duplicated: messages in flight when RabbitMQ closed the channel are sent again.
  const received = new Set<number>();
  while (received.size < 38) received.add((await scene.next()).body.metadata.n);
  assert.ok(!received.has(20) && !received.has(21));
  const dead = new Map<string | undefined, unknown>();
  while (dead.size < 2) {
    const { id, headers } = await scene.next('dead');
    dead.set(id, headers['aion-dead-reason']);
  }
  assert.deepEqual([...dead.keys()].sort(), ['m20', 'm21']);
  for (const reason of dead.values()) assert.match(String(reason), /^its output was refused: RabbitMQ rejects it \(PRECONDITION_FAILED - message size/);
  await eventually('all is settled', async () => (await scene.left()) === 0);
});

test('the rejected message is identified by resending one at a time', () => {
  // RabbitMQ closes the channel without naming the rejected message, here "b". `lostOverOne` records such a close, and
  // returns the message if only one was in flight. 32 is the limit for unconfirmed messages.
  const unconfirmed = new UnconfirmedMessages(32);
  const entries = ['a', 'b', 'c'].map((key): Entry => ({ message: { exchange: 'e', key, body: Buffer.alloc(0), properties: () => ({}) }, properties: {}, sequence: 0, returned: false, done: () => {} }));
  entries.forEach((entry, index) => unconfirmed.sending(entry, index + 1));
  assert.equal(unconfirmed.lostOverOne(), undefined);
  for (const [index, entry] of entries.entries()) {
    // The oldest message may be resent without a pause, but no other while it is in flight.
    assert.deepEqual([unconfirmed.oldestWaiting, unconfirmed.mayAgain, unconfirmed.pauseMillis], [entry, true, 0]);
    unconfirmed.sending(entry, index + 1);
    assert.equal(unconfirmed.mayAgain, false);
    if (entry.message.key === 'b') assert.equal(unconfirmed.lostOverOne(), entry);
    else assert.deepEqual(unconfirmed.acked(index + 1, false), [entry]);
  }
  assert.equal(unconfirmed.size, 0);
});

test('an oversized dead-letter body is saved to a file', () => {
  const home = mkdtempSync(join(tmpdir(), 'aion-node-'));
  try {
    const environment = environmentOf({ AION_AMQP_URL: 'amqp://x', SERVICE_NAME: 'a', AION_HOME: home });
    const message = { content: Buffer.from('much'), properties: { contentType: 'text/plain', messageId: 'm', headers: {} } } as unknown as ConsumeMessage;
    // The arguments are the message, its id, the dead-letter reason, the environment and the time.
    const dead = new DeadMessage(message, 'm', 'no lens', environment, 5);
    assert.equal(dead.shrink(new Error('message size 4 is larger than configured max size 3')), undefined);
    const folder = join(home, 'Data/a_1/dead');
    const file = join(folder, readdirSync(folder)[0]!);
    assert.equal(readFileSync(file, 'utf8'), 'much');
    assert.deepEqual(JSON.parse(dead.body.toString()).fileList, [file]);
    assert.equal(dead.properties.headers['aion-dead-reason'], `no lens; RabbitMQ does not accept its body of 4 bytes, which was saved in the file ${file}`);
    // `shrink` returns undefined on success. A second call drops large headers, and a third has nothing left to remove.
    assert.equal(dead.shrink(new Error('whatever')), undefined);
    assert.ok(dead.shrink(new Error('whatever')));
  } finally {
    rmSync(home, { recursive: true });
  }
});
