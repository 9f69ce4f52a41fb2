// Follows docs/tutorials/repository.md in an empty folder, and compares each command's output and exit status with the
// page. Only the port differs: the simulated swarm takes a free one. The single executable runs the commands, and
// the PATH has no Node.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buildExecutable } from '../../scripts/release/executable.mjs';
import { applyEdit, tutorialSteps } from '../tutorial-steps.mjs';

const home = fs.mkdtempSync(path.join(os.tmpdir(), 'tutorial-'));
const cwd = path.join(home, 'work');
const bin = path.join(home, 'bin');
const loopback = /tcp:\/\/127\.0\.0\.1:\d+/;

let address = 'tcp://127.0.0.1:0';
let server;

/** Runs a command until it ends, or a server until it is ready. */
async function run(command) {
  const options = { cwd, env: { PATH: bin, HOME: home }, stdio: ['ignore', 'pipe', 'inherit'] };
  // The reader has a terminal, where the doctor quotes whole log lines.
  const line = command.replace(loopback, address).replace(/^swarmscope doctor /, '$&--show-values ');
  const child = spawn('/bin/sh', ['-c', `exec ${line} 2>&1`], options);
  const ended = once(child, 'close');
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text) => (output += text));

  if (command.startsWith('swarmscope serve')) {
    server = { child, ended };
    await Promise.race([ended, once(child.stdout, 'data')]);
    address = loopback.exec(output)?.[0] ?? address;
    return { status: child.exitCode ?? 0, output };
  }

  const [status] = await ended;
  return { status, output };
}

const counts = { passed: 0, failed: 0 };
try {
  await buildExecutable(path.join(bin, 'swarmscope'));
  for (const step of tutorialSteps('repository')) {
    if (!step.command) {
      applyEdit(cwd, step);
      continue;
    }

    const { status, output } = await run(step.command);
    const passes = status === step.status && step.shown.test(output);
    counts[passes ? 'passed' : 'failed']++;
    if (!passes) console.log(`FAILED ${step.command}\nIt exited with ${status}, and printed:\n${output}`);
  }
} finally {
  server?.child.kill();
  await server?.ended;
  fs.rmSync(home, { recursive: true, force: true });
}

console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;
