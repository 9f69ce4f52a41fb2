/**
 * Polls `probe` until it returns a truthy value, and returns that value. The timeout also applies if a probe never
 * settles.
 */
export async function until(probe, what = 'the condition', timeout = 60_000) {
  const end = Date.now() + timeout;
  let last = 'no answer';
  let timer;
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, timeout);
  });
  try {
    while (Date.now() < end) {
      const asked = Promise.resolve()
        .then(probe)
        .then(
          (found) => ({ found }),
          (error) => ({ found: undefined, error }),
        );
      const answer = await Promise.race([asked, late]);
      if (answer?.found) return answer.found;
      if (answer) last = answer.error ?? answer.found;
      await Promise.race([new Promise((resolve) => setTimeout(resolve, 100)), late]);
    }
  } finally {
    clearTimeout(timer);
  }
  throw new Error(`waited in vain for ${what}; last: ${String(last)}`);
}
