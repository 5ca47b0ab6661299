/** The pages, downloads and REST endpoints for importing and exporting the register of organisations. */
@org.jspecify.annotations.NullMarked
package org.hito.organisation.sheet.web;
