/**
 * The pages and REST endpoints that show organisations and an initiative's participants, with their commitments,
 * contributions and received services. The same pages have the form that edits the directory.
 */
@NullMarked
package org.hito.organisation.overview.web;

import org.jspecify.annotations.NullMarked;
