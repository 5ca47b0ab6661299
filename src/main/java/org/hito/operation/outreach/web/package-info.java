/** The pages and REST endpoints for an initiative's communications. */
@NullMarked
package org.hito.operation.outreach.web;

import org.jspecify.annotations.NullMarked;
