interface Props {
  readonly tabs: readonly { readonly title: string; readonly href: string; readonly isCurrent: boolean }[];
}

export const Tabs = ({ tabs }: Props) => (
  <nav class="tabs" aria-label="Sections">
    {tabs.map(({ title, href, isCurrent }) => (
      <a key={href} href={href} aria-current={isCurrent ? 'page' : undefined}>
        {title}
      </a>
    ))}
  </nav>
);
