import type { Architecture, Profile, SystemVersion } from '../../../api';

export const defaultKernel = '6.1.0-40-amd64';

/** Builds the response of `GET /version` (API-81). */
export function systemVersion(
  profile: Profile,
  kernelVersion = defaultKernel,
  architecture: Architecture = 'amd64',
  isExperimental = false,
): SystemVersion {
  const { build } = profile;
  return {
    ...(isExperimental && { Experimental: true }),
    Platform: { Name: build.platform },
    Components: [
      {
        Name: 'Engine',
        Version: profile.engineVersion,
        Details: {
          ApiVersion: profile.apiVersion,
          Arch: architecture,
          BuildTime: build.buildTime,
          Experimental: String(isExperimental),
          GitCommit: build.gitCommit,
          GoVersion: build.goVersion,
          KernelVersion: kernelVersion,
          MinAPIVersion: profile.minApiVersion,
          ...(build.module && { Module: build.module[0], ModuleVersion: build.module[1] }),
          Os: 'linux',
        },
      },
      { Name: 'containerd', Version: build.containerd[0], Details: { GitCommit: build.containerd[1] } },
      { Name: 'runc', Version: build.runc[0], Details: { GitCommit: build.runc[1] } },
      { Name: 'docker-init', Version: build.init[0], Details: { GitCommit: build.init[1] } },
    ],
    Version: profile.engineVersion,
    ApiVersion: profile.apiVersion,
    MinAPIVersion: profile.minApiVersion,
    GitCommit: build.gitCommit,
    GoVersion: build.goVersion,
    Os: 'linux',
    Arch: architecture,
    KernelVersion: kernelVersion,
    BuildTime: build.buildTime,
  };
}
