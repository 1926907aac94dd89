// In Rolecall's own sources, a warning without a code does not compile. Users' roles keep the released forms.
interface RolecallTypeOptions {
  readonly requiresCodes: true;
}
