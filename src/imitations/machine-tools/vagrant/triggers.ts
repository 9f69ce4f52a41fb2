// Vagrant's triggers, which run before and after its commands.

import { normalizePath } from '../../../simulation/unix/files/file-system';
import { noInput } from '../../../simulation/unix/process';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import type { Value } from '../../guests/languages/ruby/values';
import { rubyToArray, rubyToString } from '../../guests/languages/ruby/values';
import type { Place } from './provision';
import { runShellProvisioner } from './provision';
import { Settings } from './vagrantfile';

const settingsIn = (value: Value | undefined): Settings | undefined =>
  value instanceof Map ? new Settings(value) : undefined;

/**
 * Runs a trigger's `run` command on the host and prints its output. An inline command is only split into arguments,
 * without a shell.
 */
function* onHost({ guest, folder }: Place, settings: Settings): Run<void> {
  const path = settings.text('path');
  const inline = (settings.text('inline') ?? '').match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  const words = path
    ? [normalizePath(path, folder)]
    : inline.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
  const argv = [...words, ...rubyToArray(settings.values.get('args')).map(rubyToString)];
  guest.detail(path ? `Running local script: ${path}` : 'Running local: Inline script');
  let text = '';
  const stdout = (more: string): void => {
    text += more;
  };
  const status = yield* call(
    derive(guest.process, { argv, cwd: folder, stdin: noInput, stdout, stderr: stdout, isTerminal: () => false }),
  );
  for (const line of text.match(/.+/g) ?? []) guest.detail(line);
  if (status !== 0) throw new Error(`A script exited with an unacceptable exit code ${status}.`);
}

/** Runs a machine's triggers for before or after a command. */
export function* trigger(place: Place, moment: 'before' | 'after', command: string): Run<void> {
  const { guest } = place;
  for (const { name, values, settings } of guest.machine.triggers) {
    const named = (key: string) => rubyToArray(settings.values.get(key)).map(rubyToString);
    if (name !== moment || !values.flatMap(rubyToArray).some((one) => [command, 'all'].includes(rubyToString(one))))
      continue;
    const chosen = named('only_on');
    if (
      named('ignore').includes(command) ||
      (chosen.length > 0 && !chosen.some((one) => guest.machine.name.includes(one)))
    )
      continue;
    guest.say(`Running trigger${settings.text('name') ? `: ${settings.text('name')}` : ''}...`);
    for (const text of [...named('info'), ...named('warn')]) guest.say(text);
    if (settings.calls.some((one) => one.name === 'ruby'))
      guest.process.stderr("# The Ruby block of this trigger isn't simulated and doesn't run\n");
    const [local, remote] = ['run', 'run_remote'].map((key) => settingsIn(settings.values.get(key)));
    try {
      if (local) yield* onHost(place, local);
      if (remote && !guest.isRunning)
        throw new Error(`Could not run remote script on ${guest.machine.name}: it isn't running`);
      if (remote) yield* runShellProvisioner(place, remote);
    } catch (error) {
      if (settings.text('on_error') !== 'continue') throw error;
      guest.say('Trigger configured to continue on error...');
    }
  }
}
