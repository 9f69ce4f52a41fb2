import type { Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { readAll } from '../../simulation/unix/input';
import { readOptions } from '../../simulation/unix/options';
import { textInput } from '../../simulation/unix/process';
import { formattedTime } from '../../simulation/unix/programs/system/date';
import { call, derive } from '../../simulation/unix/run-command';
import { argsAfterOptions, readConfigRows } from './login';

/** Implements `parallel-ssh`, which here runs the command on one machine after another. */
export const parallelSsh: Program = function* (process) {
  const { argv, cwd, fs, sim, stdout } = process;
  const command = argsAfterOptions(argv.slice(1), /^-[AiIPv]*[ehHloOptxX]$|^--(?:hosts?|par|timeout|user)$/);
  const options = readOptions(argv.slice(1, argv.length - command.length), {
    flags: 'AiIPv',
    values: 'hHlOptxX',
    long: { host: 'H', hosts: 'h', inline: 'i', par: 'p', timeout: 't', user: 'l' },
  });
  if (options.wrong !== undefined) throw new Error(`${options.wrong}: the simulation doesn't have it`);
  const files = (options.values.get('h') ?? []).map((file) => normalizePath(file, cwd));
  if (!files.every((file) => fs.exists(file))) throw new Error('Could not open hosts file: No such file or directory');
  const hosts = [
    ...files.flatMap((file) => readConfigRows(fs, file).map(([host]) => host!)),
    ...((options.values.get('H') ?? []).join(' ').match(/\S+/g) ?? []),
  ];
  if (hosts.length === 0) throw new Error('error: Hosts not specified.');
  const input = options.has('I') ? yield* readAll(process) : '';
  const user = options.value('l');
  const codes: number[] = [];
  for (const given of hosts) {
    const host = user && !given.includes('@') ? `${user}@${given}` : given;
    let [out, err] = ['', ''];
    const code = yield* call(
      derive(process, {
        argv: ['ssh', host, ...command],
        stdin: textInput(input),
        stdout: (text) => (out += text),
        stderr: (text) => {
          if (text.startsWith('# ')) process.stderr(text);
          else err += text;
        },
        isTerminal: () => false,
      }),
    );
    if (options.has('P') && out) stdout(`${given}: ${out}`);
    const result = code === 0 ? `[SUCCESS] ${given}` : `[FAILURE] ${given} Exited with error code ${code}`;
    stdout(`[${codes.push(code)}] ${formattedTime(sim.now, '%T')} ${result}\n`);
    if (options.has('i')) stdout(out + (err && `Stderr: ${err}`));
  }
  return codes.includes(255) ? 4 : codes.some(Boolean) ? 5 : 0;
};
