/**
 * The checks that the method prescribes before a milestone. They block nothing: each lists what is missing, and the team
 * must justify continuing.
 */
@NullMarked
package org.hito.creation.check;

import org.jspecify.annotations.NullMarked;
