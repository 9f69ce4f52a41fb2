import { normalizePath } from '../../files/file-system';
import { isOfPackage } from '../../gnu';
import { readAll } from '../../input';
import { readOptions, refuse } from '../../options';
import type { Program } from '../../process';
import { writeFile } from './tee';

/** `dos2unix` and `unix2dos` convert line endings, in files or from stdin to stdout. */
export const dos2unix: Program = function* (process) {
  const { argv, cwd, fs } = process;
  const options = readOptions(argv.slice(1), {
    flags: 'dfknoqu',
    long: { force: 'f', keepdate: 'k', newfile: 'n', oldfile: 'o', quiet: 'q' },
  });
  if (options.wrong !== undefined) return refuse(process, options.wrong);
  const name = argv[0]!.replace(/^.*\//, '');
  const isFull = isOfPackage(process, 'dos2unix');
  const toDos = options.has('d') || (name === 'unix2dos' && !options.has('u'));
  const converted = (text: string): string =>
    toDos ? text.replace(/\r?\n/g, '\r\n') : text.replace(isFull ? /^\ufeff|\r(?=\n)/g : /\r/g, '');
  const tell = (text: string) => (options.has('q') ? undefined : process.stderr(`${name}: ${text}\n`));
  const files = [...options.operands];
  if (files.length === 0) process.stdout(converted(yield* readAll(process)));
  let status = 0;
  while (files.length > 0) {
    const file = files.shift()!;
    const target = options.has('n') ? (files.shift() ?? file) : file;
    const text = fs.read(normalizePath(file, cwd));
    if (text === undefined) {
      const isMissing = !fs.exists(normalizePath(file, cwd));
      if (isMissing) tell(`${isFull ? file : `can't open '${file}'`}: No such file or directory`);
      if (isFull) tell(`Skipping ${file}, not a regular file.`);
      if (isMissing && !(isFull && options.has('q'))) status = isFull ? 2 : 1;
    } else if (isFull && text.includes('\0') && !options.has('f')) tell(`Skipping binary file ${file}`);
    else if (!writeFile(process, target, converted(text))) status = 1;
    else if (isFull)
      tell(
        `converting file ${file} to ${target === file ? '' : `file ${target} in `}${toDos ? 'DOS' : 'Unix'} format...`,
      );
  }
  return status;
};
