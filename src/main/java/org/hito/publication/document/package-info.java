/** The cluster's document: what the four phases found and agreed, for readers outside the chamber. */
@NullMarked
package org.hito.publication.document;

import org.jspecify.annotations.NullMarked;
