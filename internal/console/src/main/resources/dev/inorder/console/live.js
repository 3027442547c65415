// Decides when to look again: when the server says that something happened, and otherwise some
// seconds after the last answer. Never while paused, and never while nobody can see it.

const BUSY_MS = 1000;

/**
 * Looks now and from then on.
 *
 * @param look asks and draws; its promise is kept when all is drawn
 * @param restMs gives the time between two looks while the server says nothing
 */
export function follow(look, restMs) {
  let isPaused = false;
  let isLooking = false;
  let isOutdated = false;
  let wokenWhile = false;
  let timer = 0;
  let lastLook = 0;
  let events;

  const isWatched = () => !isPaused && !document.hidden;

  async function now() {
    clearTimeout(timer);
    isOutdated = isLooking;
    if (isLooking) return;
    isLooking = true;
    wokenWhile = false;
    lastLook = Date.now();
    listen();
    await look().catch(failure => console.error(failure));
    isLooking = false;
    if (isOutdated) {
      now();
    } else if (isWatched()) {
      timer = setTimeout(now, wokenWhile ? BUSY_MS : restMs());
    }
  }

  function wake() {
    wokenWhile = true;
    if (!isLooking) {
      clearTimeout(timer);
      timer = setTimeout(now, Math.max(0, lastLook + BUSY_MS - Date.now()));
    }
  }

  function listen() {
    if (isWatched() && (!events || events.readyState === EventSource.CLOSED)) {
      events = new EventSource('events');
      events.addEventListener('change', wake);
    }
  }

  function rest() {
    clearTimeout(timer);
    events?.close();
  }

  const changed = () => (isWatched() ? now() : rest());
  document.addEventListener('visibilitychange', changed);
  addEventListener('pagehide', rest);
  now();
  return {
    now,
    pause(paused) {
      isPaused = paused;
      changed();
    },
  };
}
