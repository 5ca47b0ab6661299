/**
 * Gives people back what they typed when a hand-written form is refused. {@link
 * org.hito.command.refused.PostedFormInterceptor} keeps the input, and {@link org.hito.command.refused.RefusedFormRewriter}
 * puts it into the next page. No controller or template has to do anything, and no script is needed.
 */
@org.jspecify.annotations.NullMarked
package org.hito.command.refused;
