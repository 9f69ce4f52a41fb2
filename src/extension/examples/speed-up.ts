import type { App } from '../app';

/**
 * The faster clock speed for an example that is slow to start. It applies from `after` to `until` wall-clock
 * milliseconds after the start. Most tasks are running before `after`.
 */
const speedUp = { speed: 5, after: 2_000, until: 8_000 };

/**
 * Speeds up the clock for a while, so that the user doesn't wait for a large image. Returns a function that restores
 * the speed.
 */
export function speedUpClock({ client, model }: Pick<App, 'client' | 'model'>): () => void {
  const change = async (from: number, speed: number): Promise<boolean> => {
    // Leave the speed alone if the user has changed it. Ask the simulation, because the model's clock may lag.
    if ((await client.lab.clock()).speed !== from) return false;

    model.setClock(await client.lab.setClock({ speed }));
    return true;
  };

  let spedUp: Promise<boolean> | undefined;
  const timers = [
    setTimeout(() => (spedUp = change(1, speedUp.speed).catch(() => false)), speedUp.after),
    setTimeout(() => restoreSpeed(), speedUp.until),
  ];
  const restoreSpeed = () => {
    for (const timer of timers) clearTimeout(timer);
    // On a busy machine, the request for the faster speed may still be on its way.
    void spedUp?.then((isFast) => isFast && change(speedUp.speed, 1)).catch(() => {});
    spedUp = undefined;
  };
  return restoreSpeed;
}
