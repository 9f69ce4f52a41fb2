import type { Cli } from '../cli';
import { currentContext } from '../context/store';

/** What `version` and `info` tell of the command itself, by the names of Go's struct in JSON. */
export async function clientVersion(cli: Cli, api?: number) {
  const { client } = await cli.kind();
  return {
    Version: client.version,
    ...(api !== undefined && { ApiVersion: `1.${api}` }),
    DefaultAPIVersion: `1.${client.api}`,
    GitCommit: client.commit,
    GoVersion: client.go,
    Os: client.os,
    Arch: client.arch,
    BuildTime: client.built,
    Context: await currentContext(cli),
  };
}
