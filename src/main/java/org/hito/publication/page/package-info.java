/** The content of an initiative's public page: its texts, and its metrics as of one date. */
@NullMarked
package org.hito.publication.page;

import org.jspecify.annotations.NullMarked;
