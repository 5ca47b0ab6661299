/** The integrity verdict: chains, records and process history checked together, and the warnings that follow from it. */
@NullMarked
package org.hito.assurance.integrity;

import org.jspecify.annotations.NullMarked;
