import type { Handler } from '../../terminal/docker/cli';
import { CliError } from '../../terminal/docker/errors';
import { resolvePath } from '../../terminal/docker/paths';
import type { BakeFile } from './bake-file';
import { bakeBuildArguments, readHcl, resolveBakeTarget, targetsOf } from './bake-file';

const usualFiles = ['docker-bake.json', 'docker-bake.hcl'];
const passed = ['load', 'push', 'no-cache', 'pull'];

/**
 * Implements `docker buildx bake`: builds the targets of `docker-bake.hcl` or `.json` in sequence. The `build` callback
 * runs `docker buildx build`.
 */
export const bake =
  (build: (words: readonly string[]) => Promise<number>): Handler =>
  async ({ cli, flags, operands }) => {
    const { files, cwd, env } = cli.process;
    const read = async (name: string) => new TextDecoder().decode(await files.read(resolvePath(cwd, name)));
    const given = flags.all('file');
    const there = await Promise.all(usualFiles.map((name) => files.kind(resolvePath(cwd, name))));
    const names = given.length > 0 ? given : usualFiles.filter((_, at) => there[at] === 'file');
    if (names.length === 0 || names.some((name) => /\.ya?ml$/.test(name)))
      throw new CliError('ERROR: name a docker-bake.hcl or .json; for a Compose file, use docker compose build');
    try {
      const parts = await Promise.all(
        names.map(async (name): Promise<BakeFile> => {
          const text = await read(name);
          if (!name.endsWith('.json')) return readHcl(text, env);
          const { target = {}, group = {} } = JSON.parse(text);
          return { targets: target, groups: group };
        }),
      );
      const file: BakeFile = {
        targets: Object.assign({}, ...parts.map(({ targets }) => targets)),
        groups: Object.assign({}, ...parts.map(({ groups }) => groups)),
      };
      const wanted = targetsOf(operands.length > 0 ? operands : ['default'], file);
      if (flags.is('print')) {
        const target = Object.fromEntries(wanted.map((name) => [name, resolveBakeTarget(name, file)]));
        cli.out(`${JSON.stringify({ group: { default: { targets: wanted } }, target }, undefined, 2)}\n`);
        return 0;
      }
      const more = passed.filter((name) => flags.is(name)).map((name) => `--${name}`);
      for (const name of wanted) {
        const status = await build([
          `--builder=${flags.text('builder')}`,
          ...more,
          ...bakeBuildArguments(resolveBakeTarget(name, file)),
        ]);
        if (status !== 0) return status;
      }
      return 0;
    } catch (error) {
      throw error instanceof CliError ? error : new CliError(`ERROR: ${(error as Error).message}`);
    }
  };
