/** The status of an initiative in the REST API. */
@NullMarked
package org.hito.dashboard.status.web;

import org.jspecify.annotations.NullMarked;
