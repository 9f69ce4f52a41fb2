import { second } from '../../../runtime';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { call, derive } from '../../run-command';

/** `time [-p] [-f FORMAT] COMMAND` runs a command and prints how long it took. */
export const time: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'p', values: 'f', long: { format: 'f' }, inOrder: true });
  const words = [...options.operands];
  if (words.length === 0) return usage(process, 'time [-vpa] [-o FILE] PROG ARGS');
  const begun = process.sim.now;
  const code = yield* call(derive(process, { argv: words }), 'time');
  const passed = (process.sim.now - begun) / second;
  const [minutes, rest] = [Math.floor(passed / 60), (passed % 60).toFixed(2)];
  const values: Readonly<Record<string, string>> = {
    '%e': passed.toFixed(2),
    '%E': `${minutes}:${rest.padStart(5, '0')}`,
    '%U': '0.00',
    '%S': '0.00',
    '%x': String(code),
    '%C': words.join(' '),
    '%%': '%',
    '\\n': '\n',
    '\\t': '\t',
  };
  const usual = options.has('p')
    ? 'real %e\nuser %U\nsys %S'
    : `real\t${minutes}m ${rest}s\nuser\t0m 0.00s\nsys\t0m 0.00s`;
  process.stderr(`${(options.value('f') ?? usual).replace(/[%\\]./g, (word) => values[word] ?? '?')}\n`);
  return code;
};
