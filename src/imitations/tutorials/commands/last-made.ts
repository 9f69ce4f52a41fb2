// Replaces placeholders for an image or a machine with the one that the tutorial has just created, as a reader would.

import type { Program } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { sayGuess } from '../notes';
import { placeholder } from '../pages/placeholders';
import { roleByName } from '../pages/roles';

const takesImage = /^docker (?:(?:container )?(?:create|run)|history|tag|image (?:history|inspect|tag)) /;
const ofImage = /^<(?!.*\b(?:new|target))[^>]*(?:image|\u955c\u50cf)[^>]*>$|^IMAGE[_-]ID$/i;
const takesMachine = /^docker-machine (?:env|inspect|ip|kill|restart|ssh|start|status|stop|url)$/;
const ofMachine = new RegExp(`^(?:${placeholder.source}|(?:machine|vm)[_-]?name)$`, 'iu');

/** Returns a wrapper that fills in image and machine placeholders, and the author's image ID in `docker tag`. */
export function withLastMade(page: string) {
  let image: string | undefined;
  let machines: readonly string[] = [];

  /** Returns the index of the argument to replace, and its replacement, if any. */
  function meant(argv: readonly string[]): readonly [at: number, own: string | undefined] {
    if (takesMachine.test(`${argv[0]} ${argv[1]}`)) {
      const at = argv.findIndex((word, index) => index > 1 && !word.startsWith('-'));
      const word = argv[at] ?? '';
      if (!ofMachine.test(word) || machines.includes(word) || page.includes(`create ${word}`)) return [at, undefined];
      // A manager's placeholder means the oldest machine, because tutorials create their first manager first.
      return [at, machines.at(roleByName(word) === 'manager' ? 0 : -1)];
    }
    const line = argv.join(' ');
    const id = /^docker (?:image )?tag ((?=.*\d)[0-9a-f]{12}) /.exec(line)?.[1];
    if (id && page.includes(id)) {
      const [, name, tag] = new RegExp(`^[ \\t]*(?!docker )([a-z]\\S*) +(\\w\\S*) +${id} `, 'm').exec(page) ?? [];
      return [argv.indexOf(id), name ? `${name}:${tag}` : image];
    }
    const isOperand = (word: string, at: number) => ofImage.test(word) && argv[at - 1] !== '--name';
    const at = takesImage.test(line) ? argv.findIndex(isOperand) : -1;
    // The second operand of `docker tag` is a new name, so leave it alone.
    return [at, at < 0 || (argv.includes('tag') && at === argv.length - 1) ? undefined : image];
  }

  return (program: Program): Program =>
    function* (process): Run {
      const [at, own] = meant(process.argv);
      if (own) sayGuess(process, `# ${process.argv[at]} stands for a name of your own: here it is ${own}\n`);
      const argv = own ? process.argv.with(at, own) : process.argv;
      const status = yield* finish(program, own ? derive(process, { argv }) : process);
      if (status !== 0) return status;
      const line = argv.join(' ');
      const made = /^docker (?:image |buildx )?(?:build (?:.* )?(?:-t|--tag)[ =](\S+)|pull (?:.* )?(\S+)$)/.exec(line);
      image = made?.[1] ?? made?.[2] ?? image;
      if (line.startsWith('docker-machine create ')) machines = [...machines, argv.at(-1)!];
      if (line.startsWith('docker-machine rm ')) machines = machines.filter((name) => !argv.includes(name));
      return status;
    };
}
