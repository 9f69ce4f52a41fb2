/** Guesses a machine's role from its name. */
export function roleByName(name: string): 'manager' | 'worker' | undefined {
  if (/manager|master|leader|mgr/i.test(name)) return 'manager';
  return /worker|slave|agent|w[kr]{2}/i.test(name) ? 'worker' : undefined;
}
