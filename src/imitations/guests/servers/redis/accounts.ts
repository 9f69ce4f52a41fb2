import { sha256 } from '../../../../simulation/swarm/ca/sha256';

/** The users of a Redis and their passwords. Their rights have no effect. */
export class RedisAccounts {
  /** Each user's state and the hashes of its passwords; `nopass` stands for any. */
  readonly #users = new Map<string, { isOn: boolean; hashes: string[] }>();

  /** Takes the words of a line `user NAME RULE…`. */
  set([name = '', ...rules]: readonly string[]): void {
    const user = this.#users.get(name) ?? { isOn: false, hashes: [] };
    for (const rule of rules) {
      const hash = /^[<>]/.test(rule) ? sha256(rule.slice(1)) : rule.slice(1);
      if (/^(?:on|off|reset)$/.test(rule)) user.isOn = rule === 'on';
      if (/^(?:nopass|reset|resetpass)$/.test(rule)) user.hashes = rule === 'nopass' ? [rule] : [];
      if (/^[>#]/.test(rule)) user.hashes = [...user.hashes.filter((one) => one !== 'nopass'), hash];
      if (/^[<!]/.test(rule)) user.hashes = user.hashes.filter((one) => one !== hash);
    }
    this.#users.set(name, user);
  }

  /** Whether a password fits. `usual` is `requirepass`. The libraries of applications name no user here, so any user's password fits. */
  admits(name: string | undefined, password: string, usual: string | undefined): boolean {
    if (name === undefined)
      return ['default', ...(password ? this.#users.keys() : [])].some((one) => this.admits(one, password, usual));
    const user = this.#users.get(name);
    if (!user) return name === 'default' && (usual === undefined || password === usual);
    return user.isOn && (user.hashes.includes('nopass') || user.hashes.includes(sha256(password)));
  }
}
