import { usage } from '../options';
import type { Program } from '../process';
import { call, derive, finish } from '../run-command';

/** `busybox APPLET [ARGS]` runs the image's program of that name, or else the built-in applet that `appletOf` finds. */
export const multiCall = (appletOf: (name: string) => Program | undefined): Program =>
  function* (process) {
    const [, applet = '', ...rest] = process.argv;
    if (applet === '' || applet.startsWith('-')) return usage(process, 'busybox [function [arguments]...]');
    const inner = derive(process, { argv: [applet, ...rest] });
    if (process.hasTool(applet)) return yield* call(inner);
    const own = appletOf(applet);
    if (own) return yield* finish(own, inner);
    process.stderr(`${applet}: applet not found\n`);
    return 127;
  };
