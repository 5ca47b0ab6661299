/** The read-only overview of a body: its members, its rule, and its open business from all packages of the council module. */
@NullMarked
package org.hito.council.overview.web;

import org.jspecify.annotations.NullMarked;
