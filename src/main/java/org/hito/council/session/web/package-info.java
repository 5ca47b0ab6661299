/** The pages and REST endpoints for sessions: agenda, attendance and voting on agenda items. */
@NullMarked
package org.hito.council.session.web;

import org.jspecify.annotations.NullMarked;
