import { kernelName } from '../../../../api';
import { hostnameOf, kernelRelease, usualMachine } from '../../machine';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';

const build = '#1 SMP PREEMPT_DYNAMIC Debian 6.1.153-1';

/** `uname [-amnrspvo]` prints the kernel's name, release and architecture, and the host name. */
export const uname: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'amnrspvio', long: { all: 'a' } });
  if (options.wrong !== undefined) return usage(process, 'uname [-amnrspvio]', options.wrong);
  const musl = !process.outside && process.hasTool('apk');
  const parts: readonly (readonly [string, string])[] = [
    ['s', 'Linux'],
    ['n', hostnameOf(process)],
    ['r', kernelRelease],
    ['v', build],
    ['m', kernelName((process.machine ?? usualMachine).architecture)],
    ['o', musl ? 'Linux' : 'GNU/Linux'],
  ];
  const given = parts.filter(([name]) => options.has(name) || options.has('a') || (name === 'm' && options.has('p')));
  process.stdout(`${(given.length > 0 ? given : parts.slice(0, 1)).map(([, text]) => text).join(' ')}\n`);
  return 0;
};
