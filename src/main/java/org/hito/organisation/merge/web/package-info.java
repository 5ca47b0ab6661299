/** The pages and REST endpoint for finding, comparing and merging duplicate organisations. */
@org.jspecify.annotations.NullMarked
package org.hito.organisation.merge.web;
