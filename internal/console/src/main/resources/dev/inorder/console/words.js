// Numbers and times as people read them.

let ahead = 0;

/** Remembers how far the server's clock is ahead of this one. */
export function setClock(asOf) {
  ahead = Date.parse(asOf) - Date.now();
}

const serverNow = () => Date.now() + ahead;

export const now = () => new Date(serverNow()).toISOString();

/** A count, which the server has counted only up to a bound. */
export function count(number, upTo = Infinity) {
  return number.toLocaleString('en') + (number >= upTo ? '+' : '');
}

export const plural = (number, one, many = one + 's') =>
  `${count(number)} ${number === 1 ? one : many}`;

/** A size in decimal units. */
export function bytes(number) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const unit = Math.min(Math.floor((String(number).length - 1) / 3), units.length - 1);
  return `${(number / 1000 ** unit).toFixed(unit === 0 ? 0 : 1)} ${units[unit]}`;
}

/** How long something took, in at most two units. */
export function duration(ms) {
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`;
  if (seconds < 10) return `${(ms / 1000).toFixed(1)} s`;
  if (seconds < 100) return `${seconds} s`;
  if (minutes < 100) return `${minutes} min`;
  if (hours < 48) return `${hours} h ${minutes % 60} min`;
  return `${Math.floor(hours / 24)} days`;
}

/** An instant as the time of its day in UTC, as the logs have it. */
export const timeOfDay = (iso, digits = 8) => new Date(iso).toISOString().slice(11, 11 + digits);

export const dayAndTime = iso =>
  `${new Date(iso).toISOString().slice(0, 10)} ${timeOfDay(iso, 12)}`;

/** How long ago an instant was, which goes on while it is shown. */
export function ageOf(iso) {
  const time = document.createElement('time');
  time.dateTime = iso;
  time.title = `since ${dayAndTime(iso)} UTC`;
  time.className = 'age';
  time.textContent = age(iso);
  return time;
}

/** In whole seconds. */
function age(iso) {
  const seconds = Math.max(0, Math.floor((serverNow() - Date.parse(iso)) / 1000));
  return seconds < 10 ? `${seconds} s` : duration(seconds * 1000);
}

/** Changes the text in place, so that no screen reader says it each time. */
function grow(time) {
  const text = age(time.dateTime);
  if (time.firstChild.data !== text) {
    time.firstChild.data = text;
  }
}

setInterval(() => document.querySelectorAll('time.age').forEach(grow), 1000);
