/** What firms need, for people and programs. */
@NullMarked
package org.hito.firms.overview.web;

import org.jspecify.annotations.NullMarked;
