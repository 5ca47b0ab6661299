/** The pages and REST endpoints for data retention. */
@NullMarked
package org.hito.admin.retention.web;

import org.jspecify.annotations.NullMarked;
