/** The pages and REST endpoints for notification preferences, the mail queue and the demo's mails. */
@NullMarked
package org.hito.notification.web;

import org.jspecify.annotations.NullMarked;
