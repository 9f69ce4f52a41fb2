import type { Cli } from '../cli';
import { currentContext } from '../context/store';

/** Returns the client details that `docker version` and `docker info` print, with Go's JSON field names. */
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
