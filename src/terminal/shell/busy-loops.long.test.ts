// Tests that loops without `sleep` finish, or reach the script's time limit, in few iterations.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

it('simulated time advances in a loop that only checks $SECONDS', async () => {
  const { out } = await run('while [ $SECONDS -lt 5 ]; do :; done; for ((; SECONDS < 9; )); do :; done; echo $SECONDS');
  expect(out).toBe('9\n');
});

it('an endless polling loop ends at the time limit with a message and exit code 124', async () => {
  const { out, err, status } = await run('until docker service ls | grep -q web; do echo; done', '--limit', '2m');
  expect(err).toMatch(/the script still waits after 2m of the swarm's time.* --limit 8m\.\n/);
  expect(status).toBe(124);
  expect(out.length).toBeLessThan(1_800);
});

it('a busy background loop runs few iterations while a service keeps failing', async () => {
  const { out } = await run(`docker service create -d alpine false > /dev/null
    while true; do echo; done > turns & sleep 600; kill $!; wc -l < turns`);
  expect(Number(out)).toBeLessThan(10_000);
});

it("a computing loop doesn't make the clock jump to the swarm's next event", async () => {
  const { out } = await run(`docker run -qd alpine sleep 30 > /dev/null
    SECONDS=0; for ((i = 0; i < 3000; i++)); do :; done; echo $SECONDS`);
  expect(out).toBe('0\n');
});

it('long loops that count or read lines run to completion', async () => {
  const { out } = await run(`i=0; while ((i < 30000)); do ((i++)); done
    yes | head -20000 | while read line; do :; done; echo $i`);
  expect(out).toBe('30000\n');
});
