/** The pages and REST API for migrating initiatives' running processes to the active model release. */
@NullMarked
package org.hito.modelling.migration.web;

import org.jspecify.annotations.NullMarked;
