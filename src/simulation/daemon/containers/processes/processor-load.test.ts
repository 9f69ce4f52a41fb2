import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();
const busy = (name: string, options = '') =>
  `docker run -d --name ${name} ${options} polinux/stress stress --cpu 2 >/dev/null`;
const stats = "sleep 5; docker stats --no-stream --format '{{.Name}} {{.CPUPerc}}' | sort | xargs";

it("busy containers share a node's CPUs, including the part that a container with --cpus can't use", async () => {
  const { out } = await run(`${busy('aa')}; ${stats}; ${busy('bb')}; ${busy('cc', '--cpus 0.5')}
    docker run -d --name dd alpine sleep 999 >/dev/null; ${stats}; docker pause bb >/dev/null; ${stats}`);
  expect(out.split('\n')).toEqual([
    'aa 200.10%',
    'aa 75.10% bb 75.10% cc 50.10% dd 0.00%',
    'aa 150.10% bb 0.00% cc 50.10% dd 0.00%',
    '',
  ]);
});

it("a container's total CPU time doesn't decrease when another busy container starts", async () => {
  const used =
    "curl -s --unix-socket /var/run/docker.sock 'http://d/containers/aa/stats?stream=0' | jq .cpu_stats.cpu_usage.total_usage";
  const { out } = await run(`${busy('aa')}; sleep 100; ${busy('bb')}; sleep 100; ${used}`);
  expect(Number(out) / 1e9).toBeCloseTo(300, -1);
});

it("top, ps and uptime show the load of a machine's containers", async () => {
  const { out } = await run(`${busy('aa', '--cpus 1')}; sleep 60; uptime; top -bn1; ps -eo pcpu,comm`);
  expect(out.match(/load average: 0.63, 0.18, 0.0[67]/g)).toHaveLength(2);
  expect(out).toContain('%Cpu(s): 50.3 us,  0.2 sy,  0.0 ni, 49.5 id');
  expect(out).toMatch(/COMMAND\n.* 100.0 .* stress\n/);
  expect(out).toMatch(/^100.0 stress/m);
});

it("a third-party stress image creates CPU load, and an OOM-killed worker shows in the container's state", async () => {
  const { out } = await run(`docker run -d --name aa acme/stress --vm 1 >/dev/null; ${stats}
    docker run --name bb -m 100m acme/stress --vm 1 >/dev/null; docker inspect -f '{{.State.ExitCode}} {{.State.OOMKilled}}' bb`);
  expect(out).toBe('aa 100.10%\n1 true\n');
});
