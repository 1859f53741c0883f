/** The buttons of the page. None of them submits a form. */
import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';

type ButtonProps = Omit<ComponentProps<'button'>, 'type' | 'className'> & {
  /** Further classes, such as `primary`, `quiet` or `large`. */
  readonly look?: string;
};

export function Button({ look, ...props }: ButtonProps) {
  return <button type="button" className={look ? `button ${look}` : 'button'} {...props} />;
}

/** A button that looks like a link. */
export function LinkButton({ look, ...props }: ButtonProps) {
  return <button type="button" className={look ? `link ${look}` : 'link'} {...props} />;
}

type IconButtonProps = ButtonProps & { readonly icon: LucideIcon; readonly label: string };

/** It shows only the icon. Screen readers say the label. */
export function IconButton({ icon: Icon, label, look, ...props }: IconButtonProps) {
  return (
    <Button look={look ? `${look} icon` : 'icon'} aria-label={label} {...props}>
      <Icon size={16} />
    </Button>
  );
}
