/** The page and the REST endpoint for the data export. */
@NullMarked
package org.hito.admin.export.web;

import org.jspecify.annotations.NullMarked;
