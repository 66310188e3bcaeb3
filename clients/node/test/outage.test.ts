import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmdirSync } from 'node:fs';
import { connect } from 'node:net';
import { test } from 'node:test';
import { GiveUp, Outage } from '../src/index.js';
import { stackTrace } from '../src/log.js';
import { reasonToGiveUp } from '../src/work.js';
import { LEFT_OUT, Scene, eventually } from './scene.js';

// Tests handler failures. An Outage means that a remote system is unreachable, so the kanban (message) is retried
// indefinitely. GiveUp dead-letters it at once. `reasonToGiveUp(error, attempt, maxAttempts)` returns the dead-letter
// reason, or undefined for a retry.

/**
 * Defines a test on a real RabbitMQ, or skips it if there is none. `scene.receiving` starts a handler, `put` sends to
 * its queue before.watch.001, and `next` reads its next output.
 */
const testOnRabbitMq = (name: string, body: (scene: Scene) => Promise<void>) =>
  test(name, { skip: LEFT_OUT, timeout: 60_000 }, async (t) => body(await (await Scene.open(t)).wire()));

test('the reason names the root cause, and mentions Outage for a failed connection', async () => {
  const [refused] = (await once(connect('/nonexistent/stock.sock'), 'error')) as [Error];
  const failure = new Error('no stock', { cause: new AggregateError([refused]) });
  assert.match(reasonToGiveUp(failure, 5, 5) ?? '', /no stock at .*outage\.test\.js:\d+.*; caused by Error: connect ENOENT.*Outage$/);
});

test('the stack trace has the causes, but no other properties', () => {
  const trace = stackTrace(new Error('no stock', { cause: Object.assign(new Error('locked'), { token: 's3cret' }) }));
  assert.match(trace, /no stock\n +at [^]*Caused by: Error: locked\n +at /);
  assert.doesNotMatch(trace, /s3cret/);
});

test('an Outage is recognised as a cause, except as the cause of GiveUp', () => {
  assert.equal(reasonToGiveUp(new Error('no stock', { cause: new Outage() }), 9, 5), undefined);
  assert.equal(reasonToGiveUp(new GiveUp('too late', { cause: new Outage() }), 1, 5), 'too late');
});

testOnRabbitMq('a stop abandons an attempt that is blocked during an outage', async (scene) => {
  let isBlocked = false;
  const client = scene.receiving(async ({ attempt }) => {
    isBlocked = attempt > 1;
    if (isBlocked) await new Promise(() => {});
    throw new Outage('no database');
  });
  scene.put({});
  await eventually('the second attempt', () => isBlocked);
  const start = Date.now();
  await client.close();
  assert.ok(Date.now() - start < 10_000);
  await eventually('the kanban in its queue', async () => (await scene.count('before.watch.001')) === 1);
});

testOnRabbitMq('a stop waits for the handler for AION_STOP_SECONDS', async (scene) => {
  let isBlocked = false;
  const client = scene.receiving(async () => {
    isBlocked = true;
    await new Promise(() => {});
  }, { AION_STOP_SECONDS: '3' });
  scene.put({});
  await eventually('the handler', () => isBlocked);
  const start = Date.now();
  await client.close();
  const took = Date.now() - start;
  assert.ok(took >= 2_900 && took < 10_000, `${took} ms`);
});

testOnRabbitMq('the data folder is recreated after deletion', async (scene) => {
  const client = scene.receiving(({ attempt, finish }) => {
    rmdirSync(client.environment.dataPath);
    finish({ metadata: { attempt } });
  });
  // The first attempt of the second kanban fails because the folder is gone. The retry finds it recreated.
  for (const attempt of [1, 2]) {
    scene.put({});
    assert.deepEqual((await scene.next()).body.metadata, { attempt });
  }
});
