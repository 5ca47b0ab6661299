/**
 * The values of a form, without its chosen files.
 *
 * @param button the pressed button, if its value is wanted
 */
export function typedValues(form, button) {
  return new URLSearchParams([...new FormData(form, button)].filter(([, value]) => !(value instanceof File)));
}
