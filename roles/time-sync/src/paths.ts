/** Script that checks clock synchronization and prints the offset. */
export const IN_STEP = '/usr/local/lib/rolecall/clock-in-step';
export const TIMESYNCD_CONF = '/etc/systemd/timesyncd.conf.d/60-rolecall.conf';
