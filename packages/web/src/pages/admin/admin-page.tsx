import { useRoute } from 'preact-iso/router';
import { Page } from '../../parts/page.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { ArtifactsPart } from './artifacts-part.tsx';
import { AuditPart } from './audit-part.tsx';
import { EnrollmentPart } from './enrollment-part.tsx';
import { OperatorsPart } from './operators-part.tsx';
import { SecretsPart } from './secrets-part.tsx';
import { SessionsPart } from './sessions-part.tsx';

const PARTS = [
  ['', 'Operators', OperatorsPart],
  ['sessions', 'Sessions', SessionsPart],
  ['enrollment', 'Enrollment', EnrollmentPart],
  ['secrets', 'Secrets', SecretsPart],
  ['artifacts', 'Artifacts', ArtifactsPart],
  ['audit', 'Audit', AuditPart],
] as const;

/** Administration page: operators, sessions, enrollment, secrets, artifacts and the audit log. */
export default function AdminPage() {
  const { params } = useRoute();
  // Bookmarks may have the released spelling.
  const part = params.part === 'enrolment' ? 'enrollment' : (params.part ?? '');
  const [, title, Part] = PARTS.find(([name]) => name === part) ?? PARTS[0];
  return (
    <Page title={title}>
      <Tabs
        tabs={PARTS.map(([name, text]) => ({
          title: text,
          href: name === '' ? '/admin' : `/admin/${name}`,
          isCurrent: text === title,
        }))}
      />
      <Part />
    </Page>
  );
}
