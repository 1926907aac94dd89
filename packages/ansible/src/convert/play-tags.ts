import { Tag } from '@rolecall/protocol';
import { roleEntriesOf } from './play-usage.ts';
import type { ProjectRoles } from './project-roles.ts';
import { type ReadPlay, SECTIONS } from './read-play.ts';

/**
 * Returns the tags for the use of each play. A site can only select whole plays, so a role's name becomes a tag only if
 * every play that runs the role consists of nothing else.
 */
export function playTags(plays: readonly ReadPlay[], roles: ProjectRoles): readonly (readonly string[])[] {
  const onlyRoleOf = (play: ReadPlay) => {
    const [first, second] = roleEntriesOf(play);
    const hasMore = second !== undefined || SECTIONS.some((section) => play.entry[section]);
    return first === undefined || hasMore ? undefined : roles.find(first.name, play);
  };
  return plays.map(onlyRoleOf).map((role) => {
    if (role === undefined || plays.some((play) => roles.of(play).includes(role) && onlyRoleOf(play) !== role))
      return [];
    return [Tag.safeParse(role.ansibleName).data ?? role.name];
  });
}
