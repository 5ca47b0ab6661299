/** The pages and REST endpoints for reading, correcting, approving, signing and downloading minutes. */
@NullMarked
package org.hito.council.minutes.web;

import org.jspecify.annotations.NullMarked;
