/** The pages and the API of the directory. */
@NullMarked
package org.hito.firms.directory.web;

import org.jspecify.annotations.NullMarked;
