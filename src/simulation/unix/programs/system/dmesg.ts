import type { Program } from '../../process';

/**
 * `dmesg` fails in containers, which may not read the kernel log. For root on a machine it succeeds, but the log is
 * empty.
 */
export const dmesg: Program = ({ outside, stderr, user }) => {
  if (outside && user === 'root') {
    stderr("# The simulation keeps no messages of the kernel: docker inspect shows a container's OOMKilled\n");
    return 0;
  }
  stderr('dmesg: klogctl: Operation not permitted\n');
  return 1;
};
