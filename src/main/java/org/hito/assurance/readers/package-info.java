/** Tells auditors who can read an initiative, and why. */
@NullMarked
package org.hito.assurance.readers;

import org.jspecify.annotations.NullMarked;
