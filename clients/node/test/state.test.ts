import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Log, type Handler, type Json } from '../src/index.js';
import { Journal } from '../src/journal.js';
import { firstId } from '../src/names.js';
import { StoredState } from '../src/stored.js';
import { Simulation, hand } from '../src/testing.js';

// Tests a handler's persistent state and timers, and the journal file that stores them. `hand` passes a kanban
// (message) to a handler without RabbitMQ, and `givenUp` is the dead-letter reason.

/** Outputs the highest pressure (`bar`) of each 10 s window. */
const peak: Handler = (work) => {
  const most = work.state.get('peak');
  if (work.timer) {
    work.state.delete('peak');
    return work.finish({ metadata: { peak: most } });
  }
  if (most === undefined) work.setTimer('close', new Date(work.time.getTime() + 10_000));
  work.state.set('peak', Math.max(Number(work.kanban.metadata['bar']), Number(most ?? -Infinity)));
};

test('a simulation calls timers on its clock', async () => {
  const run = new Simulation(peak);
  // No output during the window's first 9 s.
  assert.deepEqual([await run.hand({ metadata: { bar: 240 } }), await run.advance(9_000), await run.hand({ metadata: { bar: 180 } })], [[], [], []]);
  assert.deepEqual(run.state, { peak: 240 });
  assert.deepEqual((await run.advance(1_000)).map(({ metadata }) => metadata), [{ peak: 240 }]);
  assert.deepEqual([run.state, run.now.toISOString()], [{}, '2026-01-01T00:00:10.000Z']);
});

test('a change inside a stored value is saved unless the handler fails, even under the name __proto__', async () => {
  const run = new Simulation((work) => {
    if (!work.state.get('__proto__')) work.state.set('__proto__', []);
    (work.state.get('__proto__') as Json[]).push(work.kanban.connectionKey);
    if (work.kanban.connectionKey === 'bad') throw new Error('no');
  });
  await run.hand({ connectionKey: 'a' });
  await assert.rejects(run.hand({ connectionKey: 'bad' }), /no/);
  await run.hand({ connectionKey: 'b' });
  assert.deepEqual(Object.entries(run.state), [['__proto__', ['a', 'b']]]);
});

test('values that do not survive JSON and invalid timer times are refused', async () => {
  for (const value of [NaN, new Date(), undefined]) {
    assert.match((await hand((work) => work.state.set('v', value as Json), {})).givenUp ?? '', /the state's entry 'v'/);
  }
  assert.match((await hand((work) => work.setTimer('t', new Date('never')), {})).givenUp ?? '', /from 1970/);
});

/** Creates a temporary folder. `open` loads the state from it, as a new process would. */
function folderOf(t: TestContext): { folder: string; open: () => StoredState } {
  const folder = mkdtempSync(join(tmpdir(), 'aion-state-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return { folder, open: () => new StoredState(new Journal(folder, new Log('test', 1, () => {}))) };
}

test('the journal stays small and keeps the current state', (t) => {
  const { folder, open } = folderOf(t);
  const stored = open();
  // A timer that is due at 5,000 ms and a record of unsent outputs must survive the compaction.
  stored.commit({ timers: { t: firstId(5_000) }, unsent: { id: 'open', flow: 'f', traceparent: '', entered: 1, left: 2, outputs: [] } });
  // 2,500 records of 1 kB each force a compaction. Only the last 2,000 handled ids are kept.
  for (let n = 0; n < 2_500; n++) stored.commit({ state: { n: JSON.stringify(String(n).padStart(1_000)) }, handled: String(n) });
  assert.ok(statSync(join(folder, 'journal')).size < 1_300_000);
  const again = open();
  assert.deepEqual([again.entries, again.due(5_000)?.name, [...again.unsent.keys()]], [stored.entries, 't', ['open']]);
  assert.deepEqual([again.handled.has('500'), again.handled.has('499')], [true, false]);
});

test('a second process cannot overwrite the state', (t) => {
  const { open } = folderOf(t);
  const [first, second] = [open(), open()];
  first.commit({ state: { n: '1' } });
  assert.throws(() => second.commit({ state: { n: '2' } }), /Only one process/);
  assert.equal(open().entries.get('n'), '1');
});
