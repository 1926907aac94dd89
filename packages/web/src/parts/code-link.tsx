/** Shows a code, linked to the reference. The codes of users' roles contain a dot, and are not listed there. */
export const CodeLink = ({ code }: { readonly code: string }) =>
  code.includes('.') ? (
    <code>{code}</code>
  ) : (
    <a href={`/manual/reference/diagnostics#${code}`} target="_blank" rel="noopener">
      <code>{code}</code>
    </a>
  );
