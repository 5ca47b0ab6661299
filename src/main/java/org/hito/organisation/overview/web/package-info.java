/**
 * An organisation and the actors of an initiative seen whole: what they are, committed to, gave and were given. The form that keeps
 * the register stands on the same pages.
 */
@NullMarked
package org.hito.organisation.overview.web;

import org.jspecify.annotations.NullMarked;
