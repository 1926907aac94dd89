import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: string;
  readonly children: ComponentChildren;
}

export const Card = ({ title, beside, children }: Props & { readonly beside?: ComponentChildren }) => (
  <section class="card" aria-label={title}>
    <div class="card-head">
      <h2>{title}</h2>
      {beside}
    </div>
    {children}
  </section>
);

/** Links to a how-to page of the manual, which the controller serves. */
export const ManualLink = ({ page, children }: { readonly page: string; readonly children: ComponentChildren }) => (
  <a href={`/manual/how-to/${page}`} target="_blank" rel="noopener">
    {children}
  </a>
);

/** Explains why a list is empty, and how to fill it. */
export const EmptyState = ({ title, manual, children }: Props & { readonly manual: string }) => (
  <div class="empty">
    <b>{title}</b>
    <p>
      {children} <ManualLink page={manual}>Read the guide</ManualLink>
    </p>
  </div>
);

/** A list of names and values. Undefined values are omitted. */
export const Properties = ({ of }: { readonly of: Readonly<Record<string, ComponentChildren>> }) => (
  <dl class="properties">
    {Object.entries(of).map(
      ([name, value]) =>
        value !== undefined && (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ),
    )}
  </dl>
);
