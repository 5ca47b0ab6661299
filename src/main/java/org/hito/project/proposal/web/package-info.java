/** The REST API for projects. */
@NullMarked
package org.hito.project.proposal.web;

import org.jspecify.annotations.NullMarked;
