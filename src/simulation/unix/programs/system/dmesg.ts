import type { Program } from '../../process';

/** Containers may not read the kernel's messages. A machine's root may, and finds none. */
export const dmesg: Program = ({ outside, stderr, user }) => {
  if (outside && user === 'root') {
    stderr("# The simulation keeps no messages of the kernel: docker inspect shows a container's OOMKilled\n");
    return 0;
  }
  stderr('dmesg: klogctl: Operation not permitted\n');
  return 1;
};
