/** The connection to the mail server: TLS defaults, password or OAuth 2.0 sign-in, and what each failure means for a retry. */
@NullMarked
package org.hito.notification.smtp;

import org.jspecify.annotations.NullMarked;
