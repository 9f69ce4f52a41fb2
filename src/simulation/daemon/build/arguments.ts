/** The predefined build arguments, which need no ARG in the Dockerfile. */

const proxies = ['HTTP_PROXY', 'HTTPS_PROXY', 'FTP_PROXY', 'NO_PROXY', 'ALL_PROXY'].flatMap((name) => [
  name,
  name.toLowerCase(),
]);

/** Returns the proxy variables among a build's arguments. Every RUN gets them without an ARG. */
export function proxyBuildArguments(args: Readonly<Record<string, string | null>>): (readonly [string, string])[] {
  return proxies.flatMap((name) => {
    const value = args[name];
    return value ? [[name, value] as const] : [];
  });
}

/** Returns the arguments that BuildKit declares before the first FROM, such as TARGETARCH, with their values. */
export function platformArguments(architecture: string): Map<string, string> {
  const parts = Object.entries({ PLATFORM: `linux/${architecture}`, OS: 'linux', ARCH: architecture });
  return new Map(['TARGET', 'BUILD'].flatMap((side) => parts.map(([part, value]) => [side + part, value] as const)));
}
