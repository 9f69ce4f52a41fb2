// Recognizes the standalone server of Next.js, which listens at the address of `$HOSTNAME`.
import { attempt } from '../../api/errors';
import type { DockerfileFacts } from '../../simulation/daemon/images/records';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { Build, BuildFiles } from './build';
import { readBuildFile } from './build';
import type { Step } from './stages';

const standaloneFolder = '.next/standalone';
const startSteps: ReadonlySet<string> = new Set(['CMD', 'ENTRYPOINT']);
/** The server took up the variable during version 13. */
const changingVersion = 13;
const majorVersion = /^[\^~=]?(\d+)/;

async function readNextVersion({ context, dockerfile }: Build, files: BuildFiles): Promise<number | undefined> {
  for (const folder of [folderOf(dockerfile), context]) {
    const text = (await readBuildFile(toAbsolutePath(folder, 'package.json'), files)) ?? '';
    const range: unknown = attempt(() => JSON.parse(text).dependencies.next);
    if (typeof range === 'string') return Number(majorVersion.exec(range)?.[1]) || undefined;
  }
  return undefined;
}

export async function findHostNameBinding(
  steps: readonly Step[],
  build: Build,
  files: BuildFiles,
): Promise<DockerfileFacts['bindsHostName']> {
  if (!steps.some(({ name, text }) => name === 'COPY' && text.includes(standaloneFolder))) return undefined;

  const setsVariable = steps.some(({ text }) => /\bHOSTNAME\b/.test(text));
  const editsServer = steps.some(({ name, text }) => !startSteps.has(name) && text.includes('server.js'));
  if (setsVariable || editsServer) return undefined;

  const version = (await readNextVersion(build, files)) ?? changingVersion;
  if (version < changingVersion) return undefined;
  return version > changingVersion ? 'surely' : 'probably';
}
