/** Fills in `USE` and `USE@HOST` in the commands that a role suggests. Its static texts cannot know these names. */
export const fillUse = (message: string, use: string, host: string | null = null): string =>
  message.replace(/(?<=\bcontroller [a-z]+ )USE(@HOST)?\b/g, (_, member) =>
    member ? `${use}@${host ?? 'HOST'}` : use,
  );
