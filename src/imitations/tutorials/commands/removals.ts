import { docker, lineOf } from '../../../terminal/shell/docker-lines';

const removal = new RegExp(
  `${docker} (?:(?:config|container|image|network|node|secret|service|stack|volume) )?(?:down|remove|rmi?) |^docker-machine rm `,
);

/** Whether a command removes the things that it names. No guess picks those. */
export const isRemoval = (argv: readonly string[]): boolean => removal.test(lineOf(argv));
