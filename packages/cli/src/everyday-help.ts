/** Opens the top-level help. */
export const EVERYDAY_HELP = `Everyday commands, by example:
  controller init shop               create a site
  controller enroll                  print the line that enrolls a host
  controller hosts                   list the enrolled hosts
  controller plan shop/site.ts       show what would change
  controller apply shop/site.ts      make those changes
  controller runs                    list earlier runs
  controller rollback RUN            undo one of them
  controller facts web-1             describe a host
  controller query 'memory < 4 GB'   find hosts by their facts
  controller run 'web-*' -- uptime   run a command on hosts`;
