/**
 * Finds duplicate organisations by name, compares them side by side and merges them without losing data. The merged one
 * stays as a record that points to the survivor.
 */
@NullMarked
package org.hito.organisation.merge;

import org.jspecify.annotations.NullMarked;
